model_libs += static_library('consensus', ['ballot.c', 'journal.c', 'node_set.c', 'round_trip.c'], include_directories: root_includes)
