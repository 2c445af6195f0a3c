sqlite = dependency('sqlite3')
study_sources = [
  'diff/diff.c',
  'choice/best.c',
  'choice/bounds.c',
  'choice/candidates.c',
  'choice/choice.c',
  'choice/choice_json.c',
  'choice/figures.c',
  'choice/differences.c',
  'choice/enough_seeds.c',
  'choice/fan_out_rows.c',
  'choice/feed_answer.c',
  'choice/feed_edit.c',
  'choice/home_candidates.c',
  'choice/placements.c',
  'choice/problem.c',
  'choice/region_edit.c',
  'choice/robustness.c',
  'choice/search.c',
  'choice/sections.c',
  'choice/trials.c',
  'choice/variants.c',
  'choice/words.c',
  'cases/case_results.c',
  'cases/case_seeds.c',
  'requirements/runs.c',
  'requirements/table.c',
  'requirements/table_json.c',
  'requirements/table_words.c',
  'sweep/grid.c',
  'sweep/record.c',
]
study_sources += ext_study
# Sources that need processes, signals or SQLite, which a web page lacks.
many_sources = [
  'baseline/baseline.c',
  'baseline/baseline_guarantees.c',
  'baseline/baseline_judge.c',
  'baseline/baseline_read.c',
  'baseline/baseline_scope.c',
  'baseline/baseline_seeds.c',
  'baseline/baseline_survival.c',
  'baseline/baseline_expectations.c',
  'baseline/baseline_warnings.c',
  'guesses/guess_search.c',
  'sweep/compare.c',
  'sweep/points.c',
  'sweep/points_write.c',
  'sweep/requested_seeds.c',
  'sweep/store.c',
  'sweep/store_merge.c',
  'sweep/store_open.c',
  'sweep/sweep.c',
]
many_sources += ext_many_study
if is_web
  study_package_lib = static_library('study_package', many_sources + ['wasi/store_files.c'],
    c_args: '-D_WASI_EMULATED_MMAN', include_directories: root_includes, dependencies: [cjson, sqlite], build_by_default: false)
else
  study_sources += many_sources + ['sweep/store_files.c']
endif
study_lib = static_library('study', is_tuned ? run_command(join, study_sources, check: true).stdout().split('\n') : study_sources,
  c_args: small_args, include_directories: root_includes, dependencies: [cjson, sqlite])
studies = declare_dependency(link_with: study_lib, dependencies: [host, exports, sqlite])
