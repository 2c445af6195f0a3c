gsl = dependency('gsl')
statistics_lib = static_library('statistics', ['statistics.c', 'theory.c', 'theory_range.c'], dependencies: [base, gsl, cjson])
statistics = declare_dependency(link_with: statistics_lib, dependencies: [base, gsl])
