command_args = [
  '-DSPACELIKE_BUILD="@0@"'.format(get_option('buildtype')),
  '-DSPACELIKE_DATA="@0@"'.format(get_option('datadir') / 'spacelike'),
  '-DSPACELIKE_INCLUDE="@0@"'.format(get_option('includedir')),
  '-DSPACELIKE_HEADERS="@0@"'.format(meson.project_source_root() / 'sim'),
  '-DSPACELIKE_SCENARIOS="@0@"'.format(meson.project_source_root() / 'scenarios'),
  '-DSPACELIKE_WEB="@0@"'.format(meson.project_build_root() / 'web'),
  '-DSPACELIKE_RESULTS="@0@"'.format(meson.project_source_root() / 'results'),
]
commit = vcs_tag(input: 'commit_tag.c.in', output: 'commit_tag.c', fallback: 'unknown',
  command: ['sh', meson.current_source_dir() / 'name-commit'])
# Each command, and the file that defines command_NAME. The help lists the commands of a group in this order.
commands = {
  'demo': 'start/demo.c',
  'new': 'start/new.c',
  'learn': 'extension',
  'course': 'extension',
  'practice': 'extension',
  'run': 'run/run.c',
  'compare': 'sweep/compare.c',
  'view': 'view/view.c',
  'validate': 'test/validate.c',
  'test': 'test/test.c',
  'page': 'extension',
  'hunt': 'hunt/hunt.c',
  'explain': 'about/explain.c',
  'sweep': 'sweep/sweep.c',
  'capacity': 'extension',
  'shrink': 'hunt/shrink.c',
  'why': 'hunt/why/why.c',
  'gameday': 'hunt/gameday.c',
  'explore': 'extension',
  'check': 'extension',
  'models': 'about/models.c',
  'rare': 'extension',
  'diff': 'run/diff.c',
  'baseline': 'sweep/baseline.c',
  'query': 'sweep/query.c',
  'merge': 'sweep/merge.c',
  'reproduce': 'extension',
  'mcp': 'extension',
  'schema': 'about/models.c',
  'bench': 'extension',
  'completion': 'about/completion.c',
  'manual': 'about/manual.c',
}
command_sources = [
  'about/help.c',
  'about/main.c',
  'about/table_words.c',
  'base/additions.c',
  'base/command.c',
  'base/commit.c',
  'base/decisions_format.c',
  'base/folders.c',
  'base/gallery_window.c',
  'base/pages/link.c',
  'base/one_scenario.c',
  'base/option_values.c',
  'base/options.c',
  'base/outputs.c',
  'base/result_kinds.c',
  'base/written_scenario.c',
  'base/pages/page.c',
  'base/varied_replicas.c',
  'base/paths.c',
  'base/picture_options.c',
  'base/pages/playable.c',
  'base/terminal/progress.c',
  'base/requirements.c',
  'base/stopped.c',
  'base/terminal/table.c',
  'base/terminal/terminal.c',
  'hunt/failing.c',
  'hunt/fixed.c',
  'hunt/gameday_atlas.c',
  'hunt/gameday_atlas_json.c',
  'hunt/gameday_recovery.c',
  'hunt/hunt_github.c',
  'hunt/as_written.c',
  'hunt/assumed.c',
  'hunt/hunt_page.c',
  'hunt/hunt_findings.c',
  'start/ci_plugin.c',
  'start/new_model.c',
  'start/origin.c',
  'hunt/hunt_print.c',
  'hunt/late_print.c',
  'hunt/unjudged.c',
  'hunt/waived.c',
  'hunt/why/why_cure.c',
  'hunt/why/why_cures.c',
  'hunt/why/why_price.c',
  'hunt/why/why_report.c',
  'hunt/why/why_settings.c',
  'report/branch_show.c',
  'report/report.c',
  'report/report_advice.c',
  'report/costs/report_budget.c',
  'report/report_change.c',
  'report/report_judging.c',
  'report/costs/report_cores.c',
  'report/report_feeds.c',
  'report/report_findings.c',
  'report/report_guesses.c',
  'report/costs/report_latency.c',
  'report/costs/report_medians.c',
  'report/report_moved.c',
  'report/report_pacelc.c',
  'report/report_pages.c',
  'report/report_sections.c',
  'report/report_service.c',
  'report/report_steps.c',
  'report/report_summary.c',
  'report/report_translations.c',
  'report/costs/report_uses.c',
  'report/state.c',
  'run/added_outputs.c',
  'run/branch.c',
  'run/run_script.c',
  'run/control_process.c',
  'steps/shrink_to_steps.c',
  'sweep/baseline_words.c',
  'sweep/choice_runs.c', 'sweep/choice_show.c',
  'sweep/compare_choice.c',
  'sweep/compare_requirements.c',
  'sweep/compare_search.c',
  'sweep/requirement_show.c',
  'sweep/comparison.c',
  'sweep/found_files.c',
  'sweep/points_pacelc.c',
  'sweep/points_show.c',
  'sweep/sweeping.c',
  'base/github.c',
  'test/job.c',
  'test/junit.c',
  'test/test_results.c',
  'test/test_summary.c',
  'view/view_choice.c',
  'view/view_many.c',
  'view/view_run.c',
  'view/view_saved.c',
]
command_sources += ext_command
command_symbols = []
absent_commands = []
foreach name, source : commands
  if source == 'extension' and not has_extensions
    absent_commands += name
    continue
  endif
  command_symbols += 'command_' + name
  if source != 'extension' and source not in command_sources
    command_sources += source
  endif
endforeach
command_table = configure_file(input: 'about/commands.c.in', output: 'commands.c',
  configuration: {'DECLARATIONS': ', '.join(command_symbols), 'ADDRESSES': '&' + ', &'.join(command_symbols),
    'ABSENT': ' '.join(absent_commands)})
command_table = [command_table, addition_lists['command'], addition_lists['run'], addition_lists['test']]
# The npm package has the same command line in a module, without the code that starts other programs, loads libraries or
# opens windows.
if is_web
  command_lib = static_library('command', commit, command_table, command_sources + ['wasi/absent.c', 'wasi/inflate.c', 'wasi/plugin.c',
    'wasi/program.c', 'wasi/terminal_stream.c'], c_args: command_args, dependencies: [simulator, models, viz, cjson], build_by_default: false)
  subdir_done()
endif
command_sources += [
  'base/pages/inflate.c',
  'base/plugin.c',
  'base/program.c',
  'base/terminal/terminal_stream.c',
  'view/view_window.c',
]
command_sources += ext_native_command
# The tables of sanitizers are full of pointers. If these need no relocation, the program starts in half the time.
fixed_address = get_option('b_sanitize') == 'none' ? [] : cc.get_supported_link_arguments('-no-pie')
spacelike = executable('spacelike',
  is_tuned ? run_command(join, command_sources, check: true).stdout().split('\n') : command_sources,
  commit, command_table,
  c_args: command_args,
  # The program exports only the functions of the public headers. A plug-in's own ones come first (base/plugin.c).
  link_args: path_link_args + fixed_address + ['-Wl,--dynamic-list=' + meson.project_source_root() / 'sim/spacelike.list', '-Wl,--disable-new-dtags'],
  # An installed program prefers libraries in this folder (.ci/cached-program). Old tags make that hold for their libraries too.
  install_rpath: '$ORIGIN/../lib/spacelike',
  link_depends: files('../spacelike.list'),
  link_whole: machine_lib, # some of its functions serve only plug-ins
  dependencies: [simulator, models, viz, window, dl, cjson],
  install: true)

install_data('../../LICENSE', install_dir: get_option('datadir') / 'doc/spacelike')
if meson.can_run_host_binaries()
  meson.add_install_script(files('../../.ci/install-words'), spacelike, get_option('datadir'), get_option('mandir'))
endif

# Installs the web page only if it was built, because building it needs other tools (viz/ext/web/build).
meson.add_install_script('sh', '-c', '[ ! -f "$1" ] || install -D -m 644 "$1" "$MESON_INSTALL_DESTDIR_PREFIX/$2"', 'sh',
  meson.project_build_root() / 'web/page.html', get_option('datadir') / 'spacelike/web/page.html')

# An installed program finds these next to itself, and needs no sources. Runs kept by a reproduction are not installed.
install_subdir('../../scenarios', install_dir: get_option('datadir') / 'spacelike')
foreach folder : ['consensus', 'paxos', 'quorum', 'raft'] # for `spacelike new model`
  install_subdir('../../models' / folder, install_dir: get_option('datadir') / 'spacelike/models', exclude_files: 'meson.build')
endforeach
install_subdir('../../models/templates/model', install_dir: get_option('datadir') / 'spacelike/models/templates')
install_subdir('../../docs', install_dir: get_option('datadir') / 'spacelike')
install_symlink('manual', pointing_to: '../../spacelike/docs', install_dir: get_option('datadir') / 'doc/spacelike')
install_subdir('../../results', install_dir: get_option('datadir') / 'spacelike',
  exclude_directories: run_command('sh', '-c', 'cd "$1" && ls -d */ | sed "s|$|runs|"', 'ls', meson.project_source_root() / 'results',
    check: true).stdout().split())
