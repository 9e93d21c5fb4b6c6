name: bellwether run
description: Builds bellwether and runs scenarios. Mistakes and failures become annotations.
inputs:
  arguments:
    description: Of `bellwether run`, as in a shell
    required: true
runs:
  using: composite
  steps:
    - id: sources
      shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}  # they decide how much is built
      run: |
        cd "$GITHUB_ACTION_PATH/../../.."
        source tools/setup.sh
        install_missing ccache "$compiler"
        hash=$({
          "${compiler_words[@]}" --version
          echo "$ARGUMENTS"
          find CMake* core sim net tools -type f -exec sha256sum {} + | sort
        } | sha256sum)
        echo "hash=${hash%% *}" >>"$GITHUB_OUTPUT"
    - id: cache
      uses: actions/cache/restore@v5
      with:
        path: ${{ runner.temp }}/bellwether-ccache
        key: bellwether-${{ runner.arch }}-${{ steps.sources.outputs.hash }}
        restore-keys: bellwether-${{ runner.arch }}-
    - shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
        CCACHE_DIR: ${{ runner.temp }}/bellwether-ccache
        CCACHE_COMPILERCHECK: content
        CCACHE_MAXSIZE: 500M
        CI: ""  # a warning of this machine's compiler is no error
      run: eval '"$GITHUB_ACTION_PATH/../../../tools/run"' "$ARGUMENTS"
    - if: ${{ !cancelled() && steps.cache.outcome == 'success' && steps.cache.outputs.cache-hit != 'true' }}  # also if a run failed
      uses: actions/cache/save@v5
      with:
        path: ${{ runner.temp }}/bellwether-ccache
        key: ${{ steps.cache.outputs.cache-primary-key }}
