# Each folder may include only the folders listed before it.
subdir('base')
subdir('format')
subdir('inputs')
processes = []
if has_extensions
  subdir('ext/programs/process')
endif
subdir('engine')
subdir('machine')
subdir('caller')
subdir('load')
designs = []
if has_extensions
  subdir('ext/services/design')
endif
subdir('measure')
subdir('check')
subdir('scenario')
subdir('statistics')
subdir('run')
subdir('analysis')
subdir('judge')
subdir('evaluate')
subdir('host')
subdir('diagnose')
subdir('report')
subdir('trace')
learning = []
if has_extensions
  subdir('ext/learn')
endif
subdir('study')
subdir('search')

# All layers below the command line, highest first.
simulator = declare_dependency(dependencies: [searches, studies, learning])

# Files needed to build a model outside this tree.
install_headers('spacelike.h')
install_subdir('spacelike', install_dir: get_option('includedir'))
# From a checkout: PKG_CONFIG_PATH=build/meson-uninstalled
import('pkgconfig').generate(name: 'spacelike', description: 'Models for Spacelike, a laboratory for distributed systems',
  dataonly: false, install_dir: get_option('libdir') / 'pkgconfig', extra_cflags: '-I${headers}',
  uninstalled_variables: ['headers=${srcdir}/sim'],
  variables: ['abi=' + run_command('sed', '-n', 's/^#define SPACELIKE_ABI //p', files('spacelike.h'), check: true).stdout().strip(),
    'headers=${includedir}', 'plugindir=${libdir}/spacelike/plugins'])
