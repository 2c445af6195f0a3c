# Runs the scenarios in the folder scenarios at each push, and hunts for failures from new seeds. The merge request lists
# failures; the pages that play them are attached to the job.
spacelike:
  image: buildpack-deps:bookworm-scm # Debian 12 with git
  variables:
    SPACELIKE: https://gitlab.com/OWNER/spacelike.git # the repository that has Spacelike
    SPACELIKE_COMMIT: HEAD # the version of Spacelike
    SPACELIKE_CACHE: .spacelike-cache # a job that finds this cache builds nothing
    SEEDS: "20" # for each scenario
    # PLUGIN: my-protocol.c
    # MODELS: raft paxos
  cache:
    key: spacelike
    paths: [.spacelike-cache]
    when: always
  script:
    - git clone --depth 1 "$SPACELIKE" .spacelike
    - git -C .spacelike fetch --depth 1 origin "$SPACELIKE_COMMIT"
    - git -C .spacelike checkout --quiet FETCH_HEAD
    - .spacelike/.ci/check-scenarios --plugin "$PLUGIN" --models "$MODELS" scenarios 5min scenarios.baseline "" "$SEEDS"
  artifacts:
    when: always
    paths: [spacelike-results]
    reports:
      junit: spacelike-results/junit.xml
