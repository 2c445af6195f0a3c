model_libs += static_library('model_leader',
  ['apply.c', 'commit.c', 'detect.c', 'follow.c', 'leader.c', 'log.c', 'request.c', 'parameters.c', 'role.c',
   'row_lock.c', 'ship.c', 'switchover.c'],
  include_directories: root_includes)
