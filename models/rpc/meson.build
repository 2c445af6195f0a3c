sources = ['cost.c', 'cost_table.c', 'sample.c',
  'avro.c', 'bytes.c', 'json.c', 'messagepack.c', 'protobuf.c', 'record.c', 'thrift_binary.c', 'thrift_compact.c',
  'coder.c', 'connection.c', 'device_cache.c', 'page.c', 'parameters.c', 'pool.c', 'receiver.c', 'rows.c', 'rpc.c',
  'sender.c', 'size.c', 'task.c']
model_libs += static_library('model_rpc', is_joined ? run_command(join, sources, check: true).stdout().split('\n') : sources,
  include_directories: root_includes)
