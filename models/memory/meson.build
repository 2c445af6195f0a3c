model_libs += static_library('model_memory',
  ['apply.c', 'backlog.c', 'digest.c', 'failover.c', 'fence.c', 'memory.c', 'parameters.c', 'persist.c', 'place.c',
   'replicate_primary.c', 'replicate_replica.c', 'request.c', 'values.c', 'wait_replicas.c'],
  c_args: path_args, include_directories: root_includes)
