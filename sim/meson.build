# Each folder may include only the folders listed before it.
subdir('base')
subdir('inputs')
subdir('process')
subdir('engine')
subdir('machine')
subdir('caller')
subdir('load')
subdir('measure')
subdir('check')
subdir('scenario')
subdir('study')

# Files needed to build a model outside this tree.
install_headers('spacelike.h')
# From a checkout: PKG_CONFIG_PATH=build/meson-uninstalled
import('pkgconfig').generate(name: 'spacelike', description: 'Models for Spacelike, a laboratory for distributed systems',
  dataonly: false, install_dir: get_option('libdir') / 'pkgconfig', extra_cflags: '-I${headers}',
  uninstalled_variables: ['headers=${srcdir}/sim'],
  variables: ['abi=' + run_command('sed', '-n', 's/^#define SPACELIKE_ABI //p', files('spacelike.h'), check: true).stdout().strip(),
    'headers=${includedir}', 'plugindir=${libdir}/spacelike/plugins'])
