# The nodes of this model are real programs, which sim/process runs.
model_libs += static_library('model_program', 'clients.c', 'program.c', 'server.c', 'services.c', 'values.c',
  include_directories: root_includes, dependencies: [cjson, processes])
