gsl = dependency('gsl')
draw_gsl_lib = static_library('draw_gsl', 'draw_gsl.c', dependencies: [base, gsl],
  build_by_default: not is_web) # its words have 64 bits
draw_gsl = declare_dependency(link_with: draw_gsl_lib, dependencies: [base, gsl])

statistics_lib = static_library('statistics', ['statistics.c', 'theory.c', 'theory_range.c'], dependencies: [base, gsl, cjson])
statistics = declare_dependency(link_with: statistics_lib, dependencies: [base, gsl])
