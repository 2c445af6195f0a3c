# Real programs in simulated time need Linux on x86-64. In a web page, they are JavaScript.
has_processes = host_machine.system() == 'linux' and host_machine.cpu_family() == 'x86_64'
process_sources = ['packets/capture.c', 'commands/commands.c', 'replay/input_log.c', 'replay/determinism.c', 'replay/last_words.c', 'host.c', 'machine/machine.c']
process_made = []
if is_web
  process_page_lib = static_library('process_page', ['web/folder.c', 'web/process.c', 'no_host.c'], include_directories: root_includes)
  process_package_lib = static_library('process_package', ['absent.c', 'machine/folder.c', 'no_host.c'], include_directories: root_includes,
    build_by_default: false)
elif has_processes
  process_sources += ['machine/environment.c', 'machine/folder.c', 'machine/folder_copy.c', 'machine/folder_signal.c',
    'machine/namespaces.c', 'machine/sandbox.c', 'commands/prepare.c', 'wrappers/wrapper.c']
  process_sources += ['machine/cache.c', 'machine/layout.c', 'machine/layout_try.c', 'machine/mounts.c', 'commands/tool.c',
    'calls/inputs.c', 'calls/layers.c', 'calls/listing.c', 'calls/numbers.c', 'calls/users.c', 'server/name_server.c']
  # This program runs inside images, so it takes no library, and none of the build's options.
  ready_probe = custom_target('ready_probe', input: 'machine/ready_probe.c', output: 'ready_probe',
    command: [cc.cmd_array(), '-Os', '-s', '-static', '-nostdlib', '-ffreestanding', '-fno-stack-protector', '@INPUT@', '-o', '@OUTPUT@'])
  process_made += custom_target('ready_probe_bytes', input: ready_probe, output: 'ready_probe_bytes.c', capture: true,
    command: [find_program('machine/embed'), 'ready_probe', '@INPUT@'])

  process_sources += ['tracer/clock.c', 'tracer/core.c', 'tracer/counter.c', 'tracer/filter.c', 'tracer/line_file.c',
    'tracer/memory.c', 'tracer/points.c', 'tracer/process.c', 'tracer/races.c', 'tracer/stops.c', 'tracer/syscalls.c',
    'tracer/threads.c', 'tracer/waiting.c', 'tracer/blocked.c', 'tracer/call_log.c', 'tracer/held_file.c', 'tracer/registers.c',
    'machine/room.c',
    'calls/changes.c', 'calls/children.c', 'calls/controls.c', 'calls/facts.c', 'calls/futex.c', 'calls/ids.c', 'calls/ipc.c',
    'calls/locks.c', 'calls/open.c', 'calls/outside_files.c', 'calls/places.c', 'calls/polling.c', 'calls/random.c',
    'calls/signals.c', 'calls/stamps.c', 'calls/table.c', 'calls/time.c', 'calls/timers.c',
    'server/addresses.c', 'server/calls.c',
    'server/file_calls.c', 'server/shortcuts.c', 'server/socket_calls.c',
    'server/sockets.c', 'server/tcp.c', 'server/transfer.c', 'server/udp.c', 'server/volume.c', 'server/volume_harm.c']
  process_sources += ['server/congestion.c', 'server/flight.c', 'server/interfaces.c', 'server/options.c', 'server/pairs.c', 'server/ports.c']
else
  process_sources += ['absent.c', 'machine/folder.c', 'machine/folder_signal.c', 'no_host.c']
endif

wants_images = get_option('images').require(has_processes, error_message: 'images need Linux on x86-64')
libarchive = dependency('libarchive', required: wants_images)
nettle = dependency('nettle', version: '<4', required: wants_images)
image_libraries = []
if libarchive.found() and nettle.found()
  process_sources += ['image/config.c', 'image/digest.c', 'image/image.c', 'image/libarchive.c', 'image/store.c', 'image/unpack.c']
  image_libraries = [libarchive.partial_dependency(compile_args: true), declare_dependency(link_with: dynload_lib), nettle, formats]
else
  process_sources += 'image/absent.c'
endif
process_lib = static_library('process', is_tuned ? run_command(join, process_sources, check: true).stdout().split('\n') : process_sources,
  process_made, include_directories: root_includes, dependencies: image_libraries)
processes = declare_dependency(link_with: process_lib, dependencies: base)
