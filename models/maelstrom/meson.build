model_libs += static_library('model_service', ['crdt.c', 'journal.c', 'lww.c', 'service.c'],
  include_directories: root_includes)
