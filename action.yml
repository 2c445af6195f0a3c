name: Spacelike
description: Run the scenarios of a folder, compare their metrics with a baseline, and hunt for failures
inputs:
  scenarios:
    description: a folder with scenarios, or one scenario
    default: scenarios
  seeds:
    description: the number of seeds for each scenario, from its own seed on; without it, only that one
    default: ""
  hunt:
    description: time for random faults from new seeds, such as 5min; 0 for none
    default: "0"
  baseline:
    description: a file written by `spacelike baseline save`
    default: ""
  program:
    description: the command of your own program, for scenarios with the model program
    default: ""
  plugin:
    description: a plug-in, as a library, a C file, or a folder of `spacelike new model`; its models are hunted too
    default: ""
  models:
    description: built-in models to hunt over their parameters, such as "raft paxos"
    default: ""
  strict:
    description: has no effect, because every hunt is strict
    default: "true"
  artifact:
    description: the name under which the results are attached; each use in one workflow run needs its own
    default: spacelike-results
runs:
  using: composite
  steps:
    - id: build
      run: echo "key=$("$GITHUB_ACTION_PATH/.ci/cached-program" --key)" >>"$GITHUB_OUTPUT"
      shell: sh
    - id: restored
      uses: actions/cache/restore@v6
      with:
        key: ${{ steps.build.outputs.key }}
        path: ${{ runner.temp }}/spacelike
    - run: '"$GITHUB_ACTION_PATH/.ci/cached-program" "$SPACELIKE_CACHE"'
      shell: sh
      env:
        SPACELIKE_CACHE: ${{ runner.temp }}/spacelike
    # Saved before the scenarios run: actions/cache alone would save nothing in a job that fails.
    - if: steps.restored.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        key: ${{ steps.build.outputs.key }}
        path: ${{ runner.temp }}/spacelike
    - run: |
        "$GITHUB_ACTION_PATH/.ci/check-scenarios" --plugin "$PLUGIN" --models "$MODELS" "$SCENARIOS" "$HUNT" "$BASELINE" "$PROGRAM" "$SEEDS"
      shell: sh
      env:
        SPACELIKE_CACHE: ${{ runner.temp }}/spacelike
        SCENARIOS: ${{ inputs.scenarios }}
        SEEDS: ${{ inputs.seeds }}
        HUNT: ${{ inputs.hunt }}
        BASELINE: ${{ inputs.baseline }}
        PROGRAM: ${{ inputs.program }}
        PLUGIN: ${{ inputs.plugin }}
        MODELS: ${{ inputs.models }}
    - if: always()
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: spacelike-results
