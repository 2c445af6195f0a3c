record_sources = files('cost.c', 'cost_table.c', 'sample.c',
  'avro.c', 'bytes.c', 'json.c', 'messagepack.c', 'protobuf.c', 'record.c', 'thrift_binary.c', 'thrift_compact.c')
model_libs += static_library('model_rpc', record_sources + [
  'coder.c', 'connection.c', 'device_cache.c', 'page.c', 'parameters.c', 'pool.c', 'receiver.c', 'rows.c', 'rpc.c',
  'sender.c', 'size.c', 'task.c'],
  include_directories: root_includes)
