name: long checks
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v6
      - id: list
        run: echo "parts=$(tests/rest --list | jq -cnR '[inputs]')" >>"$GITHUB_OUTPUT"
  part:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
        include:  # what a part does not install by itself
          - {part: cpython, packages: libpython3.11-testsuite}
          - {part: file-systems, packages: e2fsprogs xfsprogs}
          - {part: record, packages: default-jdk-headless libzookeeper-java python3-pysyncobj}
          - {part: shards, packages: munge openmpi-bin parallel slurm-wlm}
          - {part: stores, packages: default-jdk-headless libzookeeper-java python3-lmdb python3-pysyncobj}
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged --init --shm-size 2g  # the tests make namespaces and mounts
    steps:
      - run: apt-get update && apt-get upgrade -y && apt-get install -y --no-install-recommends ca-certificates git iproute2 patch procps
      - uses: actions/checkout@v6
        with: {fetch-depth: 0, persist-credentials: false}
      - run: git config --global --add safe.directory '*'
      - if: matrix.packages
        run: apt-get install -y --no-install-recommends ${{ matrix.packages }}
      - if: matrix.part == 'record'  # some of its servers are from conda-forge
        uses: mamba-org/setup-micromamba@v3
      - run: tools/test --rest ${{ matrix.part }}
