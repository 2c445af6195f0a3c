run_sources = [
  'additions.c',
  'branch.c',
  'claimed.c',
  'claims.c',
  'covered_loss.c',
  'diff.c',
  'fullness.c',
  'judge.c',
  'cut_off_doubt.c',
  'program_log.c',
  'request_work.c',
  'stale_doubt.c',
  'step_harm.c',
  'lack.c',
  'lax.c',
  'settle.c',
  'log_watch.c',
  'metric_noise.c',
  'moved_metrics.c',
  'pacelc.c',
  'pacelc_json.c',
  'probes.c',
  'retrial.c',
  'summary.c',
  'unchanged.c',
  'summary_budget.c',
  'summary_pages.c',
  'words/answer.c',
    'words/blame.c',
    'words/product_gaps.c',
    'words/quorum_events.c',
  'words/check_scope.c',
  'words/check_words.c',
  'words/course.c',
  'words/expectation.c',
  'words/fault_words.c',
  'words/goals.c',
  'words/lagging_nodes.c',
  'words/link_words.c',
  'words/metric_words.c',
  'words/model_story.c',
  'words/names.c',
    'words/occasion.c',
  'words/pacelc_words.c',
  'words/period_cause.c',
    'words/phrase.c',
  'words/sentence.c',
  'words/short_times.c',
  'words/skew_words.c',
  'words/storm_words.c',
  'words/story.c',
  'words/story_fault.c',
  'words/violation_story.c',
  'words/system_words.c',
  'words/trouble.c',
]
run_sources += ext_run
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
  addition_lists['result'], link_whole: run_loop_lib, include_directories: root_includes, dependencies: cjson)
runs = declare_dependency(link_with: run_lib, dependencies: [scenarios, statistics])
