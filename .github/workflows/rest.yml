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
    uses: ./.github/workflows/check.yml
    with:
      name: ${{ matrix.part }}
      command: tools/test --rest ${{ matrix.part }}
      packages: >-
        default-jdk-headless e2fsprogs golang-go libpython3.11-testsuite libzookeeper-java munge openmpi-bin parallel
        python3-lmdb python3-pysyncobj slurm-wlm xfsprogs
