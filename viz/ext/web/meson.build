# The module contains everything except the command line and the code that only native programs need.
web_lib = static_library('web', ['board.c', 'design.c', 'gallery.c', 'language.c', 'question.c', 'race.c', 'search.c', 'window.c',
  '../teaching/web/challenge.c', '../teaching/web/compare_guess.c'], include_directories: root_includes, dependencies: [viz, models])

sim_libs = [search_lib, study_lib, learn_lib, export_lib, report_lib, diagnose_lib, evaluate_lib, judge_lib, analysis_lib, run_lib,
  statistics_lib, scenario_lib, check_lib, measure_lib, design_lib, load_lib, caller_lib, machine_lib, engine_lib, process_lib, inputs_lib, format_lib, base_lib]

# Links by hand, because Meson's own link command starts with arguments that wasm-ld does not know.
# With -O2, clang would also run wasm-opt if it finds it, and that rejects a stripped module.
custom_target('module', output: 'spacelike.wasm', build_by_default: true,
  input: [web_lib, viz_lib, viz_page_lib, registry_lib, templates_lib] + model_libs + sim_libs + [host_page_lib,
    process_page_lib, cjson_lib, gsl_lib, zlib_lib, missing_lib],
  command: [cc.cmd_array(), '-mexec-model=reactor', '-Wl,--lto-O2', '-Wl,--gc-sections', '-Wl,--strip-all', '-Wl,--stack-first',
    '-Wl,-z,stack-size=8388608', '-Wl,--max-memory=4294967296', '-o', '@OUTPUT@', '-Wl,--whole-archive', web_lib,
    '-Wl,--no-whole-archive', '@INPUT@', '-lwasi-emulated-signal', '-lwasi-emulated-getpid', '-lwasi-emulated-process-clocks'])

subdir('package')
