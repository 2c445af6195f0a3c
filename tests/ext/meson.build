# The tests of the extensions. The lists `units` and `scripts` name their files from the folder above.

# Random histories as files, and a strict malloc and qsort. With less optimisation they compile faster.
recorded_drawn_lib = static_library('recorded_drawn', ['histories/recorded_drawn.c', 'histories/recorded_drawn_files.c',
  'histories/recorded_drawn_models.c', 'histories/recorded_strict.c'], include_directories: root_includes, override_options: quick_compile)
recorded_drawn = declare_dependency(link_whole: recorded_drawn_lib, dependencies: checks,
  link_args: '-Wl,--wrap=malloc,--wrap=calloc,--wrap=realloc,--wrap=free,--wrap=qsort')
drawing_lib = static_library('drawing', 'workbench/drawing.c', include_directories: root_includes,
  dependencies: [check_dep, cjson])
drawing = declare_dependency(link_with: drawing_lib, dependencies: [simulator, models])
log_lab_lib = static_library('log_lab', 'models/log_lab.c', include_directories: root_includes,
  dependencies: [stepped, check_dep])
log_lab = declare_dependency(link_with: log_lab_lib, dependencies: stepped)

tx_lab_lib = static_library('tx_lab', 'models/transactions/lab.c', include_directories: root_includes,
  dependencies: [stepped, check_dep])
tx_lab = declare_dependency(link_with: tx_lab_lib, dependencies: stepped)

# Real programs in simulated time.
if has_processes
  # These programs play the role of users' programs. They have no sanitizer, because it would add threads and system
  # calls of its own.
  programs = executable('process_programs', 'programs/programs.c', dependencies: dependency('threads'),
    override_options: ['b_sanitize=none'])
  test('ext-programs-test_process',
    executable('process_test_process', 'programs/test_process.c', dependencies: [processes, check_dep], link_args: quick_link),
    protocol: 'tap', suite: ['quick', 'sanitizers'], env: {'TEST_PROGRAMS': programs.full_path()}, depends: programs)
endif

# Random records, compared with the formats' own C libraries, if they are installed.
made_records_lib = static_library('made_records',
  ['models/rpc/made.c', 'models/rpc/readers/avro.c', 'models/rpc/readers/json.c', 'models/rpc/readers/messagepack.c',
   'models/rpc/readers/protobuf.c', 'models/rpc/readers/read.c', 'models/rpc/readers/source.c',
   'models/rpc/readers/thrift.c'],
  include_directories: root_includes, dependencies: base)
made_records = declare_dependency(link_with: made_records_lib, dependencies: [models, base])
test('ext-models-rpc-test_schemas',
  executable('models_rpc_test_schemas', 'models/rpc/test_schemas.c', dependencies: [made_records, formats, check_dep],
    c_args: '-DSTORED_TABLE="@0@"'.format(meson.project_source_root() / 'sim/ext/models/command/schemas.inc'), link_args: quick_link),
  protocol: 'tap', suite: ['quick', 'sanitizers'])
test('ext-models-rpc-test_reading',
  executable('models_rpc_test_reading', 'models/rpc/test_reading.c', dependencies: [made_records, check_dep], link_args: quick_link),
  protocol: 'tap', suite: 'quick')
foreach name, package : {
  'cjson': 'libcjson', 'msgpack': 'msgpack', 'thrift': 'thrift_c_glib', 'protobuf': 'libprotobuf-c', 'avro': 'avro-c',
}
  library = dependency(package, required: false)
  foreach format : name == 'thrift' ? ['thrift_binary', 'thrift_compact'] : [name]
    title = 'ext-models-rpc-test_libraries-' + format
    if library.found()
      test(title,
        executable('models_rpc_test_libraries_' + format,
          ['models/rpc/test_libraries.c', 'models/rpc/libraries' / name + '.c'],
          c_args: '-DLIBRARY=library_' + format, dependencies: [made_records, library, check_dep], link_args: quick_link),
        protocol: 'tap', suite: ['quick', 'sanitizers'])
    else
      test(title, find_program('printf'), args: '1..1\nok 1 - @0@ # SKIP the build lacks @1@\n'.format(format, package),
        protocol: 'tap', suite: 'quick')
    endif
  endforeach
endforeach

# How the formats' readers handle other schemas, and whether the sizes in results/formats are still right.
foreach name : ['measured', 'real_readers']
  test('ext-models-rpc-' + name, find_program('models/rpc' / name), args: spacelike, protocol: 'tap', suite: 'full')
endforeach

test('ext-models-transactions-test_values',
  executable('models_transactions_test_values', 'models/transactions/test_values.c', dependencies: [tx_lab, check_dep],
    link_args: quick_link + ['-Wl,--wrap=memmove']),
  protocol: 'tap', suite: ['quick', 'sanitizers'])

# Exploration of all event orders: its shortcuts must not miss any state. The full suite also has larger limits.
test_explore = executable('search_test_explore', 'explore/test_explore.c', dependencies: [simulator, models, check_dep], link_args: quick_link)
test('ext-explore-test_explore', test_explore, protocol: 'tap', suite: ['slow', 'sanitizers'])
test('ext-explore-test_explore-wide', test_explore, protocol: 'tap', suite: 'full', env: {'TEST_ALL': '1'})
test('ext-programs-real_etcd', find_program('programs/real_etcd'), args: spacelike, protocol: 'tap', suite: 'full')

# Programs that run as nodes.
test('ext-programs-program_mistakes', find_program('programs/program_mistakes'), args: spacelike, protocol: 'tap', suite: 'quick')
test('ext-programs-program_limits', find_program('programs/program_limits'), args: spacelike, protocol: 'tap', suite: 'quick')
test('ext-programs-program_probes', find_program('programs/program_probes'), args: spacelike, protocol: 'tap', suite: 'quick')
test('ext-programs-program_verdicts', find_program('programs/program_verdicts'), args: spacelike, protocol: 'tap', suite: 'quick')
foreach name : ['network', 'sockets', 'disk']
  test('ext-programs-server_' + name, find_program('programs/server_' + name), args: spacelike, protocol: 'tap', suite: 'quick')
endforeach
foreach name : ['application', 'calls', 'linux', 'tcp']
  test('ext-programs-server_' + name, find_program('programs/server_' + name), args: spacelike, protocol: 'tap', suite: 'slow')
endforeach
foreach name : ['image_files', 'image_nodes', 'image_container']
  test('ext-programs-' + name, find_program('programs' / name), args: spacelike, protocol: 'tap',
    suite: [name == 'image_nodes' ? 'slow' : 'quick', 'libraries'])
endforeach
foreach part : [
  ['python-part', 'strict', 'python test_select test_epoll test_fcntl test_time test_mmap test_os test_posix'],
  ['python-sockets', 'full', 'python test_poll test_selectors test_socket test_httpservers test_ssl'],
  ['python-asyncio', 'full', 'python test_asyncio.test_streams test_asyncio.test_events test_asyncio.test_subprocess'],
  ['python-processes', 'full', 'python test_signal test_threading test_tempfile test_subprocess'],
  ['go', 'full', 'go os os/signal net'],
]
  test('ext-programs-server_suites-' + part[0], find_program('programs/server_suites'), args: [spacelike] + part[2].split(), protocol: 'tap',
    suite: part[1])
endforeach
test('ext-programs-server_commands', find_program('programs/server_commands'), args: spacelike, protocol: 'tap', suite: 'strict')
test('ext-programs-server_walk', find_program('programs/server_walk'), args: spacelike, protocol: 'tap', suite: 'strict')
test('ext-programs-server_walk-hunt', find_program('programs/server_walk'), args: [spacelike, 'hunt'], protocol: 'tap', suite: 'full')
foreach server : ['etcd', 'redis', 'postgres', 'nats', 'zookeeper']
  test('ext-programs-server_starters-' + server, find_program('programs/server_starters'), args: [spacelike, server], protocol: 'tap',
    suite: 'full')
endforeach
test('ext-programs-model_beside_server', find_program('programs/model_beside_server'), args: spacelike, protocol: 'tap', suite: 'slow')
foreach server : ['etcd', 'zookeeper']
  test('ext-programs-model_beside_server-' + server, find_program('programs/model_beside_server'), args: [spacelike, server],
    protocol: 'tap', suite: 'full')
endforeach
test('ext-product_operations', find_program('product_operations'), args: spacelike, protocol: 'tap', suite: 'slow')
test('ext-product_limits', find_program('product_limits'), args: spacelike, protocol: 'tap', suite: 'slow')
test('ext-programs-applications', find_program('programs/applications'), args: [spacelike, 'bullmq'], protocol: 'tap', suite: 'strict')
foreach name : ['servers', 'bullmq', 'celery']
  test('ext-programs-applications-' + name, find_program('programs/applications'), args: [spacelike, name, 'all'], protocol: 'tap',
    suite: 'full')
endforeach
test('ext-programs-real', find_program('programs/real/models_and_servers'), args: spacelike, protocol: 'tap', suite: 'strict')
test('ext-services-schedules-real', find_program('services/schedules'), args: [spacelike, '5001', '7000'], protocol: 'tap',
  suite: 'full')
foreach part, size : {'some': 'strict', 'all': 'full', 'etcd': 'full', 'zookeeper': 'full'}
  test('ext-programs-real-drawn-' + part, find_program('programs/real/drawn'), args: [spacelike, part], protocol: 'tap', suite: size)
endforeach
test('ext-programs-real-rows', find_program('programs/real/rows'), args: spacelike, protocol: 'tap', suite: 'quick')
test('ext-programs-real-servers', find_program('programs/real/models_and_servers'), protocol: 'tap', suite: 'full',
  args: [spacelike, 'etcd/latency', 'redis/restart', 'postgres/repeatable-read', 'nginx/hang', 'haproxy/kill'])
test('ext-programs-program_templates', find_program('programs/program_templates'), args: [spacelike, 'python'], protocol: 'tap', suite: 'quick')
test('ext-programs-program_templates-all', find_program('programs/program_templates'), args: [spacelike, 'python', 'javascript', 'go', 'rust', 'c', 'c++'],
  protocol: 'tap', suite: 'full')
test('ext-mcp-official_client', find_program('mcp/official_client'), args: [spacelike, meson.project_build_root() / 'tests'],
  protocol: 'tap', suite: 'strict')
test('ext-programs-program_walk', find_program('programs/program_walk'), args: spacelike, protocol: 'tap', suite: 'full')

# Scenarios that crash libraft, and a check for name clashes with the library.
test('ext-models-libraft_crashes', find_program('models/libraft_crashes'), args: [spacelike, meson.project_build_root()], protocol: 'tap',
  suite: ['quick', 'libraries'])

test('ext-learn-traces-way_back-templates', find_program('learn/traces/way_back'), args: [spacelike, '--templates'], protocol: 'tap',
  suite: 'full')
test('ext-learn-traces-way_back-rows', find_program('learn/traces/way_back'), args: [spacelike, '--in-turn'], protocol: 'tap', suite: 'full')
test('ext-services-known_designs', find_program('services/known_designs'), args: [spacelike, '1-5', '30'], protocol: 'tap', suite: 'quick')
test('ext-services-known_designs-all', find_program('services/known_designs'), args: [spacelike, '1-100', '200', '--in-turn'], protocol: 'tap',
  suite: 'full')
test('ext-learn-walk', find_program('learn/walk'), args: [spacelike], protocol: 'tap', suite: 'full')
test('ext-explore-explore_counts-all', find_program('explore/explore_counts'), args: [spacelike, '2000000'], protocol: 'tap',
  suite: 'full')
test('ext-teaching-course-all', find_program('teaching/course'), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
foreach name : ['capacity/capacity', 'rare/rare']
  test('ext-@0@-all'.format(name.replace('/', '-')), find_program(name), args: [spacelike, '--all'], protocol: 'tap', suite: 'full')
endforeach
# Every design that solves a challenge must be explained by the challenge's solutions.
test('scenarios-all-designs', spacelike, args: ['test', meson.project_source_root() / 'scenarios/practice', '--all-designs'],
  protocol: 'tap', suite: 'full')

# The same tests of random histories, with many more rounds.
foreach name : ['evidence', 'levels', 'objects', 'random', 'rules']
  test('ext-histories-recorded_' + name + '-long', find_program('histories/recorded_' + name), args: [spacelike, '5000'], protocol: 'tap',
    suite: 'full')
endforeach

# The module that runs in web pages.
foreach which : ['quick', 'full']
  test('ext-web-module-' + which, find_program('web/module'), args: [spacelike, meson.project_build_root(), which],
    protocol: 'tap', suite: which == 'quick' ? [which, 'libraries'] : which, priority: 5)
endforeach

# In several tests, because all parts together take nearly as long as a test may.
foreach name, parts : {'': ['question', 'workbench', 'designs', 'walk'], '-drawing': ['layout', 'checkout', 'regions', 'atlas', 'wander'],
                       '-race': ['race', 'feeds'], '-site': ['practice', 'program', 'report', 'site'], '-touch': ['touch', 'truth']}
  test('ext-web-page' + name, find_program('web/page'), args: [spacelike, meson.project_build_root(), parts],
    protocol: 'tap', suite: 'strict', priority: 10)
endforeach

foreach part : ['templates=0-5', 'templates=6-11', 'templates=12-99', 'wander=turn']
  test('ext-web-page-' + part.replace('=', '-'), find_program('web/page'),
    args: [spacelike, meson.project_build_root(), part], protocol: 'tap', suite: 'full', priority: 10)
endforeach

test('ext-web-page-all', find_program('web/page'), protocol: 'tap', suite: 'full', priority: 10,
  args: [spacelike, meson.project_build_root(), 'designs', 'walk', 'atlas', 'wander', 'race', 'feeds', 'site', '--all'])

test('ext-web-scripts', find_program('web/scripts'), args: meson.project_build_root(), protocol: 'tap',
  suite: 'strict')

test('ext-web-package', find_program('web/package'), args: [spacelike, meson.project_build_root()], protocol: 'tap', suite: 'full', priority: -10, is_parallel: false) # builds the module, too

# Reproduces results/: a few figures in the quick suite, and a few runs of all in the full suite. `results/regenerate
# --check` compares everything byte for byte.
foreach which : ['quick', 'full']
  test('ext-reproductions-' + which, find_program('reproductions/reproduce'), args: [spacelike, which], protocol: 'tap', suite: which)
endforeach

# Three real services collapse and are cured as predicted. They run on real timers, so nothing else runs meanwhile.
test('ext-programs-real_collapse', find_program('programs/real_collapse'), args: spacelike, protocol: 'tap', suite: 'full',
  priority: -10, is_parallel: false)

# Every scenario meets its expectations: with its own seed, and with twenty seeds in the full suite.
test('ext-scenarios', find_program('../runs/own_seeds'), args: [spacelike, 'extensions'], protocol: 'tap', suite: ['quick', 'shipped'], priority: 15)
test('ext-capacity-designs', find_program('capacity/designs'), args: spacelike, protocol: 'tap', suite: 'strict')
test('ext-capacity-feeds', find_program('capacity/feeds'), args: spacelike, protocol: 'tap', suite: 'strict')
test('ext-capacity-feeds-starter', find_program('capacity/feeds'), args: [spacelike, '--starter'], protocol: 'tap', suite: 'full')
test('ext-capacity', find_program('capacity/capacity'), args: spacelike, protocol: 'tap', suite: 'strict')
fuzz_service = executable('fuzz_service', ['fuzz/fuzz_service.c', '../fuzz/mutate.c'], dependencies: [simulator, models], link_args: quick_link)
every_step = files('../data/service/everything.json')
test('fuzz-service', fuzz_service, args: every_step, protocol: 'tap', suite: ['quick', 'sanitizers'], priority: 5)
test('fuzz-service-long', fuzz_service, args: every_step, protocol: 'tap', suite: 'full',
  env: {'FUZZ_ROUNDS': '100000'})
test('ext-learn-traces-test_spans_read',
  executable('learn_traces_test_spans_read', 'learn/traces/test_spans_read.c', dependencies: [simulator, models], link_args: quick_link),
  args: files('../data/learned/sdk-otlp.jsonl', '../data/learned/sdk-zipkin.json', '../data/learned/zipkin-shared.json'), protocol: 'tap', suite: ['quick', 'sanitizers'])
fuzz_measured = executable('fuzz_measured', ['fuzz/fuzz_measured.c', '../fuzz/mutate.c'], dependencies: [simulator, models], link_args: quick_link)
measurements = []
foreach name : ['learned/jaeger.json', 'learned/otlp.json', 'learned/own-lines.json', 'measured/k6.csv', 'measured/k6.json',
                'measured/latencies.hlog', 'measured/percentiles.hgrm', 'measured/prometheus-buckets.json',
                'measured/etcd-metrics.txt', 'measured/prometheus-quantiles.json', 'measured/table.csv', 'measured/wrk.txt', 'measured/hey.csv',
                'measured/hey.txt', 'measured/k6-failures.json', 'measured/k6-summary.json', 'measured/k6-handle-summary.json',
                'measured/prometheus-restart.json', 'measured/prometheus-rate.json', 'measured/wrk-failures.txt',
                'measured/fio-status.txt', 'measured/describe.csv', 'measured/describe.txt',
                'measured/fio.txt', 'measured/fio.json', 'measured/fio-reads-writes.txt', 'measured/percentiles.csv',
                'learned/sdk-otlp.jsonl', 'learned/sdk-zipkin.json', 'learned/zipkin-shared.json']
  measurements += files('../data' / name)
endforeach
test('fuzz-measured', fuzz_measured, args: measurements, protocol: 'tap', suite: ['quick', 'sanitizers'], priority: 5)
test('fuzz-measured-long', fuzz_measured, args: measurements, protocol: 'tap', suite: 'full',
  env: {'FUZZ_ROUNDS': '20000'})
filled_list = executable('filled_list', 'programs/filled_list.c', dependencies: [simulator, models], link_args: quick_link)
test('ext-programs-compose_meaning', find_program('programs/compose_meaning'), args: [spacelike, filled_list], protocol: 'tap', suite: 'quick')
fuzz_manifests = executable('fuzz_manifests', ['fuzz/fuzz_manifests.c', '../fuzz/mutate.c'], dependencies: [simulator, models], link_args: quick_link)
manifests = files('../../docs/samples/compose.yaml', '../data/manifests/kubectl.json', '../../docs/samples/shop.yaml',
  '../data/application/compose.yaml', '../data/application/Dockerfile')
test('fuzz-manifests', fuzz_manifests, args: manifests, protocol: 'tap', suite: ['quick', 'sanitizers'])
test('fuzz-manifests-long', fuzz_manifests, args: manifests, protocol: 'tap', suite: 'full',
  priority: 5, env: {'FUZZ_ROUNDS': '30000'})
fuzz_history = executable('fuzz_history', 'fuzz/fuzz_history.c', dependencies: checks, link_args: quick_link)
histories_of_others = []
foreach name : ['syntax.edn', 'list-g1c.edn', 'rw-update-skew.edn', 'queue-repeated.edn', 'kv-good.txt', 'cas-good.json',
                'multi-register-good.edn', 'set-full-stale.edn', 'bank-nil.edn', 'long-fork.edn', 'ops-good.csv',
                'rw-skew-after-write.edn', 'log-records.edn', 'log-moved.json', 'sessions.txt', 'sessions.json', 'log-good.txt',
                'keyed-cas-flat.edn', 'counter-in-the-end.edn', 'set-broadcast-lost.edn', 'levels-flip-flop.edn', 'bad-columns.csv']
  histories_of_others += files('../data/histories' / name)
endforeach
test('fuzz-history', fuzz_history, args: histories_of_others, protocol: 'tap', suite: ['quick', 'sanitizers'])
test('fuzz-history-long', fuzz_history, args: histories_of_others, protocol: 'tap', suite: 'full',
  env: {'FUZZ_ROUNDS': '300000'})

units += {
  'ext/models/test_answers': ['quick sanitizers', [stored]],
  'ext/histories/test_both_judges': ['quick sanitizers', [ended]],
  'ext/histories/test_judges': ['quick sanitizers', [checks]],
  'ext/histories/test_formats': ['quick sanitizers', [checks]],
  'ext/models/test_ended': ['quick sanitizers', [ended]],
  'ext/models/test_final_reads': ['quick sanitizers', [ended]],
  'ext/histories/test_recorded': ['quick sanitizers', [checks]],
  'ext/histories/test_recorded_drawn': ['quick', [recorded_drawn]],
  'ext/models/transactions/test_transaction_orders': ['quick sanitizers', [checks]],
  'ext/histories/test_state_machine': ['quick sanitizers', [stored]],
  'ext/models/test_crdt': ['quick sanitizers', [stepped]],
  'ext/models/test_log': ['quick sanitizers', [log_lab]],
  'ext/models/test_log_bugs': ['quick sanitizers', [log_lab]],
  'ext/models/test_log_cleaning': ['quick sanitizers', [log_lab]],
  'ext/models/test_log_groups': ['quick sanitizers', [log_lab]],
  'ext/models/test_log_nodes': ['quick sanitizers', [whole_run]],
  'ext/models/test_log_transactions': ['quick sanitizers', [log_lab]],
  'ext/models/test_log_random_faults': ['quick', [log_lab]],
  'ext/models/ids/test_ids': ['quick', [stepped, whole_run]],
  'ext/models/ratelimit/test_ratelimit': ['quick sanitizers', [stepped, whole_run]],
  'ext/models/test_storage': ['quick', [stepped, whole_run]],
  'ext/models/test_lock': ['quick sanitizers', [whole_run]],
  'ext/models/test_autoscaler': ['quick sanitizers', [whole_run]],
  'ext/models/test_outbox': ['quick sanitizers', [whole_run]],
  'ext/models/test_payments': ['quick', [stepped, whole_run]],
  'ext/programs/test_maelstrom': ['quick sanitizers', [whole_run]],
  'ext/models/test_shards': ['quick', [whole_run]],
  'ext/models/test_multileader': ['quick sanitizers', [stepped]],
  'ext/models/test_cache': ['quick', [whole_run]],
  'ext/models/test_chain': ['quick sanitizers', [stepped, whole_run]],
  'ext/models/test_libraft': ['quick sanitizers libraries', [stepped]],
  'ext/models/test_epaxos': ['quick sanitizers', [stepped, whole_run]],
  'ext/models/transactions/test_bugs': ['quick', [whole_run]],
  'ext/models/transactions/test_hermitage': ['quick sanitizers', [tx_lab]],
  'ext/models/transactions/test_transactions': ['quick sanitizers', [tx_lab]],
  'ext/models/rpc/test_cost': ['quick sanitizers', [models]],
  'ext/models/rpc/test_record': ['quick sanitizers', [models]],
  'ext/models/rpc/test_rpc': ['quick', [whole_run]],
  'ext/models/test_saga': ['quick sanitizers', [whole_run]],
  'ext/models/test_station': ['quick sanitizers', [whole_run]],
  'ext/models/test_vr': ['quick sanitizers', [stepped, whole_run]],
  'ext/models/test_vr_random_faults': ['quick sanitizers', [stepped]],
  'ext/models/test_zab': ['quick sanitizers', [stepped]],
  'ext/models/test_zab_clients': ['quick sanitizers', [stepped]],
  'ext/models/test_gossip': ['quick', [stepped, whole_run, statistics]],
  'ext/models/test_swim': ['quick sanitizers', [stepped, whole_run, statistics]],
  'ext/models/test_lifeguard': ['quick sanitizers', [stepped]],
  'ext/exports/test_telemetry': ['quick sanitizers', [toy]],
  'ext/exports/test_sampling': ['quick sanitizers', [toy]],
  'ext/exports/test_side_calls': ['quick sanitizers', [toy]],
  'ext/teaching/test_drawing': ['quick', [simulator, models]],
  'ext/reproductions/test_theory': ['slow sanitizers', [simulator]],
  'ext/models/test_balancer': ['quick sanitizers', [simulator, models]],
  'ext/models/test_balancer_service': ['quick', [whole_run]],
  'ext/models/test_balancer_upgrade': ['quick sanitizers', [whole_run]],
  'ext/models/test_balancer_dns': ['quick', [whole_run]],
  'ext/models/test_tables': ['quick sanitizers', [simulator, models]],
  'ext/models/test_plans': ['quick sanitizers', [whole_run]],
  'ext/programs/test_swarm_servers': ['quick sanitizers', [simulator, models]],
  'ext/explore/test_explore_parts': ['quick sanitizers', [brittle]],
  'ext/explore/test_explore_choices': ['quick sanitizers', [brittle]],
  'ext/teaching/test_challenge': ['quick sanitizers', [fake_model]],
  'ext/workbench/test_edit': ['slow sanitizers libraries', [drawing, whole_run]],
  'ext/workbench/test_walk': ['slow sanitizers', [drawing]],
  'ext/workbench/test_before_after': ['quick sanitizers', [viz, simulator, models]],
  'ext/workbench/test_board': ['quick sanitizers', [viz, models]],
  'ext/workbench/test_search': ['quick sanitizers', [viz, models]],
}

test('ext-capacity-clicks', find_program('../viz/window/scripts'), args: [play_clicks, meson.current_source_dir() / 'capacity/clicks'],
  protocol: 'tap', suite: 'quick')

scripts += {
  'ext/histories/recorded_evidence': 'quick',
  'ext/histories/recorded_histories': 'quick',
  'ext/histories/recorded_levels': 'quick',
  'ext/histories/recorded_objects': 'slow',
  'ext/histories/recorded_random': 'quick',
  'ext/histories/recorded_rules': 'quick',
  'ext/histories/shared_histories': 'quick',
  'ext/bench/figures': 'slow',
  'ext/mcp/lifecycle': 'quick',
  'ext/mcp/talking': 'quick',
  'ext/exports/faults_as': 'quick',
  'ext/exports/toxiproxy': 'quick',
  'ext/teaching/practice': 'quick',
  'ext/teaching/course': 'quick',
  'ext/programs/compose': 'quick',
  'ext/programs/secrets': 'quick',
  'ext/fuzz/fuzz_mcp': 'quick',
  'ext/exports/operators': 'slow',
  'ext/learn/learning': 'quick',
  'ext/learn/manifests': 'quick',
  'ext/services/collapse': 'quick',
  'ext/exports/traces': 'slow',
  'ext/models/transactions/runs': 'quick',
  'ext/models/salted_total': 'quick',
  'ext/measured/measured': 'quick',
  'ext/services/guesses': 'quick',
  'ext/services/lost_stores': 'quick',
  'ext/services/edge_cases': 'quick',
  'ext/services/checks': 'quick',
  'ext/services/mistakes': 'quick libraries',
  'ext/services/report': 'quick',
  'ext/services/reports': 'quick',
  'ext/services/rows': 'quick',
  'ext/services/schedules': 'slow',
  'ext/services/steps': 'quick',
  'ext/services/stores': 'quick',
  'ext/services/templates': 'quick',
  'ext/services/waits': 'quick',
  'ext/programs/interrupted_servers': 'quick',
  'ext/capacity/keeping_up': 'quick',
  'ext/explore/explore': 'quick',
  'ext/explore/explore_counts': 'quick',
  'ext/services/hunts': 'slow',
  'ext/rare/rare': 'slow',
  'ext/learn/traces/findings': 'quick',
  'ext/learn/traces/instrumented': 'quick',
  'ext/learn/traces/misreads': 'quick',
  'ext/learn/traces/way_back': 'quick',
}
