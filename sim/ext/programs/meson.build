ext_command += files(
  'command/addition.c',
  'command/programs_file.c',
  'command/programs_layout.c',
  'command/user_programs.c',
  'command/program_files.c',
  'command/program_logs.c',
  'command/new_application.c',
  'command/new_comparison.c',
  'command/new_program.c',
  'command/paired_scenario.c',
  'command/real_products.c',
)
ext_learn += files(
  'compose/application.c',
  'compose/container.c',
  'compose/dockerfile.c',
  'compose/dockerfile_lines.c',
  'compose/entry_variables.c',
  'compose/files.c',
  'compose/images.c',
  'compose/launch.c',
  'compose/mounts.c',
  'compose/references.c',
  'compose/service_files.c',
  'compose/service_keys.c',
)
ext_report += files(
  'report/images.c',
  'report/mentions.c',
  'report/notes.c',
)
ext_search += files(
  'search/calm_run.c',
  'search/swarm_programs.c',
  'search/swarm_servers.c',
  'search/swarm_servers_load.c',
  'search/swarm_servers_moves.c',
  'search/swarm_servers_targets.c',
  'search/shrink_rounds.c',
  'search/shrink_servers.c',
)
ext_reader += files(
  'scenario/read_variables.c',
)
ext_host += files(
  'host/folders.c',
)
