# Runs one command on Debian 12, for gate.yml and rest.yml.
name: check
on:
  workflow_call:
    inputs:
      name: {type: string, required: true, description: Names the artifact of a failure}
      command: {type: string, required: true}
      packages: {type: string, default: '', description: Debian packages that the command does not install}
      save-cache: {type: boolean, default: false, description: Otherwise the compiler cache is only read}
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged --init --shm-size 2g  # the tests make namespaces and mounts
    env:
      CCACHE_DIR: /var/cache/ccache
      CCACHE_COMPILERCHECK: content
      CCACHE_MAXSIZE: 1G
    steps:
      - name: Install packages
        env:
          DEBIAN_FRONTEND: noninteractive
          PACKAGES: ca-certificates ccache git iproute2 patch procps zstd ${{ inputs.packages }}
        run: |
          apt-get update
          apt-get upgrade -y
          echo "$PACKAGES" | xargs apt-get install -y --no-install-recommends
      - name: Allow user namespaces  # Ubuntu denies them to the tests that run as an ordinary user
        run: sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
      - name: Add loop devices  # a container has only those that existed at its start
        run: for n in $(seq 0 63); do test -e "/dev/loop$n" || mknod -m 660 "/dev/loop$n" b 7 "$n"; done
      - uses: actions/checkout@v6
        with: {fetch-depth: 0, persist-credentials: false}
      - run: git config --global --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v3  # ruff and some servers are from conda-forge
        with: {init-shell: none}
      - id: cache
        uses: actions/cache/restore@v5
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ccache-${{ github.sha }}
          restore-keys: ccache-
      - run: ${{ inputs.command }}
      - if: ${{ !cancelled() && inputs.save-cache && steps.cache.outcome == 'success'
          && steps.cache.outputs.cache-hit != 'true' }}
        uses: actions/cache/save@v5
        with:
          path: ${{ env.CCACHE_DIR }}
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-${{ inputs.name }}-${{ github.run_attempt }}
          path: |
            fuzz-out
            build/failed-calls
            build/*/failed-calls
            build/*/fuzz-out
            build/*/results.xml
            build/*/gate.xml
            build/*/Testing/Temporary/LastTest.log
            tests/fuzzers/regress
