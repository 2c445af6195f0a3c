# Plug-ins and programs to begin with. They are compiled by who takes them; here they become texts of the program.
template_sources = files('pingpong.c', 'primary-backup.c', 'gateway.c', 'small-raft.c', 'node.json')
server_files = files('servers/adapter.py', 'servers/redis/sentinel.sh', 'servers/redis/set.json')
foreach server : ['etcd', 'redis', 'postgres', 'nats', 'zookeeper']
  foreach name : ['client.py', 'programs.json', 'scenario.json', 'server.sh']
    server_files += files('servers' / server / name)
  endforeach
endforeach
server_files += files('servers/relays/etcd_relay.py', 'servers/relays/node.sh', 'servers/relays/zookeeper_relay.py')
server_files += files('compose/images.sh', 'compose/launch.sh', 'compose/nginx.sh', 'compose/postgres.sh', 'compose/redis.sh')
foreach application, names : {'bullmq': ['api.js', 'load.js', 'package.json', 'test.js', 'worker.js'],
                              'celery': ['api.py', 'load.py', 'requirements.txt', 'tasks.py', 'test.py']}
  foreach name : names + ['Dockerfile', 'compose.yaml', 'repair.diff']
    server_files += files('applications' / application / name)
  endforeach
endforeach
template_texts = custom_target('templates', output: 'templates.c', input: template_sources,
  depend_files: files('pingpong.json', 'primary-backup.json', 'gateway.json', 'small-raft.json', 'node.py', 'node.go', 'node.rs', 'node.c',
    'node.js', 'raft.py', 'raft.json', 'embed') + server_files,
  command: [find_program('embed'), '@OUTPUT@', '@INPUT@'])
templates_lib = static_library('templates', template_texts, include_directories: root_includes)
