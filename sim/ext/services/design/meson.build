design_lib = static_library('design', 'change_pages.c', 'design.c', 'journal.c', 'nesting.c', 'passed_reads.c',
  'wait_graph.c', c_args: path_args,
  include_directories: root_includes)
designs = declare_dependency(link_with: design_lib, dependencies: load)
