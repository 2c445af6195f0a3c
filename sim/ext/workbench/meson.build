ext_command += files(
  'command/web_page.c',
)
ext_report += files(
  'report/metric_noise.c',
)
ext_scenario += files(
  'scenario/arrows.c',
  'scenario/between.c',
  'scenario/boxes.c',
  'scenario/connect.c',
  'scenario/edit.c',
  'scenario/faults.c',
  'scenario/fields.c',
  'scenario/goal_pairs.c',
  'scenario/goals.c',
  'scenario/handlers.c',
  'scenario/mend.c',
  'scenario/offer.c',
  'scenario/outline.c',
  'scenario/parts.c',
  'scenario/question.c',
  'scenario/regions.c',
  'scenario/rename.c',
  'scenario/repairs.c',
  'scenario/retries.c',
  'scenario/sketch.c',
  'scenario/steps.c',
  'scenario/traits.c',
  'scenario/values.c',
  'scenario/verbs.c',
)
ext_search += files(
  'search/weak_spot.c',
)
