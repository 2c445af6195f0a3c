# sim/meson.build adds the folder `design`, which is a library of its own.
ext_account += files(
  'account/addition.c',
  'account/later_work.c',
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
ext_run += files(
  'run/addition.c',
  'run/design_sheets.c',
  'run/failures.c',
  'run/handler_times.c',
  'run/lock_waits.c',
  'run/summary_design.c',
  'run/cause.c',
  'run/consumer_course.c',
  'run/consumer_troubles.c',
  'run/failure_words.c',
  'run/lock_words.c',
  'run/request_story.c',
  'run/request_words.c',
  'run/request_work.c',
  'run/hot_key.c',
  'run/subject_words.c',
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
  'search/addition.c',
  'search/event_words.c',
  'search/swarm_design.c',
)
