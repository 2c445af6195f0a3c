sources = [
  'choose.c',
  'critical_path.c',
  'critical_paths.c',
  'medians.c',
  'path_terms.c',
  'sampling.c',
  'side_calls.c',
  'spans.c',
  'steps.c',
]
sources += ext_export
export_lib = static_library('export', is_tuned ? run_command(join, sources, check: true).stdout().split('\n') : sources,
  addition_lists['trace'], c_args: small_args, include_directories: root_includes, dependencies: cjson)
exports = declare_dependency(link_with: export_lib, dependencies: reports)
