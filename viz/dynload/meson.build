# After this point, `dependency('cairo')` and the like provide the headers, and functions that load the library when
# called.

# Meson identifies a dependency by its arguments. Because the method is given here, the name alone can still be
# overridden.
drawing = [dependency('cairo', method: 'pkg-config').partial_dependency(compile_args: true, includes: true),
  dependency('pangocairo', method: 'pkg-config').partial_dependency(compile_args: true, includes: true)]
dynload_cairo = static_library('dynload_cairo', 'cairo.c', include_directories: root_includes, dependencies: drawing)
dynload_drawing = declare_dependency(link_with: [dynload_cairo, dynload_lib], dependencies: drawing)
meson.override_dependency('cairo', dynload_drawing)
meson.override_dependency('pangocairo', dynload_drawing)

sdl_headers = dependency('sdl2', method: 'pkg-config', required: get_option('window'))
if sdl_headers.found()
  # SDL.h would include the processor's vector functions, which take a second to read.
  sdl_headers = declare_dependency(compile_args: '-DSDL_DISABLE_IMMINTRIN_H',
    dependencies: sdl_headers.partial_dependency(compile_args: true, includes: true))
  dynload_sdl = static_library('dynload_sdl', 'sdl.c', include_directories: root_includes, dependencies: sdl_headers)
  meson.override_dependency('sdl2', declare_dependency(link_with: [dynload_sdl, dynload_lib], dependencies: sdl_headers))
endif
