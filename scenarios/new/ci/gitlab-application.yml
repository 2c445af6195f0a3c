# Runs the application and its tests in simulated time at each push, and hunts for failures from new seeds. The reports are
# attached to the job. A runner with Docker needs security_opt = ["seccomp=unconfined"].
spacelike:
  image: buildpack-deps:bookworm-scm # Debian 12 with git
  variables:
    SPACELIKE: https://gitlab.com/OWNER/spacelike.git # the repository that has Spacelike
    SPACELIKE_COMMIT: HEAD # the version of Spacelike
    SPACELIKE_CACHE: .spacelike-cache # a job that finds this cache builds nothing
    SEEDS: "20" # for each scenario
  cache:
    key: spacelike
    paths: [.spacelike-cache]
    when: always
  script:
    - git clone --depth 1 "$SPACELIKE" .spacelike
    - git -C .spacelike fetch --depth 1 origin "$SPACELIKE_COMMIT"
    - git -C .spacelike checkout --quiet FETCH_HEAD
    - sh sim/install.sh
    - .spacelike/.ci/check-scenarios sim/scenario.json 5min "" sim/programs.json "$SEEDS"
  artifacts:
    when: always
    paths: [spacelike-results]
    reports:
      junit: spacelike-results/junit.xml
