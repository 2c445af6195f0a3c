model_libs += static_library('model_station', 'parameters.c', 'station.c', include_directories: root_includes)
