# Each test is in the suite of one size:
#   first   tests/run; they tell a newcomer that the build is right
#   quick   tests/run with --only, --core or --rewrite
#   slow    .ci/run; tests/run --full repeats it in its other builds, like the smaller sizes
#   strict  .ci/run, in the release build only
#   lint    .ci/run, after the other tests
#   full    tests/run --full
# It may be in these suites too:
#   sanitizers  a test in C that .ci/run also runs with sanitizers, where it needs at most about 5 s of CPU time
#               (with TEST_FEW; see support/amount.h)
#   libraries   it behaves differently without an optional library: libraft, SDL2 or libarchive
#   source      it needs nothing built, so it is the same in every build
#   shipped     it simulates the shipped scenarios, which only a build with sanitizers repeats
# A setup chooses the suites of one stage of tests/run. tests/run also limits the time of each test.
larger = ['strict', 'lint', 'full']
foreach name, others : {
  'first': ['quick', 'slow'] + larger,
  'quick': ['slow'] + larger,
  'strict': ['lint', 'full'],
  'lint': ['first', 'quick', 'slow', 'strict', 'full'],
  'full': ['lint'],
  'repeated': ['source', 'shipped'] + larger,
}
  add_test_setup(name, exclude_suites: others, is_default: name == 'quick', timeout_multiplier: 0)
endforeach
# Leaks are not checked, because the memory of a run is freed with its address range.
add_test_setup('sanitizers', exclude_suites: ['source'] + larger, timeout_multiplier: 0,
  env: {'ASAN_OPTIONS': 'detect_leaks=0', 'UBSAN_OPTIONS': 'halt_on_error=1:abort_on_error=1'})

check_dep = declare_dependency(dependencies: dependency('check'), link_args: '-Wl,--wrap=_mark_point',
  link_with: static_library('check_marks', 'support/check_marks.c'))
if not has_extensions # the cases that are left out leave their helpers unused
  check_dep = declare_dependency(dependencies: check_dep, compile_args: ['-DCORE_ALONE', '-Wno-unused', '-Wno-unused-parameter'])
endif
gsl = dependency('gsl')
# There are many test programs: these linkers take half the time, or less.
quick_link = cc.get_supported_link_arguments(cc.get_id() == 'clang' ? '-fuse-ld=lld' : '-fuse-ld=gold')
if get_option('b_sanitize') != 'none' # a position-independent program would have 800,000 relocations
  quick_link += '-no-pie'
endif
# Tests compile faster with less optimisation.
quick_compile = get_option('optimization') == '0' ? [] : ['optimization=1']

# Goodness-of-fit tests (Kolmogorov-Smirnov, chi-square) for tests of samplers.
fit_lib = static_library('fit', 'base/fit.c', include_directories: root_includes, dependencies: gsl)
fit = declare_dependency(link_with: fit_lib, include_directories: root_includes, dependencies: gsl)

histories_lib = static_library('histories', 'check/histories.c', include_directories: root_includes)
histories = declare_dependency(link_with: histories_lib, dependencies: checks)
ended_lib = static_library('ended', ['check/ended.c', 'check/random_messages.c', 'check/wanted.c'], include_directories: root_includes,
  dependencies: [checks, check_dep])
ended = declare_dependency(link_with: ended_lib, dependencies: checks)
# Random inputs for checks, and their stored results.
stored_lib = static_library('stored', ['check/stored.c', 'check/random_registers.c', 'check/random_ends.c'],
  include_directories: root_includes, dependencies: [checks, check_dep], override_options: quick_compile)
stored = declare_dependency(link_with: stored_lib, dependencies: ended, link_args: '-Wl,--wrap=qsort')
# Histories made by hand, for tests of metrics.
made_lib = static_library('made', ['measure/made.c', 'measure/scripted.c'], include_directories: root_includes,
  dependencies: [measure, check_dep])
made = declare_dependency(link_with: made_lib, dependencies: measure)
fake_model_lib = static_library('fake_model', 'scenario/fake_model.c', include_directories: root_includes)
fake_model = declare_dependency(link_with: fake_model_lib, dependencies: scenarios)

# Runs made by hand for tests of pictures, and a check of their labels.
made_facts_lib = static_library('made_facts', ['viz/made_facts.c', 'viz/made_many.c', 'viz/labels.c'], include_directories: root_includes,
  dependencies: viz)
made_facts = declare_dependency(link_with: made_facts_lib, dependencies: viz)

# A user of the window, who clicks on what a screen reader names.
window_user = declare_dependency(dependencies: [made_facts, models],
  link_with: static_library('window_user', 'viz/window/user.c', include_directories: root_includes, dependencies: viz,
    c_args: '-DSCENARIO_FOLDER="@0@"'.format(meson.project_source_root() / 'scenarios')))

# A small cluster of a toy model.
lab_lib = static_library('lab', 'machine/lab.c', include_directories: root_includes, dependencies: machine)
lab = declare_dependency(link_with: lab_lib, dependencies: machine)

# A model that violates the rules it is told to violate. The models of the registry are included.
toy_lib = static_library('toy', ['runs/toy.c', 'runs/toy_feed.c', 'runs/toy_giver.c', 'runs/toy_queue.c'], include_directories: root_includes, dependencies: [simulator, models, check_dep])
toy = declare_dependency(link_with: toy_lib, dependencies: [simulator, models])

# Models for which random scenarios are drawn, and a table of the results.
drawn_lib = static_library('drawn', ['search/hunt/drawn_models.c', 'search/hunt/drawn_table.c'],
  include_directories: root_includes, dependencies: simulator)
drawn = declare_dependency(link_with: drawn_lib, dependencies: [simulator, models])

# A model that fails for one known reason.
brittle_lib = static_library('brittle', 'search/trial/brittle.c', include_directories: root_includes, dependencies: [simulator, check_dep])
brittle = declare_dependency(link_with: brittle_lib, dependencies: simulator)

# Clients in front of a scripted server.
rig_lib = static_library('rig', 'load/rig.c', include_directories: root_includes, dependencies: load)
rig = declare_dependency(link_with: rig_lib, dependencies: load)
# A cluster of any model, run step by step, and random faults for Raft.
stepped_lib = static_library('stepped', ['models/cluster.c', 'models/raft_random_faults.c', 'models/raft_plan.c'],
  include_directories: root_includes, dependencies: [models, checks])
stepped = declare_dependency(link_with: stepped_lib, dependencies: [models, checks])

quorum_lab_lib = static_library('quorum_lab', 'models/quorum_lab.c', include_directories: root_includes,
  dependencies: stepped)
quorum_lab = declare_dependency(link_with: quorum_lab_lib, dependencies: [stepped, simulator])

whole_run_lib = static_library('whole_run', 'models/whole_run.c', include_directories: root_includes,
  dependencies: [simulator, models, check_dep])
whole_run = declare_dependency(link_with: whole_run_lib, dependencies: [simulator, models])
leader_lab_lib = static_library('leader_lab', 'models/leader_lab.c', include_directories: root_includes,
  dependencies: [stepped, check_dep])
leader_lab = declare_dependency(link_with: leader_lab_lib, dependencies: stepped)
memory_lab_lib = static_library('memory_lab', 'models/memory_lab.c', include_directories: root_includes,
  dependencies: [stepped, check_dep])
memory_lab = declare_dependency(link_with: memory_lab_lib, dependencies: stepped)

queue_lab_lib = static_library('queue_lab', 'models/queue_lab.c', include_directories: root_includes,
  dependencies: [stepped, check_dep])
queue_lab = declare_dependency(link_with: queue_lab_lib, dependencies: stepped)

wars_lib = static_library('wars', 'models/wars.c', include_directories: root_includes, dependencies: gsl)
wars = declare_dependency(link_with: wars_lib, dependencies: gsl)

# Tests in C: the suites of each, and what it links. Each file is a program that prints TAP (tests/support/check_main.h).
units = {
  'base/test_arena': ['quick sanitizers', [base]],
  'base/test_base64': ['quick sanitizers', [base]],
  'base/test_draw': ['quick', [base, fit]],
  'base/test_fifo': ['quick sanitizers', [base]],
  'base/test_maths': ['quick sanitizers', [base]],
  'base/test_dist': ['quick', [base, fit]],
  'base/test_sort': ['quick sanitizers', [base]],
  'base/test_units': ['quick sanitizers', [base]],
  'base/test_ziggurat': ['quick', [base, fit]],
  'base/test_text': ['quick sanitizers', [base]],
  'base/test_visible': ['quick sanitizers', [base]],
  'inputs/test_graph': ['quick sanitizers', [inputs]],
  'engine/test_queue': ['first', [engine]],
  'engine/test_world': ['first', [engine]],
  'engine/test_snapshot': ['first sanitizers', [engine]],
  'machine/test_node': ['first sanitizers', [lab]],
  'machine/test_operations': ['first sanitizers', [machine]],
  'machine/test_net': ['first sanitizers', [lab]],
  'machine/test_parts': ['first', [lab]],
  'machine/test_digest': ['first sanitizers', [lab]],
  'machine/test_disk': ['first sanitizers', [lab]],
  'machine/test_durable_log': ['first sanitizers', [lab]],
  'machine/test_process': ['first sanitizers', [lab]],
  'machine/test_retry': ['first sanitizers', [lab]],
  'machine/test_table': ['first sanitizers', [lab]],
  'machine/test_faults': ['first sanitizers', [lab]],
  'machine/test_fault_kinds': ['first sanitizers', [machine]],
  'machine/test_fault_times': ['first sanitizers', [lab]],
  'machine/test_tcp': ['first sanitizers', [lab]],
  'caller/test_node_calls': ['quick sanitizers', [caller]],
  'load/test_load': ['quick', [lab, load]],
  'load/test_keys': ['quick sanitizers', [load, fit]],
  'load/test_arrivals': ['quick sanitizers', [load, fit]],
  'load/test_clients': ['quick', [rig, fit]],
  'load/test_ycsb': ['quick sanitizers', [simulator, models]],
  'check/test_checks': ['first sanitizers', [histories, lab]],
  'check/consistency/test_consistency': ['first', [histories]],
  'check/message/test_delivery': ['first sanitizers', [ended]],
  'check/test_replicated': ['first sanitizers', [ended]],
  'check/invariant/test_invariant': ['first sanitizers', [checks]],
  'check/linear/test_linear': ['first sanitizers', [histories]],
  'check/linear/test_linear_random': ['first sanitizers', [histories]],
  'check/progress/test_progress': ['first sanitizers', [histories]],
  'check/consistency/test_session': ['first sanitizers', [histories]],
  'check/test_stored_ends': ['first sanitizers', [stored]],
  'check/test_stored_probes': ['first sanitizers', [stored]],
  'check/test_stored_registers': ['first', [stored]],
  'check/message/test_stuck_messages': ['first sanitizers', [ended]],
  'check/data/test_timelines': ['first sanitizers', [ended]],
  'check/test_two_systems': ['first sanitizers', [ended]],
  'check/invariant/test_steps': ['first sanitizers', [checks]],
  'check/consistency/test_strongest_level': ['first sanitizers', [histories]],
  'check/consistency/test_pacelc': ['first sanitizers', [checks]],
  'measure/test_windows': ['quick sanitizers', [made]],
  'measure/test_budget': ['quick sanitizers', [made]],
  'measure/test_quantile': ['quick sanitizers', [made]],
  'measure/test_tally': ['quick sanitizers', [measure]],
  'measure/test_operations': ['quick sanitizers', [made]],
  'measure/test_random_histories': ['quick sanitizers', [made]],
  'measure/test_probes': ['quick sanitizers', [measure]],
  'measure/test_final': ['quick sanitizers', [measure]],
  'measure/test_random_budget': ['quick sanitizers', [made]],
  'measure/test_random_remains': ['quick sanitizers', [made]],
  'measure/test_staleness': ['quick sanitizers', [made]],
  'measure/test_lost': ['quick sanitizers', [made]],
  'measure/test_election': ['quick sanitizers', [made]],
  'measure/test_measures': ['quick sanitizers', [measure]],
  'measure/test_every_metric': ['quick sanitizers', [made]],
  'measure/test_questions': ['quick sanitizers', [made]],
  'models/test_quorum': ['first sanitizers', [quorum_lab]],
  'models/test_quorum_large': ['first sanitizers', [quorum_lab]],
  'models/test_quorum_members': ['first', [quorum_lab]],
  'models/test_quorum_regions': ['first sanitizers', [simulator, models]],
  'models/test_quorum_repair': ['first sanitizers', [quorum_lab]],
  'models/test_quorum_ring': ['first sanitizers', [quorum_lab]],
  'models/test_quorum_versions': ['first sanitizers', [quorum_lab]],
  'models/test_pbs': ['slow', [wars, simulator, models]],
  'measure/test_partition_sides': ['quick sanitizers', [lab, measure]],
  'measure/test_convergence': ['quick sanitizers', [measure]],
  'models/test_ballot': ['first sanitizers', [lab, models]],
  'models/test_leader': ['quick sanitizers', [leader_lab]],
  'models/test_leader_shipping': ['quick sanitizers', [leader_lab]],
  'models/test_leader_succession': ['quick sanitizers', [leader_lab]],
  'models/test_memory': ['quick sanitizers', [memory_lab]],
  'models/test_memory_copies': ['quick sanitizers', [memory_lab]],
  'models/test_memory_locks': ['quick sanitizers', [memory_lab]],
  'models/test_accused': ['quick sanitizers', [whole_run]],
  'models/test_feed': ['first', [whole_run]],
  'models/test_paxos': ['first sanitizers', [stepped]],
  'models/test_paxos_single': ['first sanitizers', [stepped]],
  'models/test_queue': ['quick sanitizers', [queue_lab]],
  'models/test_queue_mirrors': ['quick', [queue_lab, whole_run]],
  'models/test_pubsub': ['quick sanitizers', [queue_lab]],
  'models/test_raft': ['first sanitizers', [stepped]],
  'models/test_raft_expiry': ['first sanitizers', [stepped]],
  'models/test_raft_operators': ['first sanitizers', [stepped]],
  'models/test_raft_random_faults': ['first', [stepped]],
  'models/test_raft_changes': ['first sanitizers', [stepped]],
  'runs/test_crash': ['quick sanitizers', [lab, simulator]],
  'runs/test_run': ['quick sanitizers', [toy]],
  'runs/test_model_story': ['quick', [toy]],
  'runs/test_probes': ['quick', [toy]],
  'runs/test_snapshot': ['quick', [toy]],
  'judge/test_judge': ['quick sanitizers', [toy]],
  'judge/test_reasons': ['quick sanitizers', [toy]],
  'runs/test_lean': ['slow', [toy]],
  'runs/test_states': ['quick sanitizers', [toy]],
  'runs/test_feed': ['quick sanitizers', [toy]],
  'runs/test_futures': ['slow', [toy]],
  'runs/test_given': ['quick sanitizers', [toy]],
  'runs/test_messages': ['quick sanitizers', [toy]],
  'runs/test_evidence': ['quick', [toy]],
  'runs/test_queueing': ['quick', [toy]],
  'runs/test_retry_storm': ['quick sanitizers', [toy]],
  'format/test_output': ['quick sanitizers', [simulator]],
  'trace/test_critical_paths': ['quick', [toy]],
  'host/test_workers': ['quick sanitizers', [simulator]],
  'statistics/test_statistics': ['quick', [statistics]],
  'study/sweep/test_grid': ['quick sanitizers', [simulator]],
  'study/sweep/test_sweep': ['quick sanitizers', [simulator]],
  'study/baseline/test_baseline_judge': ['quick sanitizers', [simulator]],
  'study/sweep/test_compare': ['quick sanitizers', [simulator]],
  'runs/test_pacelc': ['quick sanitizers', [toy]],
  'models/test_without': ['quick sanitizers', [whole_run]],
  'search/hunt/test_swarm': ['slow', [drawn]],
  'search/hunt/test_values': ['quick', [simulator, models]],
  'search/hunt/test_starts': ['quick sanitizers', [simulator, models]],
  'search/hunt/test_profiles': ['quick sanitizers', [simulator, models]],
  'search/hunt/test_goals': ['quick sanitizers', [toy]],
  'search/cure/test_cure_runs': ['quick sanitizers', [simulator, models]],
  'search/shrink/test_shrink': ['quick sanitizers', [simulator]],
  'search/shrink/test_shrink_steps': ['quick sanitizers', [brittle]],
  'search/trial/test_pin_faults': ['quick sanitizers', [brittle]],
  'search/gameday/test_gameday': ['quick sanitizers', [brittle]],
  'search/why/test_turning_point': ['quick sanitizers', [brittle]],
  'search/hunt/test_hunt': ['quick sanitizers', [brittle]],
  'runs/test_claimed': ['quick sanitizers', [simulator]],
  'analysis/test_table': ['quick sanitizers', [simulator]],
  'search/trial/test_decisions': ['quick sanitizers', [simulator]],
  'search/trial/test_fingerprint': ['quick sanitizers', [simulator]],
  'search/trial/test_trial': ['quick sanitizers', [brittle]],
  'measure/test_messages': ['quick sanitizers', [measure]],
  'measure/test_metric': ['quick sanitizers', [viz]],
  'format/test_json': ['quick sanitizers', [scenarios]],
  'format/test_json_rewrite': ['quick sanitizers', [scenarios]],
  'format/test_json_write': ['quick sanitizers', [formats]],
  'scenario/test_scenario': ['quick sanitizers', [fake_model]],
  'scenario/test_workload_kinds': ['quick sanitizers', [scenarios]],
  'scenario/test_compose': ['quick sanitizers', [fake_model]],
  'scenario/test_controls': ['quick sanitizers', [fake_model]],
  'scenario/test_like_controls': ['quick sanitizers', [whole_run]],
  'scenario/test_slider': ['quick sanitizers', [scenarios]],
  'scenario/test_data_files': ['quick sanitizers', [fake_model]],
  'scenario/test_bad_scenario': ['quick sanitizers', [fake_model]],
  'runs/words/test_words': ['quick sanitizers', [simulator, models]],
  'viz/canvas/test_axis': ['quick sanitizers', [viz]],
  'viz/canvas/test_canvas': ['quick sanitizers', [made_facts]],
  'viz/run/test_message_causes': ['quick sanitizers', [viz, models]],
  'viz/run/test_playback': ['quick', [viz, models]],
  'viz/run/test_script_slice': ['quick sanitizers', [viz, models]],
  'viz/run/test_stage': ['quick', [viz, models]],
  'viz/charts/test_architecture': ['quick sanitizers', [made_facts, models]],
  'viz/charts/test_honest': ['quick', [made_facts]],
  'viz/charts/test_plots': ['first sanitizers', [made_facts, models]],
  'viz/charts/test_walls': ['quick sanitizers', [viz]],
  'viz/many/test_many': ['quick', [made_facts]],
  'viz/pictures/test_pictures': ['slow', [made_facts]],
  'viz/window/test_panel': ['quick sanitizers', [window_user]],
  'viz/window/test_race': ['slow', [window_user]],
  'viz/window/test_player': ['slow', [made_facts, models]],
  'viz/window/test_staging': ['slow', [made_facts, models]],
  'viz/window/test_story': ['quick sanitizers', [made_facts, models]],
  'viz/window/test_violations': ['quick sanitizers', [made_facts, models]],
  'viz/window/test_words': ['quick', [made_facts, models]],
}

test('check-test_exhausted',
  executable('check_test_exhausted', 'check/test_exhausted.c', dependencies: [histories, stored, check_dep],
    link_args: quick_link + ['-Wl,--wrap=malloc', '-Wl,--wrap=calloc', '-Wl,--wrap=realloc']),
  protocol: 'tap', suite: 'first', env: {'TEST_ROOT': meson.current_source_dir()})
test('check-test_little',
  executable('check_test_little', 'check/test_little.c', dependencies: [ended, check_dep],
    link_args: quick_link + ['-Wl,--wrap=cluster_queue_balance']),
  protocol: 'tap', suite: ['first', 'sanitizers'])

test('models-transcripts', find_program('models/transcripts/play'), args: spacelike, protocol: 'tap', suite: 'first')

# Parameters and dependencies that users may set.
test_inputs = executable('models_test_inputs', 'models/test_inputs.c', dependencies: [simulator, models], link_args: quick_link)
scenarios_folder = meson.project_source_root() / 'scenarios'
test('models-test_inputs', test_inputs, args: scenarios_folder, protocol: 'tap', suite: ['quick', 'sanitizers'],
  env: {'INPUTS_ONE_OF': '40'})
test('models-test_inputs-all', test_inputs, args: scenarios_folder, protocol: 'tap', suite: 'full')

drawn_runs = executable('search_drawn_runs', 'search/hunt/drawn_runs.c', dependencies: [simulator, models], link_args: quick_link)
test('search-hunt-drawn_results', find_program('search/hunt/drawn_results'), args: drawn_runs, protocol: 'tap', suite: ['quick', 'libraries'])
endings = find_program('search/hunt/endings')
test('search-hunt-endings', endings, args: [spacelike, drawn_runs], protocol: 'tap', suite: 'slow')
test('search-hunt-endings-all', endings, args: [spacelike, drawn_runs, '--all'], protocol: 'tap', suite: 'full')
test('search-hunt-endings-read', endings, args: [spacelike, drawn_runs, '100'], protocol: 'tap', suite: 'full')
test('building-core_alone', find_program('building/core_alone'), args: [spacelike, drawn_runs, meson.project_build_root() / 'core'], protocol: 'tap',
  suite: 'strict')

# The claims of models, with more seeds in each size. The longest hunts come in parts, so that little is lost if they are
# interrupted.
test_claims = executable('search_test_claims', 'search/hunt/test_claims.c', dependencies: [simulator, models, check_dep], link_args: quick_link)
test('search-hunt-test_claims', test_claims, protocol: 'tap', suite: ['quick', 'libraries'], priority: 10)
test('search-hunt-test_claims-100', test_claims, protocol: 'tap', suite: 'full',
  env: {'CLAIMS_SEEDS': '100', 'CK_RUN_CASE': 'claims'})
foreach kind : ['designs', 'boundaries', 'beyond']
  test('search-hunt-test_claims-' + kind, test_claims, protocol: 'tap', suite: 'full',
    env: {'CLAIMS_SEEDS': '200', 'CK_RUN_CASE': kind})
endforeach
foreach part : range(1, 3)
  test('search-hunt-test_claims-500-part@0@'.format(part), test_claims, protocol: 'tap', suite: 'full',
    env: {'CLAIMS_SEEDS': '500', 'CLAIMS_IN_TURNS': '1', 'CK_RUN_CASE': 'claims', 'CLAIMS_PART': '@0@/2'.format(part)})
endforeach
default_hunts = find_program('search/hunt/default_hunts')
test('search-hunt-default_hunts', default_hunts, args: [spacelike, 'raft', '1-400'], protocol: 'tap', suite: 'strict')
foreach model, last : {'raft': 120000, 'paxos': 120000, 'quorum': 120000, 'feed': 60000}
  foreach before : range(0, last, 10000)
    part_seeds = '@0@-@1@'.format(before + 1, before + 10000)
    test('search-hunt-default_hunts-@0@-@1@'.format(model, part_seeds), default_hunts, args: [spacelike, model, part_seeds],
      protocol: 'tap', suite: 'full')
  endforeach
endforeach
test('search-hunt-walks', find_program('search/hunt/walks'), args: spacelike, protocol: 'tap', suite: 'quick')
test('search-hunt-broken_rules', find_program('search/hunt/broken_rules'), args: spacelike, protocol: 'tap', suite: 'first')
test('search-hunt-broken_rules-all', find_program('search/hunt/broken_rules'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')

# The search for designs. The full suite compares it with running every candidate.
test_design_search = executable('study_choice_test_search', 'study/choice/test_search.c', dependencies: [simulator, models, check_dep], link_args: quick_link)
test('study-choice-test_search', test_design_search, protocol: 'tap', suite: 'quick')
test('study-choice-test_search-all', test_design_search, protocol: 'tap', suite: 'full', env: {'TEST_ALL': '1', 'CK_DEFAULT_TIMEOUT': '1200'})
test_layout = executable('viz_window_test_layout', 'viz/window/test_layout.c', dependencies: [made_facts, models, check_dep], link_args: quick_link)
test_drawn = executable('viz_window_test_drawn', 'viz/window/test_drawn.c', dependencies: [window_user, check_dep], link_args: quick_link)
test('viz-window-test_drawn', test_drawn, protocol: 'tap', suite: 'strict')
test('viz-window-test_drawn-all', test_drawn, protocol: 'tap', suite: 'full', env: {'TEST_ALL': '1'})
test('viz-window-test_layout', test_layout, protocol: 'tap', suite: 'strict')
test('viz-window-test_layout-all', test_layout, protocol: 'tap', suite: 'full', env: {'TEST_ALL': '1'})

test('viz-choice-test_feeds', executable('viz_choice_test_feeds', 'viz/choice/test_feeds.c', dependencies: [made_facts, models, check_dep], link_args: quick_link),
  protocol: 'tap', suite: ['quick', 'sanitizers'])
test('viz-choice-test_gallery', executable('viz_choice_test_gallery', 'viz/choice/test_gallery.c', dependencies: [made_facts, models, check_dep], link_args: quick_link),
  protocol: 'tap', suite: ['quick', 'sanitizers'])


# Computes the reference figures of results/pbs again.
test_pbs_table = executable('models_test_pbs_table', 'models/test_pbs_table.c', dependencies: [wars, scenarios, check_dep], link_args: quick_link)
test('models-test_pbs_table', test_pbs_table, protocol: 'tap', suite: 'full',
  env: {'TEST_ROOT': meson.current_source_dir()})

# Pictures and reports of real runs. The quick ones each show something different: a partition, a violation, regions, a
# queue.
test_scenarios = executable('viz_pictures_test_scenarios', 'viz/pictures/test_scenarios.c', dependencies: [made_facts, models], link_args: quick_link)
pictured = files('../scenarios/raft/leader-partition.json', '../scenarios/raft/vote-not-durable.json',
  '../scenarios/raft/five-regions.json', '../scenarios/station/md1.json')
test('viz-scenarios', test_scenarios, args: pictured, protocol: 'tap', suite: 'slow')
# Scenarios in folders that are added later are included.
foreach part : range(1, 5)
  test('viz-scenarios-all-part@0@'.format(part), test_scenarios, protocol: 'tap', suite: 'full',
    args: ['--part', '@0@/4'.format(part), '--all-pages', scenarios_folder / 'raft', scenarios_folder])
endforeach

# Labels and headlines, against the operations of generated scenarios.
audit_shown = executable('runs_audit_shown', 'runs/audit/shown.c', dependencies: [viz, models], link_args: quick_link)
test('analysis-laws', find_program('analysis/laws'), args: spacelike, protocol: 'tap', suite: 'slow')
foreach part : [0, 1]
  test('analysis-laws-part@0@'.format(part), find_program('analysis/laws'), args: [spacelike, part == 0 ? '1-60' : '61-120'], protocol: 'tap', suite: 'full')
endforeach
test('models-questions', find_program('models/questions'), args: spacelike, protocol: 'tap', suite: 'strict')
test('models-machine', find_program('models/machine'), args: spacelike, protocol: 'tap', suite: 'quick')
test('models-load_laws', find_program('models/load_laws'), args: [spacelike, 'some'], protocol: 'tap', suite: 'strict')
test('models-load_laws-pairs', find_program('models/load_laws'), args: [spacelike, '1-81'], protocol: 'tap', suite: 'full')
test('models-load_laws-mistakes', find_program('models/load_laws'), args: [spacelike, 'mistakes'], protocol: 'tap', suite: 'strict')
test('models-load_laws-all', find_program('models/load_laws'), args: [spacelike, 'turn-1000'], protocol: 'tap', suite: 'full')
test('models-byte_laws', find_program('models/byte_laws'), args: [spacelike, '1-88'], protocol: 'tap', suite: 'slow')
test('models-byte_laws-mistakes', find_program('models/byte_laws'), args: [spacelike, 'mistakes'], protocol: 'tap', suite: 'slow')
test('models-byte_laws-all', find_program('models/byte_laws'), args: [spacelike, 'turn-1000'], protocol: 'tap', suite: 'full')
test('analysis-laws-all', find_program('analysis/laws'), args: [spacelike, 'turn-2000'], protocol: 'tap', suite: 'full')
test('analysis-survival', find_program('analysis/survival'), args: [spacelike, '1-12'], protocol: 'tap', suite: 'slow')
test('analysis-survival-brokers', find_program('analysis/survival'), args: [spacelike, '1001-1003'], protocol: 'tap', suite: 'slow')
test('analysis-survival-brokers-all', find_program('analysis/survival'), args: [spacelike, '1004-1060'], protocol: 'tap', suite: 'full')
test('analysis-figures', find_program('analysis/figures'), args: [spacelike, '1-10'], protocol: 'tap', suite: 'slow')
test('analysis-figures-all', find_program('analysis/figures'), args: [spacelike, 'turn-3000'], protocol: 'tap', suite: 'full')
test('analysis-verdicts', find_program('analysis/verdicts'), args: spacelike, protocol: 'tap', suite: 'slow')
test('runs-evidence', find_program('runs/evidence'), args: spacelike, protocol: 'tap', suite: 'slow')
test('analysis-survival-all', find_program('analysis/survival'), args: [spacelike, 'turn-500'], protocol: 'tap', suite: 'full')
test('analysis-answer_first', find_program('analysis/answer_first'), args: spacelike, protocol: 'tap', suite: 'slow')
test('analysis-cases', find_program('analysis/cases'), args: spacelike, protocol: 'tap', suite: 'quick')
test('analysis-reasons', find_program('analysis/reasons'), args: [spacelike, '1-4'], protocol: 'tap', suite: 'slow')
test('analysis-reasons-all', find_program('analysis/reasons'), args: [spacelike, '1-12'], protocol: 'tap', suite: 'full')
test('analysis-summary_cases', find_program('analysis/summary_cases'), args: spacelike, protocol: 'tap', suite: 'slow')
test('analysis-simulated', find_program('analysis/simulated'), args: spacelike, protocol: 'tap', suite: 'quick')
test('scenario-defaults-cases', find_program('scenario/defaults/cases'), args: spacelike, protocol: 'tap', suite: 'quick')
# Between them, these have each of the five models and a product, in zones and in regions.
foreach seeds : ['1-3', '5-6', '9-9']
  test('scenario-defaults-laws-' + seeds, find_program('scenario/defaults/laws'), args: [spacelike, seeds], protocol: 'tap', suite: 'slow')
endforeach
test('scenario-defaults-laws-all', find_program('scenario/defaults/laws'), args: [spacelike, '1-200'], protocol: 'tap', suite: 'full')
test('runs-misleading', find_program('runs/misleading'), args: spacelike, protocol: 'tap', suite: 'quick')
test('runs-cut_off', find_program('runs/cut_off'), args: spacelike, protocol: 'tap', suite: 'quick')
test('runs-ordinary_faults', find_program('runs/ordinary_faults'), args: [spacelike, '1-20'], protocol: 'tap', suite: 'slow')
test('runs-ordinary_faults-all', find_program('runs/ordinary_faults'), args: [spacelike, '1-200'], protocol: 'tap', suite: 'full')

# Scenarios that are drawn from the schema.
test('runs-green', find_program('runs/green'), args: [spacelike, '1-200', '--keys'], protocol: 'tap', suite: 'strict',
  is_parallel: false) # on a shared core, it could outlast the limit of a test
test('command-sweep-drawn_requirements', find_program('command/sweep/drawn_requirements'), args: [spacelike, '1-60'], protocol: 'tap',
  suite: 'strict')
foreach name, seeds : {'runs/green': ['201-1100', '1101-2000'], 'command/sweep/drawn_requirements': ['61-530', '531-1000']}
  foreach part : seeds
    test('@0@-@1@'.format(name.replace('/', '-'), part), find_program(name), args: [spacelike, part], protocol: 'tap', suite: 'full')
  endforeach
endforeach

foreach name : ['one_verdict', 'what_must_not_matter']
  test('runs-' + name, find_program('runs/unusual' / name), args: [spacelike, '8'], protocol: 'tap', suite: 'slow')
  test('runs-' + name + '-all', find_program('runs/unusual' / name), args: [spacelike, '500'], protocol: 'tap', suite: 'full')
endforeach
test('runs-audit', find_program('runs/audit/audit'), args: [spacelike, audit_shown, '1-20'], protocol: 'tap', suite: ['slow', 'libraries'])
# Here a side is only asked for keys of which it has no copy.
test('runs-audit-no_copy', find_program('runs/audit/audit'), args: [spacelike, audit_shown, '1401-1401'], protocol: 'tap', suite: ['quick', 'libraries'])
test('runs-audit-all', find_program('runs/audit/audit'), args: [spacelike, audit_shown, 'turn-500'], protocol: 'tap', suite: 'full')

# The table of compare, against the operations of generated files with designs.
test('runs-audit-table', find_program('runs/audit/table'), args: [spacelike, '1-4'], protocol: 'tap', suite: 'slow')
# In this file, a partition holds up the requests of a closed load.
test('runs-audit-table-held', find_program('runs/audit/table'), args: [spacelike, '71-71'], protocol: 'tap', suite: 'full')
test('runs-audit-table-all', find_program('runs/audit/table'), args: [spacelike, 'turn-120'], protocol: 'tap', suite: 'full')

# The event queue compared with its reference.
test_queue_reference = executable('runs_test_queue_reference', 'runs/test_queue_reference.c',
  dependencies: [simulator, models], link_args: quick_link)
test('runs-test_queue_reference', test_queue_reference, args: [files('data/runs/hashes.txt'), scenarios_folder], protocol: 'tap',
  suite: 'full')

# Scripts that need nothing built.
foreach name : ['source/tidy', 'source/prose', 'docs/links', 'docs/fields', 'source/fault_names', 'source/one_definition', 'source/stages', 'source/draw_order', 'source/include_direction', 'building/joining', 'building/launcher', 'runner/counting', 'mutate/selftest']
  test(name.replace('/', '-'), find_program(name), protocol: 'tap', suite: ['quick', 'source'])
endforeach

test('source-formatting', find_program('source/formatting'), protocol: 'tap', suite: 'strict')
test('runner-sizes', find_program('runner/sizes'), protocol: 'tap', suite: 'full')

# Scripts that run the program, with their suites.
scripts = {
  'docs/readme': 'quick',
  'docs/reference': 'quick libraries',
  'check/three_runs': 'slow',
  'judge/rules': 'slow',
  'command/about/completion': 'quick',
  'command/about/explaining': 'quick',
  'command/test/ci_text': 'quick',
  'command/test/green': 'slow',
  'command/test/pipelines': 'quick',
  'command/run/links': 'quick',
  'command/run/aliases': 'quick',
  'command/run/branches': 'quick',
  'command/run/transcript': 'quick',
  'command/cli': 'first',
  'fuzz/fuzz_commands': 'quick',
  'fuzz/fuzz_designs': 'quick',
  'fuzz/fuzz_programs': 'quick',
  'fuzz/fuzz_scripts': 'quick',
  'command/steps/scripts': 'quick',
  'command/steps/operations': 'quick libraries',
  'command/steps/options': 'quick',
  'command/steps/wording': 'quick',
  'command/run/load_limit': 'quick',
  'command/sweep/shared_database': 'quick',
  'models/at_rest': 'slow',
  'models/costs': 'quick libraries',
  'models/counters': 'quick',
  'models/facts': 'quick libraries',
  'models/parameters': 'slow',
  'models/machine_settings': 'slow',
  'models/product_data': 'quick',
  'models/fan_out': 'quick',
  'models/feeds': 'quick',
  'models/feed_trade_off': 'quick',
  'measure/pages': 'quick',
  'models/products': 'slow',
  'models/products_over_regions': 'slow',
  'models/product_verdicts': 'slow',
  'models/first_scenarios': 'slow',
  'models/recoveries': 'quick libraries',
  'models/restarts': 'quick',
  'models/replacements': 'quick libraries',
  'scenario/common_names': 'quick libraries',
  'scenario/regions': 'quick',
  'scenario/levels': 'quick',
  'scenario/like': 'quick',
  'scenario/obeyed_settings': 'quick',
  'scenario/own_words': 'quick',
  'scenario/product_settings': 'quick',
  'scenario/first_try': 'quick',
  'models/corrected_products': 'quick',
  'models/etcd_members': 'quick',
  'models/operations': 'quick',
  'scenario/defaults/sets': 'quick',
  'scenario/language': 'quick',
  'study/results_number': 'quick',
  'command/surroundings': 'quick libraries',
  'command/interrupted': 'slow',
  'command/interrupted_later': 'quick',
  'command/base/valid_text': 'quick',
  'command/large_seeds': 'quick',
  'command/leaks': 'quick',
  'command/hunt/hunting': 'quick',
  'command/sweep/auto_seeds': 'quick',
  'command/sweep/choosing': 'slow',
  'command/sweep/ledger': 'slow',
  'command/sweep/losses': 'slow',
  'command/sweep/requirements': 'slow',
  'command/sweep/searching': 'slow',
  'models/paxos_duel': 'quick',
  'models/preferred_leader': 'quick',
  'command/hunt/gameday': 'quick',
  'command/hunt/atlas': 'quick libraries',
  'check/lasting_faults': 'quick',
  'check/live_voters': 'quick',
  'models/full_ports': 'quick',
  'check/fair_verdicts': 'quick',
  'command/hunt/goals': 'quick',
  'command/hunt/why': 'quick',
  'command/run/verdicts': 'slow',
  'command/run/luck': 'quick',
  'command/run/printed_commands': 'quick',
  'command/base/files': 'quick',
  'command/base/outputs': 'quick',
  'command/base/own_files': 'quick',
  'command/base/saved_again': 'quick',
  'command/base/pairs': 'slow',
  'command/base/agreement': 'quick',
  'command/base/unfinished': 'slow',
  'docs/commands': 'quick',
  'command/base/plugin': 'slow',
  'scenario/schema': 'slow',
  'study/released': 'quick',
  'study/stored': 'quick libraries',
  'study/baseline/baseline': 'quick',
  'search/hunt/found_bugs': 'quick libraries',
  'search/hunt/triggers': 'quick',
  'search/hunt/promises': 'quick libraries',
  'search/hunt/false_alarms': 'quick',
  'search/hunt/rare_states': 'quick',
  'runs/stored_runs': 'quick',
  'runs/violations': 'quick',
  'runs/own_times': 'quick',
  'runs/findings': 'quick',
  'command/start/new_model': 'slow',
  'command/start/origin': 'quick',
  'command/steps/laws': 'quick',
  'command/steps/plugins': 'quick',
  'runs/first_screen': 'quick',
  'command/test/never_less': 'quick',
  'command/test/one_command': 'quick',
  'command/test/whole_job': 'quick',
  'study/sweep/sweeping': 'quick',
  'study/sweep/tasks': 'quick',
  'viz/report/pages': 'quick libraries',
}

test('command-sweep-auto_seeds-generated', find_program('command/sweep/auto_seeds'), args: [spacelike, '1-50'], protocol: 'tap',
  suite: 'full')
test('command-hunt-cures', find_program('command/hunt/cures'), args: spacelike, protocol: 'tap', suite: 'slow')
test('command-hunt-product_cures', find_program('command/hunt/product_cures'), args: spacelike, protocol: 'tap', suite: 'slow')
test('command-hunt-limits', find_program('command/hunt/limits'), args: spacelike, protocol: 'tap', suite: 'slow')
test('command-hunt-limits-searches', find_program('command/hunt/limits'), args: [spacelike, '--searches'], protocol: 'tap', suite: 'full')
test('command-hunt-referee', find_program('command/hunt/referee'), args: spacelike, protocol: 'tap', suite: 'slow')
foreach name, cases : {
  'quorum': ['quorum-one-one', 'quorum-write-all'],
  'raft': ['raft-lan-timeouts', 'raft-small-pipeline', 'raft-two-regions'],
  'paxos': ['paxos-far-leader', 'paxos-lease-drift', 'paxos-flexible-quorum'],
  'feed': ['feed-pull-heavy-readers', 'feed-push-celebrities', 'feed-central-queue'],
  'usual': ['quorum-clock-jump', 'leader-split-brain', 'raft-far-reads', 'feed-late-posts'],
  'products': ['cassandra-one', 'consul-two-down', 'etcd-one-zone', 'etcd-stalls', 'etcd-slow-disk', 'postgres-one-standby'],
}
  test('command-hunt-cures-' + name, find_program('command/hunt/cures'), args: [spacelike, cases], protocol: 'tap', suite: 'full')
endforeach
test('command-hunt-cures-machines', find_program('command/hunt/cures'), args: [spacelike, 'raft-two-sites', 'raft-slow-port'],
  protocol: 'tap', suite: 'strict')
test('command-test-ordinary_changes', find_program('command/test/ordinary_changes'), args: spacelike, protocol: 'tap', suite: 'full')
test('command-test-given_up', find_program('command/test/given_up'), args: spacelike, protocol: 'tap', suite: 'full')
test('measure-pages-200', find_program('measure/pages'), args: [spacelike, '200'], protocol: 'tap', suite: 'full')
behaviours = executable('check_behaviours', dependencies: checks, link_args: quick_link,
  sources: ['check/invariant/behaviours.c', 'check/invariant/behaviours_paxos.c', 'check/invariant/behaviours_raft.c'])
test('check-behaviours', behaviours, args: '5000', protocol: 'tap', suite: ['quick', 'sanitizers'])
test('check-behaviours-all', behaviours, args: '100000', protocol: 'tap', suite: 'full')
test('check-etcd_raft', find_program('check/invariant/etcd_raft'), args: spacelike, protocol: 'tap', suite: 'full')
classic_mistakes = find_program('check/invariant/classic_mistakes')
test('check-classic_mistakes', classic_mistakes, args: [spacelike, 'plug-in'], protocol: 'tap', suite: 'quick')
foreach kind : ['plug-in', 'program']
  test('check-classic_mistakes-@0@-all'.format(kind), classic_mistakes, args: [spacelike, kind, '--all'], protocol: 'tap', suite: 'full')
endforeach
test('command-hunt-atlas-all', find_program('command/hunt/atlas'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
test('command-test-ci_job', find_program('command/test/ci_job'), args: spacelike, protocol: 'tap', suite: 'strict')
foreach model : ['raft', 'paxos', 'quorum', 'feed']
  test('models-job-' + model, find_program('models/job'), args: [spacelike, model], protocol: 'tap', suite: 'strict')
  test('models-job-@0@-all'.format(model), find_program('models/job'), args: [spacelike, model, '7s'], protocol: 'tap', suite: 'full')
endforeach

test('command-base-users_text', find_program('command/base/users_text'), args: [spacelike], protocol: 'tap', suite: 'slow')
test('models-deployed_designs', find_program('models/deployed_designs'), args: [spacelike, '1'], protocol: 'tap', suite: 'slow')
test('models-deployed_designs-all', find_program('models/deployed_designs'), args: [spacelike, '4'], protocol: 'tap', suite: 'full')
test('models-products-all', find_program('models/products'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
test('models-at_rest-all', find_program('models/at_rest'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
test('models-machine_settings-all', find_program('models/machine_settings'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
foreach name : ['base/pairs', 'base/users_text', 'hunt/hunting', 'hunt/referee', 'sweep/ledger', 'sweep/losses', 'sweep/requirements']
  test('command-@0@-all'.format(name.replace('/', '-')), find_program('command' / name), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
endforeach
# The same with 200 comparisons, 20 capacities and 100 scenarios.
test('command-run-luck-all', find_program('command/run/luck'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
test('command-run-printed_commands-all', find_program('command/run/printed_commands'), args: [spacelike, '100'], protocol: 'tap', suite: 'full')
# Interrupts the same long commands at many more moments.
test('command-interrupted-often', find_program('command/interrupted'), args: [spacelike, '20'], protocol: 'tap', suite: 'full')

# Waits for the messages of a slow run, which appear after some seconds.
test('command-run-slow_run', find_program('command/run/slow_run'), args: spacelike, protocol: 'tap', suite: 'full')
test('search-hunt-plain_systems', find_program('search/hunt/plain_systems'), args: [spacelike, '2000', '500'], protocol: 'tap',
  suite: 'full')
foreach model : ['raft', 'paxos', 'quorum', 'feed']
  test('search-hunt-rare_states-' + model, find_program('search/hunt/rare_states'), args: [spacelike, model, '5000'], protocol: 'tap',
    suite: 'full')
endforeach
# The examples of the manual: a few pages that take seconds, and all of them.
test('docs-examples', find_program('docs/examples'), args: [spacelike, 'docs/guide.md', 'docs/tutorials/plug-in.md',
  'docs/how-to/read-a-run.md', 'docs/how-to/check-a-history.md',
  'docs/how-to/learn.md'], protocol: 'tap', suite: ['quick', 'libraries'])
test('docs-examples-all', find_program('docs/examples'), args: spacelike, protocol: 'tap', suite: 'full')
test('building-container', find_program('building/container'), protocol: 'tap', suite: 'full')

# Tests the installed program without its sources.
foreach which, suite : {'quick': 'strict', 'full': 'full'}
  test('command-base-installed-' + which, find_program('command/base/installed'), args: [spacelike, which], protocol: 'tap', suite: suite)
endforeach

# Scripts of named clicks.
play_clicks = executable('play_clicks', 'viz/window/play_clicks.c', dependencies: window_user, link_args: quick_link)
test('viz-window-clicks', find_program('viz/window/scripts'), args: play_clicks, protocol: 'tap', suite: 'quick')

# A real window on a display of its own.
test('viz-window', find_program('viz/window/real'), args: [spacelike, play_clicks, '--few'], protocol: 'tap', suite: ['slow', 'libraries'])
test('viz-window-race', find_program('viz/window/race'), args: [spacelike, play_clicks], protocol: 'tap', suite: ['slow', 'libraries'])
test('viz-window-feeds', find_program('viz/window/feeds'), args: [spacelike, play_clicks], protocol: 'tap', suite: 'slow')
test('viz-window-all', find_program('viz/window/real'), args: [spacelike, play_clicks], protocol: 'tap', suite: 'full')
test('viz-window-race-all', find_program('viz/window/race'), args: [spacelike, play_clicks, '--all'], protocol: 'tap', suite: 'full')

# The pages in Debian's Chromium; playwright-core comes from npm's registry into the build folder.
test('viz-browser', find_program('viz/report/browser'), args: [spacelike, meson.current_build_dir()], protocol: 'tap', suite: 'full')

# Sweeps over many machines, with GNU parallel and Slurm, if they are installed.
foreach name : ['study/sweep/parallel', 'slurm/run']
  test(name.replace('/', '-'), find_program(name), args: spacelike, protocol: 'tap', suite: 'full', priority: -10, is_parallel: false)
endforeach

# How often a comparison with a baseline is wrong. You can pass other scenarios by hand; each takes a minute or two.
baseline_rates = executable('study_baseline_rates', 'study/baseline/baseline_rates.c', dependencies: [simulator, models], link_args: quick_link)
test('study-baseline_rates', baseline_rates, protocol: 'tap', suite: 'full',
  args: files('../scenarios/balancer/fork-join.json', '../scenarios/quorum/slow-replica.json',
    '../scenarios/raft/disruptive-server.json'))

test('study-stored_baseline', find_program('study/baseline/stored_baseline'), args: [spacelike, '--in-turn'], protocol: 'tap', suite: 'full',
  priority: 10)
test('scenarios', find_program('runs/own_seeds'), args: [spacelike, 'main'], protocol: 'tap',
  suite: ['first', 'shipped'], priority: 15)
test('scenarios-stores', find_program('runs/own_seeds'), args: [spacelike, 'stores'], protocol: 'tap', suite: ['quick', 'shipped'], priority: 15)
test('scenarios-long', find_program('runs/own_seeds'), args: [spacelike, 'long'], protocol: 'tap', suite: ['slow', 'shipped'], priority: 15)
test('study-released_commands', find_program('study/released_commands'), args: spacelike, protocol: 'tap', suite: 'slow')
test('runs-stated_numbers', find_program('runs/stated_numbers'), protocol: 'tap', suite: ['quick', 'source'])
test('runs-stated_numbers-all', find_program('runs/stated_numbers'), args: spacelike, protocol: 'tap', suite: 'full')
test('runs-answers', find_program('runs/answers'), args: spacelike, protocol: 'tap', suite: 'quick')
test('runs-twin_process', find_program('runs/twin_process'), args: spacelike, protocol: 'tap', suite: 'quick')
foreach part : range(1, 9)
  test('scenarios-seeds-part@0@'.format(part), find_program('runs/other_seeds'), args: [spacelike, '@0@/8'.format(part)], protocol: 'tap',
    suite: 'full')
endforeach

# The core alone. Its trace must be the same everywhere; the script also compiles it in other ways.
core = executable('portability_core', 'portability/core.c', dependencies: [models, checks, load])
foreach which : ['quick', 'strict', 'full']
  test('portability-' + which, find_program('portability/run'), args: [which, core], protocol: 'tap', suite: which, priority: 10)
endforeach
test('source-analysis', find_program('source/analysis'), args: ['--build', meson.project_build_root(), '--all', '--required'], protocol: 'tap', suite: 'full',
  priority: 5)
# What a change has to pass in addition to the tests: linters and type checkers report nothing on new lines.
test('source-analysis-new', find_program('source/analysis'), args: ['--build', meson.project_build_root(), '--required'], protocol: 'tap',
  suite: 'lint')
test('source-linting', find_program('source/linting'), args: meson.project_build_root(), protocol: 'tap', suite: 'lint', is_parallel: false) # both fetch tsc
# Reads damaged copies of the given scenarios, for a limited number of rounds; with clang,
# -Dc_args=-DFUZZ_WITH_LIBFUZZER and -fsanitize=fuzzer, libFuzzer drives it instead.
fuzz_scenario = executable('fuzz_scenario', ['fuzz/fuzz_scenario.c', 'fuzz/mutate.c'], dependencies: fake_model, link_args: quick_link)
seeds = files('data/scenario/everything.json', 'data/scenario/over.json', 'data/scenario/base.json', 'data/scenario/guesses.json')
test('fuzz-scenario', fuzz_scenario, args: seeds, protocol: 'tap', suite: ['quick', 'sanitizers'])
test('fuzz-scenario-long', fuzz_scenario, args: seeds, protocol: 'tap', suite: 'full',
  env: {'FUZZ_ROUNDS': '100000'})
fuzz_text = executable('fuzz_text', ['fuzz/fuzz_text.c', 'fuzz/mutate.c'], dependencies: formats, link_args: quick_link)
test('fuzz-text', fuzz_text, protocol: 'tap', suite: ['quick', 'sanitizers'])
test('fuzz-text-long', fuzz_text, protocol: 'tap', suite: 'full', env: {'FUZZ_ROUNDS': '1000000'})
fuzz_round_trips = executable('fuzz_round_trips', ['fuzz/fuzz_round_trips.c', 'fuzz/mutate.c'], dependencies: fake_model, link_args: quick_link)
test('fuzz-round_trips', fuzz_round_trips, protocol: 'tap', suite: ['quick', 'sanitizers'])
test('fuzz-round_trips-long', fuzz_round_trips, protocol: 'tap', suite: 'full', env: {'FUZZ_ROUNDS': '100000'})
if has_extensions # it also reads reproductions
  fuzz_stored = executable('fuzz_stored', ['fuzz/fuzz_stored.c', 'fuzz/mutate.c'], dependencies: [viz, simulator, models, gsl], link_args: quick_link)
  samples = [meson.current_source_dir() / 'data/released', meson.current_source_dir() / 'data/newest', meson.current_source_dir() / 'data/inputs']
  test('fuzz-stored', fuzz_stored, args: samples, protocol: 'tap', suite: 'quick')
  test('fuzz-stored-long', fuzz_stored, args: samples, protocol: 'tap', suite: 'full', env: {'FUZZ_ROUNDS': '20000'})
endif
test('fuzz-fuzz_scripts-long', find_program('fuzz/fuzz_scripts'), args: [spacelike, '3000'], protocol: 'tap', suite: 'full')
test('fuzz-fuzz_programs-long', find_program('fuzz/fuzz_programs'), args: [spacelike, '3000'], protocol: 'tap', suite: 'full')
test('fuzz-fuzz_commands-long', find_program('fuzz/fuzz_commands'), args: [spacelike, '12'], protocol: 'tap', suite: 'full')

if has_extensions
  subdir('ext')
endif
# The tests that take more rounds or rows with TEST_ALL.
take_all = ['ext/reproductions/test_theory', 'ext/workbench/test_edit', 'ext/workbench/test_walk', 'inputs/test_graph', 'models/test_pbs',
  'models/test_raft_random_faults', 'viz/window/test_player', 'viz/window/test_race']
foreach name, row : units
  program = executable(name.underscorify(), name + '.c', dependencies: row[1] + [check_dep, gsl],
    link_args: quick_link, override_options: quick_compile)
  test(name.replace('/', '-'), program, protocol: 'tap', suite: row[0].split(),
    env: {'TEST_ROOT': meson.current_source_dir()})
  if name in take_all
    test(name.replace('/', '-') + '-all', program, protocol: 'tap', suite: 'full',
      env: {'TEST_ROOT': meson.current_source_dir(), 'TEST_ALL': '1', 'CK_DEFAULT_TIMEOUT': '600'})
  endif
endforeach
foreach name, suites : scripts
  test(name.replace('/', '-'), find_program(name), args: spacelike, protocol: 'tap', suite: suites.split())
endforeach
