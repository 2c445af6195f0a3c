check_dep = dependency('check')
if not has_extensions # see core_alone.h; the cases that are left out leave their helpers unused
  check_dep = declare_dependency(dependencies: check_dep, compile_args: ['-DCORE_ALONE', '-Wno-unused', '-Wno-unused-parameter'])
endif
gsl = dependency('gsl')
# There are many test programs: these linkers take half the time, or less.
quick_link = cc.get_supported_link_arguments(cc.get_id() == 'clang' ? '-fuse-ld=lld' : '-fuse-ld=gold')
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

# These take too long for tests/run. .ci/run has them, and tests/run --full has them in its other builds too.
slow = ['command/start/new_model', 'ext/histories/recorded_objects',
  'check/three_runs', 'command/base/pairs', 'command/base/plugin', 'command/base/unfinished',
  'ext/bench/figures', 'ext/services/hunts', 'command/interrupted', 'ext/exports/operators', 'ext/exports/traces',
  'command/run/verdicts', 'command/sweep/choosing', 'ext/rare/rare', 'command/sweep/searching', 'command/sweep/requirements', 'command/sweep/ledger', 'command/test/green', 'models/at_rest',
  'models/deployed_designs', 'models/machine_settings', 'models/parameters', 'models/products', 'models/product_verdicts', 'models/products_over_regions', 'ext/services/schedules',
  'models/first_scenarios',
  'models/test_pbs', 'runs/test_futures', 'runs/test_lean', 'ext/workbench/test_edit', 'ext/workbench/test_walk', 'scenario/schema',
  'search/hunt/test_swarm', 'ext/reproductions/test_theory', 'viz/pictures/test_pictures', 'viz/window/test_race', 'viz/window/test_player',
  'viz/window/test_staging']

# One executable per file; it prints TAP (tests/support/check_main.h). A suite names the smallest size that runs a test: 'quick'
# for tests/run, 'strict' for .ci/run, 'full' for tests/run --full.
units = {
  'base/test_arena': [base],
  'base/test_base64': [base],
  'base/test_draw': [base, fit],
  'base/test_fifo': [base],
  'base/test_maths': [base],
  'base/test_dist': [base, fit],
  'base/test_sort': [base],
  'base/test_units': [base],
  'base/test_ziggurat': [base, fit],
  'base/test_text': [base],
  'base/test_visible': [base],
  'inputs/test_graph': [inputs],
  'engine/test_queue': [engine],
  'engine/test_world': [engine],
  'engine/test_snapshot': [engine],
  'machine/test_node': [lab],
  'machine/test_operations': [machine],
  'machine/test_net': [lab],
  'machine/test_parts': [lab],
  'machine/test_digest': [lab],
  'machine/test_disk': [lab],
  'machine/test_durable_log': [lab],
  'machine/test_process': [lab],
  'machine/test_retry': [lab],
  'machine/test_table': [lab],
  'machine/test_faults': [lab],
  'machine/test_fault_kinds': [machine],
  'machine/test_fault_times': [lab],
  'machine/test_tcp': [lab],
  'caller/test_node_calls': [caller],
  'load/test_load': [lab, load],
  'load/test_keys': [load, fit],
  'load/test_arrivals': [load, fit],
  'load/test_clients': [rig, fit],
  'load/test_ycsb': [simulator, models],
  'check/test_checks': [histories, lab],
  'check/consistency/test_consistency': [histories],
  'check/message/test_delivery': [ended],
  'check/test_replicated': [ended],
  'check/invariant/test_invariant': [checks],
  'check/linear/test_linear': [histories],
  'check/linear/test_linear_random': [histories],
  'check/progress/test_progress': [histories],
  'check/consistency/test_session': [histories],
  'check/test_stored_ends': [stored],
  'check/test_stored_probes': [stored],
  'check/test_stored_registers': [stored],
  'check/message/test_stuck_messages': [ended],
  'check/data/test_timelines': [ended],
  'check/test_two_systems': [ended],
  'check/invariant/test_steps': [checks],
  'check/consistency/test_strongest_level': [histories],
  'check/consistency/test_pacelc': [checks],
  'measure/test_windows': [made],
  'measure/test_budget': [made],
  'measure/test_quantile': [made],
  'measure/test_tally': [measure],
  'measure/test_operations': [made],
  'measure/test_random_histories': [made],
  'measure/test_probes': [measure],
  'measure/test_final': [measure],
  'measure/test_random_budget': [made],
  'measure/test_random_remains': [made],
  'measure/test_staleness': [made],
  'measure/test_lost': [made],
  'measure/test_election': [made],
  'measure/test_measures': [measure],
  'measure/test_every_metric': [made],
  'measure/test_questions': [made],
  'models/test_quorum': [quorum_lab],
  'models/test_quorum_large': [quorum_lab],
  'models/test_quorum_members': [quorum_lab],
  'models/test_quorum_regions': [simulator, models],
  'models/test_quorum_repair': [quorum_lab],
  'models/test_quorum_ring': [quorum_lab],
  'models/test_quorum_versions': [quorum_lab],
  'models/test_pbs': [wars, simulator, models],
  'measure/test_partition_sides': [lab, measure],
  'measure/test_convergence': [measure],
  'models/test_ballot': [lab, models],
  'models/test_leader': [leader_lab],
  'models/test_leader_shipping': [leader_lab],
  'models/test_leader_succession': [leader_lab],
  'models/test_memory': [memory_lab],
  'models/test_memory_copies': [memory_lab],
  'models/test_memory_locks': [memory_lab],
  'models/test_accused': [whole_run],
  'models/test_feed': [whole_run],
  'models/test_paxos': [stepped],
  'models/test_paxos_single': [stepped],
  'models/test_queue': [queue_lab],
  'models/test_queue_mirrors': [queue_lab, whole_run],
  'models/test_pubsub': [queue_lab],
  'models/test_raft': [stepped],
  'models/test_raft_expiry': [stepped],
  'models/test_raft_operators': [stepped],
  'models/test_raft_random_faults': [stepped],
  'models/test_raft_changes': [stepped],
  'runs/test_crash': [lab, simulator],
  'runs/test_run': [toy],
  'runs/test_model_story': [toy],
  'runs/test_probes': [toy],
  'runs/test_snapshot': [toy],
  'runs/test_judge': [toy],
  'runs/test_lean': [toy],
  'runs/test_states': [toy],
  'runs/test_feed': [toy],
  'runs/test_futures': [toy],
  'runs/test_given': [toy],
  'runs/test_messages': [toy],
  'runs/test_evidence': [toy],
  'runs/test_queueing': [toy],
  'runs/test_retry_storm': [toy],
  'format/test_output': [simulator],
  'trace/test_critical_paths': [toy],
  'host/test_workers': [simulator],
  'statistics/test_statistics': [statistics],
  'study/sweep/test_grid': [simulator],
  'study/sweep/test_sweep': [simulator],
  'study/baseline/test_baseline_judge': [simulator],
  'study/sweep/test_compare': [simulator],
  'runs/test_pacelc': [toy],
  'models/test_without': [whole_run],
  'search/hunt/test_swarm': [drawn],
  'search/hunt/test_values': [simulator, models],
  'search/hunt/test_starts': [simulator, models],
  'search/hunt/test_profiles': [simulator, models],
  'search/hunt/test_goals': [toy],
  'search/cure/test_cure_runs': [simulator, models],
  'search/shrink/test_shrink': [simulator],
  'search/shrink/test_shrink_steps': [brittle],
  'search/trial/test_pin_faults': [brittle],
  'search/gameday/test_gameday': [brittle],
  'search/why/test_turning_point': [brittle],
  'search/hunt/test_hunt': [brittle],
  'runs/test_claimed': [simulator],
  'account/test_table': [simulator, accounts],
  'search/trial/test_decisions': [simulator],
  'search/trial/test_fingerprint': [simulator],
  'search/trial/test_trial': [brittle],
  'measure/test_messages': [measure],
  'measure/test_metric': [viz],
  'format/test_json': [scenarios],
  'format/test_json_rewrite': [scenarios],
  'format/test_json_write': [formats],
  'scenario/test_scenario': [fake_model],
  'scenario/test_workload_kinds': [scenarios],
  'scenario/test_compose': [fake_model],
  'scenario/test_controls': [fake_model],
  'scenario/test_like_controls': [whole_run],
  'scenario/test_slider': [scenarios],
  'scenario/test_data_files': [fake_model],
  'scenario/test_bad_scenario': [fake_model],
  'runs/words/test_words': [simulator, models],
  'viz/canvas/test_axis': [viz],
  'viz/canvas/test_canvas': [made_facts],
  'viz/run/test_message_causes': [viz, models],
  'viz/run/test_playback': [viz, models],
  'viz/run/test_script_slice': [viz, models],
  'viz/run/test_stage': [viz, models],
  'viz/charts/test_architecture': [made_facts, models],
  'viz/charts/test_honest': [made_facts],
  'viz/charts/test_plots': [made_facts, models],
  'viz/charts/test_walls': [viz],
  'viz/many/test_many': [made_facts],
  'viz/pictures/test_pictures': [made_facts],
  'viz/window/test_panel': [window_user],
  'viz/window/test_race': [window_user],
  'viz/window/test_player': [made_facts, models],
  'viz/window/test_staging': [made_facts, models],
  'viz/window/test_story': [made_facts, models],
  'viz/window/test_violations': [made_facts, models],
  'viz/window/test_words': [made_facts, models],
}

test('check-test_exhausted',
  executable('check_test_exhausted', 'check/test_exhausted.c', dependencies: [histories, stored, check_dep],
    link_args: quick_link + ['-Wl,--wrap=malloc', '-Wl,--wrap=calloc', '-Wl,--wrap=realloc']),
  protocol: 'tap', suite: 'quick', env: {'TEST_ROOT': meson.current_source_dir()})
test('check-test_little',
  executable('check_test_little', 'check/test_little.c', dependencies: [ended, check_dep],
    link_args: quick_link + ['-Wl,--wrap=cluster_queue_balance']),
  protocol: 'tap', suite: 'quick')

test('models-transcripts', find_program('models/transcripts/play'), args: spacelike, protocol: 'tap', suite: 'quick')

# Parameters and dependencies that users may set.
test_inputs = executable('models_test_inputs', 'models/test_inputs.c', dependencies: [simulator, models])
scenarios_folder = meson.project_source_root() / 'scenarios'
test('models-test_inputs', test_inputs, args: scenarios_folder, protocol: 'tap', suite: 'quick',
  env: {'INPUTS_ONE_OF': '40'})
test('models-test_inputs-all', test_inputs, args: scenarios_folder, protocol: 'tap', suite: 'full')

drawn_runs = executable('search_drawn_runs', 'search/hunt/drawn_runs.c', dependencies: [simulator, models])
test('search-hunt-drawn_results', find_program('search/hunt/drawn_results'), args: drawn_runs, protocol: 'tap', suite: 'quick')
endings = find_program('search/hunt/endings')
test('search-hunt-endings', endings, args: [spacelike, drawn_runs], protocol: 'tap', suite: 'slow')
test('search-hunt-endings-read', endings, args: [spacelike, drawn_runs, '100'], protocol: 'tap', suite: 'full')
test('building-core_alone', find_program('building/core_alone'), args: [spacelike, drawn_runs, meson.project_build_root() / 'core'], protocol: 'tap',
  suite: 'strict')

# The claims of models, with more seeds in each size. The longest hunts come in parts, so that little is lost if they are
# interrupted.
test_claims = executable('search_test_claims', 'search/hunt/test_claims.c', dependencies: [simulator, models, check_dep])
test('search-hunt-test_claims', test_claims, protocol: 'tap', suite: 'quick', priority: 10)
test('search-hunt-test_claims-100', test_claims, protocol: 'tap', suite: 'strict', priority: 10,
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
test('search-hunt-default_hunts', default_hunts, args: [spacelike, 'raft', '1-5000'], protocol: 'tap', suite: 'strict', priority: 10)
foreach model, last : {'raft': 120000, 'paxos': 120000, 'quorum': 120000, 'feed': 60000}
  foreach before : range(0, last, 10000)
    part_seeds = '@0@-@1@'.format(before + 1, before + 10000)
    test('search-hunt-default_hunts-@0@-@1@'.format(model, part_seeds), default_hunts, args: [spacelike, model, part_seeds],
      protocol: 'tap', suite: 'full')
  endforeach
endforeach
test('search-hunt-walks', find_program('search/hunt/walks'), args: spacelike, protocol: 'tap', suite: 'quick')
test('search-hunt-broken_rules', find_program('search/hunt/broken_rules'), args: spacelike, protocol: 'tap', suite: 'quick')
test('search-hunt-broken_rules-all', find_program('search/hunt/broken_rules'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')

# The search for designs. The full suite compares it with running every candidate.
test_design_search = executable('study_choice_test_search', 'study/choice/test_search.c', dependencies: [simulator, models, check_dep])
test('study-choice-test_search', test_design_search, protocol: 'tap', suite: 'quick')
test('study-choice-test_search-all', test_design_search, protocol: 'tap', suite: 'full', env: {'TEST_ALL': '1', 'CK_DEFAULT_TIMEOUT': '1200'})
test_layout = executable('viz_window_test_layout', 'viz/window/test_layout.c', dependencies: [made_facts, models, check_dep])
test_drawn = executable('viz_window_test_drawn', 'viz/window/test_drawn.c', dependencies: [window_user, check_dep], link_args: quick_link)
test('viz-window-test_drawn', test_drawn, protocol: 'tap', suite: 'strict')
test('viz-window-test_drawn-all', test_drawn, protocol: 'tap', suite: 'full', env: {'TEST_ALL': '1'})
test('viz-window-test_layout', test_layout, protocol: 'tap', suite: 'strict')
test('viz-window-test_layout-all', test_layout, protocol: 'tap', suite: 'full', env: {'SPACELIKE_ALL_LAYOUTS': '1'})

test('viz-choice-test_feeds', executable('viz_choice_test_feeds', 'viz/choice/test_feeds.c', dependencies: [made_facts, models, check_dep]),
  protocol: 'tap', suite: 'quick')
test('viz-choice-test_gallery', executable('viz_choice_test_gallery', 'viz/choice/test_gallery.c', dependencies: [made_facts, models, check_dep]),
  protocol: 'tap', suite: 'quick')


# Computes the reference figures of results/pbs again.
test_pbs_table = executable('models_test_pbs_table', 'models/test_pbs_table.c', dependencies: [wars, scenarios, check_dep])
test('models-test_pbs_table', test_pbs_table, protocol: 'tap', suite: 'full',
  env: {'TEST_ROOT': meson.current_source_dir()})

# Pictures and reports of real runs. The quick ones each show something different: a partition, a violation, regions, a
# queue.
test_scenarios = executable('viz_pictures_test_scenarios', 'viz/pictures/test_scenarios.c', dependencies: [made_facts, models])
pictured = files('../scenarios/raft/leader-partition.json', '../scenarios/raft/vote-not-durable.json',
  '../scenarios/raft/five-regions.json', '../scenarios/raft/rolling-restart.json', '../scenarios/station/md1.json')
test('viz-scenarios', test_scenarios, args: pictured, protocol: 'tap', suite: 'slow')
# Scenarios in folders that are added later are included.
foreach part : range(1, 5)
  test('viz-scenarios-all-part@0@'.format(part), test_scenarios, protocol: 'tap', suite: 'full',
    args: ['--part', '@0@/4'.format(part), '--all-pages', scenarios_folder / 'raft', scenarios_folder])
endforeach

# Labels and headlines, against the operations of generated scenarios.
audit_shown = executable('runs_audit_shown', 'runs/audit/shown.c', dependencies: [viz, models], link_args: quick_link)
foreach part : [0, 1]
  test('account-laws-part@0@'.format(part), find_program('account/laws'), args: [spacelike, part == 0 ? '1-60' : '61-120'], protocol: 'tap', suite: 'slow')
endforeach
test('models-questions', find_program('models/questions'), args: spacelike, protocol: 'tap', suite: 'strict')
test('models-machine', find_program('models/machine'), args: spacelike, protocol: 'tap', suite: 'quick')
test('models-load_laws', find_program('models/load_laws'), args: [spacelike, '1-81'], protocol: 'tap', suite: 'strict')
test('models-load_laws-mistakes', find_program('models/load_laws'), args: [spacelike, 'mistakes'], protocol: 'tap', suite: 'strict')
test('models-load_laws-all', find_program('models/load_laws'), args: [spacelike, 'turn-1000'], protocol: 'tap', suite: 'full')
test('models-byte_laws', find_program('models/byte_laws'), args: [spacelike, '1-88'], protocol: 'tap', suite: 'slow')
test('models-byte_laws-mistakes', find_program('models/byte_laws'), args: [spacelike, 'mistakes'], protocol: 'tap', suite: 'slow')
test('models-byte_laws-all', find_program('models/byte_laws'), args: [spacelike, 'turn-1000'], protocol: 'tap', suite: 'full')
test('account-laws-all', find_program('account/laws'), args: [spacelike, 'turn-2000'], protocol: 'tap', suite: 'full')
test('account-survival', find_program('account/survival'), args: [spacelike, '1-12'], protocol: 'tap', suite: 'slow')
test('account-survival-brokers', find_program('account/survival'), args: [spacelike, '1001-1003'], protocol: 'tap', suite: 'slow')
test('account-survival-brokers-all', find_program('account/survival'), args: [spacelike, '1004-1060'], protocol: 'tap', suite: 'full')
test('account-figures', find_program('account/figures'), args: [spacelike, '1-10'], protocol: 'tap', suite: 'slow')
test('account-figures-all', find_program('account/figures'), args: [spacelike, 'turn-3000'], protocol: 'tap', suite: 'full')
test('account-verdicts', find_program('account/verdicts'), args: spacelike, protocol: 'tap', suite: 'slow')
test('runs-evidence', find_program('runs/evidence'), args: spacelike, protocol: 'tap', suite: 'slow')
test('account-survival-all', find_program('account/survival'), args: [spacelike, 'turn-500'], protocol: 'tap', suite: 'full')
test('account-answer_first', find_program('account/answer_first'), args: spacelike, protocol: 'tap', suite: 'slow')
test('account-cases', find_program('account/cases'), args: spacelike, protocol: 'tap', suite: 'quick')
test('account-reasons', find_program('account/reasons'), args: [spacelike, '1-12'], protocol: 'tap', suite: 'slow')
test('account-summary_cases', find_program('account/summary_cases'), args: spacelike, protocol: 'tap', suite: 'slow')
test('account-simulated', find_program('account/simulated'), args: spacelike, protocol: 'tap', suite: 'quick')
test('scenario-defaults-cases', find_program('scenario/defaults/cases'), args: spacelike, protocol: 'tap', suite: 'quick')
test('scenario-defaults-laws', find_program('scenario/defaults/laws'), args: [spacelike, '1-10'], protocol: 'tap', suite: 'slow')
test('scenario-defaults-laws-all', find_program('scenario/defaults/laws'), args: [spacelike, '1-200'], protocol: 'tap', suite: 'full')
test('runs-misleading', find_program('runs/misleading'), args: spacelike, protocol: 'tap', suite: 'quick')
test('runs-cut_off', find_program('runs/cut_off'), args: spacelike, protocol: 'tap', suite: 'quick')
test('runs-green', find_program('runs/green'), args: [spacelike, '1-20'], protocol: 'tap', suite: 'slow')
test('runs-green-all', find_program('runs/green'), args: [spacelike, '1-200'], protocol: 'tap', suite: 'full')
foreach name : ['one_verdict', 'what_must_not_matter']
  test('runs-' + name, find_program('runs/unusual' / name), args: [spacelike, '30'], protocol: 'tap', suite: 'slow')
  test('runs-' + name + '-all', find_program('runs/unusual' / name), args: [spacelike, '500'], protocol: 'tap', suite: 'full')
endforeach
test('runs-audit', find_program('runs/audit/audit'), args: [spacelike, audit_shown, '1-20'], protocol: 'tap', suite: 'slow')
# Here a side is only asked for keys of which it has no copy.
test('runs-audit-no_copy', find_program('runs/audit/audit'), args: [spacelike, audit_shown, '1401-1401'], protocol: 'tap', suite: 'quick')
test('runs-audit-all', find_program('runs/audit/audit'), args: [spacelike, audit_shown, 'turn-500'], protocol: 'tap', suite: 'full')

# The table of compare, against the operations of generated files with designs.
test('runs-audit-table', find_program('runs/audit/table'), args: [spacelike, '1-4'], protocol: 'tap', suite: 'slow')
# In this file, a partition holds up the requests of a closed load.
test('runs-audit-table-held', find_program('runs/audit/table'), args: [spacelike, '71-71'], protocol: 'tap', suite: 'full')
test('runs-audit-table-all', find_program('runs/audit/table'), args: [spacelike, 'turn-120'], protocol: 'tap', suite: 'full')

# The event queue compared with its reference.
test_queue_reference = executable('runs_test_queue_reference', 'runs/test_queue_reference.c',
  dependencies: [simulator, models])
test('runs-test_queue_reference', test_queue_reference, args: [files('data/runs/hashes.txt'), scenarios_folder], protocol: 'tap',
  suite: 'full')

# Scripts that print TAP.
foreach name : ['source/tidy', 'source/prose', 'docs/links', 'docs/fields', 'source/fault_names', 'source/one_definition', 'source/draw_order', 'source/include_direction', 'building/joining', 'building/launcher', 'runner/counting', 'mutate/selftest']
  test(name.replace('/', '-'), find_program(name), protocol: 'tap', suite: 'quick')
endforeach

test('source-formatting', find_program('source/formatting'), protocol: 'tap', suite: 'strict')
test('runner-sizes', find_program('runner/sizes'), protocol: 'tap', suite: 'full')

# Scripts that run the program.
scripts = [
  'docs/readme',
  'docs/reference',
  'check/three_runs',
  'command/about/completion',
  'command/about/explaining',
  'command/test/ci_text',
  'command/test/green',
  'command/test/pipelines',
  'command/run/links',
  'command/run/aliases',
  'command/run/branches',
  'command/run/transcript',
  'command/cli',
  'fuzz/fuzz_commands',
  'fuzz/fuzz_designs',
  'fuzz/fuzz_programs',
  'fuzz/fuzz_scripts',
  'command/steps/scripts',
  'command/steps/operations',
  'command/steps/options',
  'command/steps/wording',
  'command/run/load_limit',
  'command/sweep/shared_database',
  'models/at_rest',
  'models/costs',
  'models/counters',
  'models/facts',
  'models/parameters',
  'models/machine_settings',
  'models/product_data',
  'models/fan_out',
  'models/feeds',
  'models/feed_trade_off',
  'measure/pages',
  'models/products',
  'models/products_over_regions',
  'models/product_verdicts',
  'models/first_scenarios',
  'models/recoveries',
  'models/restarts',
  'models/replacements',
  'scenario/common_names',
  'scenario/regions',
  'scenario/levels',
  'scenario/like',
  'scenario/obeyed_settings',
  'scenario/own_words',
  'scenario/product_settings',
  'scenario/first_try',
  'models/corrected_products',
  'models/etcd_members',
  'models/operations',
  'scenario/defaults/sets',
  'scenario/language',
  'study/results_number',
  'command/surroundings',
  'command/interrupted',
  'command/interrupted_later',
  'command/base/valid_text',
  'command/large_seeds',
  'command/leaks',
  'command/hunt/hunting',
  'command/sweep/auto_seeds',
  'command/sweep/choosing',
  'command/sweep/ledger',
  'command/sweep/requirements',
  'command/sweep/searching',
  'models/paxos_duel',
  'models/preferred_leader',
  'models/deployed_designs',
  'command/hunt/gameday',
  'command/hunt/atlas',
  'check/lasting_faults',
  'check/live_voters',
  'models/full_ports',
  'check/fair_verdicts',
  'command/hunt/goals',
  'command/hunt/why',
  'command/run/verdicts',
  'command/run/luck',
  'command/run/printed_commands',
  'command/base/files',
  'command/base/outputs',
  'command/base/own_files',
  'command/base/saved_again',
  'command/base/pairs',
  'command/base/agreement',
  'command/base/unfinished',
  'docs/commands',
  'command/base/plugin',
  'scenario/schema',
  'study/released',
  'study/stored',
  'study/baseline/baseline',
  'search/hunt/found_bugs',
  'search/hunt/triggers',
  'search/hunt/promises',
  'search/hunt/false_alarms',
  'search/hunt/rare_states',
  'runs/stored_runs',
  'runs/violations',
  'runs/own_times',
  'runs/findings',
  'command/start/new_model',
  'command/start/origin',
  'command/steps/laws',
  'command/steps/plugins',
  'runs/first_screen',
  'command/test/never_less',
  'command/test/one_command',
  'command/test/whole_job',
  'study/sweep/sweeping',
  'study/sweep/tasks',
  'viz/report/pages',
]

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
test('measure-pages-200', find_program('measure/pages'), args: [spacelike, '200'], protocol: 'tap', suite: 'strict')
behaviours = executable('check_behaviours', dependencies: checks, link_args: quick_link,
  sources: ['check/invariant/behaviours.c', 'check/invariant/behaviours_paxos.c', 'check/invariant/behaviours_raft.c'])
test('check-behaviours', behaviours, args: '5000', protocol: 'tap', suite: 'quick')
test('check-behaviours-all', behaviours, args: '100000', protocol: 'tap', suite: 'full')
test('check-etcd_raft', find_program('check/invariant/etcd_raft'), args: spacelike, protocol: 'tap', suite: 'full')
classic_mistakes = find_program('check/invariant/classic_mistakes')
test('check-classic_mistakes', classic_mistakes, args: [spacelike, 'plug-in'], protocol: 'tap', suite: 'quick')
foreach kind : ['plug-in', 'program']
  test('check-classic_mistakes-@0@-all'.format(kind), classic_mistakes, args: [spacelike, kind, '--all'], protocol: 'tap', suite: 'full')
endforeach
test('command-hunt-atlas-all', find_program('command/hunt/atlas'), args: [spacelike, '--all'], protocol: 'tap', suite: 'strict')
test('command-test-ci_job', find_program('command/test/ci_job'), args: spacelike, protocol: 'tap', suite: 'strict')
foreach model : ['raft', 'paxos', 'quorum', 'feed']
  test('models-job-' + model, find_program('models/job'), args: [spacelike, model], protocol: 'tap', suite: 'strict')
endforeach

test('command-base-users_text', find_program('command/base/users_text'), args: [spacelike], protocol: 'tap', suite: 'slow')
test('command-base-pairs-all', find_program('command/base/pairs'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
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
  'docs/how-to/learn.md'], protocol: 'tap', suite: 'quick')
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
test('viz-window', find_program('viz/window/real'), args: [spacelike, play_clicks, '--few'], protocol: 'tap', suite: 'slow')
test('viz-window-race', find_program('viz/window/race'), args: [spacelike, play_clicks], protocol: 'tap', suite: 'slow')
test('viz-window-feeds', find_program('viz/window/feeds'), args: [spacelike, play_clicks], protocol: 'tap', suite: 'slow')
test('viz-window-all', find_program('viz/window/real'), args: [spacelike, play_clicks], protocol: 'tap', suite: 'full')

# The pages in Debian's Chromium; playwright-core comes from npm's registry into the build folder.
test('viz-browser', find_program('viz/report/browser'), args: [spacelike, meson.current_build_dir()], protocol: 'tap', suite: 'full')

# Sweeps over many machines, with GNU parallel and Slurm, if they are installed.
foreach name : ['study/sweep/parallel', 'slurm/run']
  test(name.replace('/', '-'), find_program(name), args: spacelike, protocol: 'tap', suite: 'full', priority: -10, is_parallel: false)
endforeach

# How often a comparison with a baseline is wrong. You can pass other scenarios by hand; each takes a minute or two.
baseline_rates = executable('study_baseline_rates', 'study/baseline/baseline_rates.c', dependencies: [simulator, models])
test('study-baseline_rates', baseline_rates, protocol: 'tap', suite: 'full',
  args: files('../scenarios/balancer/fork-join.json', '../scenarios/quorum/slow-replica.json',
    '../scenarios/raft/disruptive-server.json'))

test('study-stored_baseline', find_program('study/baseline/stored_baseline'), args: [spacelike, '--in-turn'], protocol: 'tap', suite: 'full',
  priority: 10)
test('scenarios', find_program('runs/own_seeds'), args: [spacelike, 'short'], protocol: 'tap',
  suite: 'quick', priority: 15)
test('scenarios-long', find_program('runs/own_seeds'), args: [spacelike, 'long'], protocol: 'tap', suite: 'slow', priority: 15)
test('study-released_commands', find_program('study/released_commands'), args: spacelike, protocol: 'tap', suite: 'slow')
test('runs-stated_numbers', find_program('runs/stated_numbers'), protocol: 'tap', suite: 'quick')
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
fuzz_scenario = executable('fuzz_scenario', ['fuzz/fuzz_scenario.c', 'fuzz/mutate.c'], dependencies: fake_model)
seeds = files('data/scenario/everything.json', 'data/scenario/over.json', 'data/scenario/base.json', 'data/scenario/guesses.json')
test('fuzz-scenario', fuzz_scenario, args: seeds, protocol: 'tap', suite: 'quick')
test('fuzz-scenario-long', fuzz_scenario, args: seeds, protocol: 'tap', suite: 'full',
  env: {'FUZZ_ROUNDS': '100000'})
fuzz_text = executable('fuzz_text', ['fuzz/fuzz_text.c', 'fuzz/mutate.c'], dependencies: formats)
test('fuzz-text', fuzz_text, protocol: 'tap', suite: 'quick')
test('fuzz-text-long', fuzz_text, protocol: 'tap', suite: 'full', env: {'FUZZ_ROUNDS': '1000000'})
fuzz_round_trips = executable('fuzz_round_trips', ['fuzz/fuzz_round_trips.c', 'fuzz/mutate.c'], dependencies: fake_model)
test('fuzz-round_trips', fuzz_round_trips, protocol: 'tap', suite: 'quick')
test('fuzz-round_trips-long', fuzz_round_trips, protocol: 'tap', suite: 'full', env: {'FUZZ_ROUNDS': '100000'})
if has_extensions # it also reads reproductions
  fuzz_stored = executable('fuzz_stored', ['fuzz/fuzz_stored.c', 'fuzz/mutate.c'], dependencies: [viz, simulator, models, gsl])
  samples = [meson.current_source_dir() / 'data/released', meson.current_source_dir() / 'data/newest', meson.current_source_dir() / 'data/inputs']
  test('fuzz-stored', fuzz_stored, args: samples, protocol: 'tap', suite: 'quick')
  test('fuzz-stored-long', fuzz_stored, args: samples, protocol: 'tap', suite: 'full', env: {'FUZZ_ROUNDS': '20000'})
endif
test('fuzz-fuzz_scripts-long', find_program('fuzz/fuzz_scripts'), args: [spacelike, '3000'], protocol: 'tap', suite: 'full')
test('fuzz-fuzz_programs-long', find_program('fuzz/fuzz_programs'), args: [spacelike, '3000'], protocol: 'tap', suite: 'full')

if has_extensions
  subdir('ext')
endif
foreach name, dependencies : units
  program = executable(name.underscorify(), name + '.c', dependencies: dependencies + [check_dep, gsl],
    link_args: quick_link, override_options: quick_compile)
  test(name.replace('/', '-'), program, protocol: 'tap', suite: name in slow ? 'slow' : 'quick',
    env: {'TEST_ROOT': meson.current_source_dir()})
  if name in ['ext/workbench/test_edit', 'ext/workbench/test_walk']
    test(name.replace('/', '-') + '-all', program, protocol: 'tap', suite: 'full',
      env: {'TEST_ROOT': meson.current_source_dir(), 'TEST_ALL': '1', 'CK_DEFAULT_TIMEOUT': '600'})
  endif
endforeach
foreach name : scripts
  test(name.replace('/', '-'), find_program(name), args: spacelike, protocol: 'tap', suite: name in slow ? 'slow' : 'quick')
endforeach
