sources = [
  'branches.c',
  'control_run.c',
  'evaluate.c',
  'planner.c',
  'seed_sensitivity.c',
  'variation.c',
]
evaluate_lib = static_library('evaluate', is_tuned ? run_command(join, sources, check: true).stdout().split('\n') : sources,
  c_args: small_args, include_directories: root_includes, dependencies: cjson)
evaluations = declare_dependency(link_with: evaluate_lib, dependencies: judges)
