run_sources = [
  'branch.c',
  'checks/assumptions.c',
  'checks/chosen.c',
  'checks/claim_bound.c',
  'checks/claimed.c',
  'checks/final_invariants.c',
  'expectation.c',
  'log_watch.c',
  'probes.c',
  'program_log.c',
  'script/clients.c',
  'script/grammar.c',
  'script/pattern.c',
  'script/pending.c',
  'script/player.c',
  'script/review.c',
  'script/scope.c',
  'script/shown.c',
  'script/wording.c',
  'setting.c',
  'settle.c',
  'transcript/node_facts.c',
  'transcript/past.c',
  'transcript/recorder.c',
  'transcript/sends.c',
  'transcript/step_words.c',
  'transcript/transcript.c',
  'transcript/writes.c',
  'words/names.c',
  'words/phrase.c',
  'words/short_times.c',
]
# Sources that need signals. In web pages and in the npm package, sim/host replaces what is missing.
run_signal_sources = ['crash_report.c', 'slow_run.c']
if is_web
  run_package_lib = static_library('run_package', run_signal_sources, include_directories: root_includes, dependencies: cjson,
    c_args: '-D_WASI_EMULATED_MMAN', build_by_default: false)
else
  run_sources += run_signal_sources + ['crash.c']
endif
# It hands on each probe, so it is on a request's path.
run_loop_lib = static_library('run_loop', 'run.c', c_args: path_args, include_directories: root_includes, dependencies: cjson)
run_lib = static_library('run', is_tuned ? run_command(join, run_sources, check: true).stdout().split('\n') : run_sources,
  addition_lists['evidence'], link_whole: run_loop_lib, c_args: small_args, include_directories: root_includes, dependencies: cjson)
runs = declare_dependency(link_with: run_lib, dependencies: [scenarios, statistics])
