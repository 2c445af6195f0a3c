# The list of extensions. Each adds its sources to the libraries of their layers, which compile them with their own options.
ext_learn = []
foreach name : ['bench', 'capacity', 'explore', 'exports', 'histories', 'mcp', 'measured', 'models', 'programs', 'rare',
    'reproductions', 'services', 'teaching', 'workbench']
  subdir(name)
endforeach

# Their rows for each hook, in the order in which the core calls them. See docs/internals/extending.md.
additions = {
  'metric': ['metrics_of_services', 'metrics_of_models'],
  'check': ['checks_of_services', 'checks_of_models'],
  'reader': ['reader_of_measured', 'reader_of_programs', 'reader_of_services', 'reader_of_pods', 'reader_of_challenges'],
  'evidence': ['evidence_of_services'],
  'wording': ['wording_of_programs', 'wording_of_services'],
  'host': ['host_of_programs'],
  'trace': ['traces_of_services'],
  'hunt': ['hunts_of_programs', 'hunts_of_services'],
  'picture': ['pictures_of_services'],
  'gallery': ['gallery_of_capacities'],
  'html': ['html_of_services'],
  'command': ['commands_of_models', 'commands_of_programs', 'commands_of_services'],
  'run': ['run_exports', 'run_transactions'],
  'test': ['test_challenges'],
}
