model_libs += static_library('concurrency',
  ['control.c', 'conversation.c', 'locks.c', 'part.c', 'run.c', 'snapshot.c', 'values.c'],
  include_directories: root_includes)
