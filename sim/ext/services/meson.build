# sim/meson.build adds the folder `design`, which is a library of its own.
ext_analysis += files(
  'analysis/addition.c',
  'analysis/later_work.c',
)
ext_check += files(
  'check/designs.c',
  'check/releases.c',
)
ext_command += files(
  'command/report_design.c',
)
ext_export += files(
  'trace/addition.c',
  'trace/design_spans.c',
)
ext_measure += files(
  'measure/addition.c',
  'measure/design_metrics.c',
  'measure/effects.c',
  'measure/journal_pass.c',
  'measure/metric_design.c',
  'measure/metric_published.c',
  'measure/published.c',
  'measure/request_start.c',
  'measure/requests.c',
  'measure/table_data.c',
)
ext_report += files(
  'report/addition.c',
  'report/design_sheets.c',
  'report/event_words.c',
  'report/failures.c',
  'report/handler_times.c',
  'report/lock_waits.c',
  'report/summary_design.c',
  'report/cause.c',
  'report/consumer_course.c',
  'report/consumer_troubles.c',
  'report/failure_words.c',
  'report/lock_words.c',
  'report/request_story.c',
  'report/request_words.c',
  'report/request_work.c',
  'report/hot_key.c',
  'report/subject_words.c',
)
ext_reader += files(
  'scenario/addition.c',
  'scenario/outline_design.c',
  'scenario/read_aim.c',
  'scenario/read_api.c',
  'scenario/read_names.c',
  'scenario/read_rows.c',
  'scenario/read_services.c',
  'scenario/read_steps.c',
  'scenario/read_subject.c',
  'scenario/read_tables.c',
  'scenario/step_fields.c',
  'scenario/validate_design.c',
)
ext_search += files(
  'search/swarm_design.c',
)
