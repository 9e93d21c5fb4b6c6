name: gate
on:
  push:
    branches: ['**']
  pull_request:
permissions:
  contents: read
jobs:
  gate:
    uses: ./.github/workflows/check.yml
    with:
      name: gate
      command: .ci/run
      # All branches can read the cache of the default one. Caches of their own would only evict it.
      save-cache: ${{ github.ref_name == github.event.repository.default_branch }}
