sources = [
  'blame.c',
  'curable.c',
  'limit_setting.c',
  'limiting_setting.c',
  'steps.c',
  'suspected_cause.c',
]
diagnose_lib = static_library('diagnose', is_tuned ? run_command(join, sources, check: true).stdout().split('\n') : sources,
  c_args: small_args, include_directories: root_includes, dependencies: cjson)
diagnoses = declare_dependency(link_with: diagnose_lib, dependencies: evaluations)
