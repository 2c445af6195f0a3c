model_libs += static_library('consensus', ['ballot.c', 'journal.c', 'node_set.c'], include_directories: root_includes)
