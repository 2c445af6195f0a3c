# Runs the application's images and its tests in simulated time at each push, and hunts for failures from new seeds. The reports are
# attached to the job. A runner with Docker needs privileged = true.
spacelike:
  image: buildpack-deps:bookworm-scm # Debian 12 with git
  variables:
    SPACELIKE: https://gitlab.com/OWNER/spacelike.git # the repository that has Spacelike
    SPACELIKE_COMMIT: HEAD # the version of Spacelike
    SPACELIKE_CACHE: .spacelike-cache # keeps the program, the images, and the layers of builds
    SEEDS: "20" # for each scenario
    BUILDAH_ISOLATION: chroot # podman needs each FROM with its registry, or an entry in /etc/containers/registries.conf
    STORAGE_DRIVER: vfs
  cache:
    key: spacelike
    paths: [.spacelike-cache]
    when: always
  script:
    - apt-get update && apt-get install -y --no-install-recommends podman skopeo libarchive13
    # The cache must be no part of a build, and a node's layers cannot lie on the job's own overlay.
    - export TMPDIR="$(mktemp -d -p "$CI_BUILDS_DIR")" && mkdir -p .spacelike-cache && mv .spacelike-cache "$TMPDIR/cache"
    - XDG_CACHE_HOME="$TMPDIR/cache" sh sim/install.sh
    - mv "$TMPDIR/cache" .spacelike-cache && mkdir -p ~/.cache/spacelike
    - ln -s "$PWD/.spacelike-cache/spacelike/pulled" ~/.cache/spacelike/pulled
    - git clone --depth 1 "$SPACELIKE" .spacelike
    - git -C .spacelike fetch --depth 1 origin "$SPACELIKE_COMMIT"
    - git -C .spacelike checkout --quiet FETCH_HEAD
    - .spacelike/.ci/check-scenarios sim/scenario.json 5min "" sim/programs.json "$SEEDS"
  artifacts:
    when: always
    paths: [spacelike-results]
    reports:
      junit: spacelike-results/junit.xml
