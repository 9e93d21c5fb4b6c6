name: bellwether run
description: Builds bellwether and runs scenarios. Mistakes and failures become annotations.
inputs:
  arguments:
    description: Of `bellwether run`, as in a shell
    required: true
runs:
  using: composite
  steps:
    - shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
        CI: ""  # a warning of this machine's compiler is no error
      run: eval '"$GITHUB_ACTION_PATH/../../../tools/run"' "$ARGUMENTS"
