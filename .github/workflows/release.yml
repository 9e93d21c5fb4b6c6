name: release
on:
  release:
    types: [published]
permissions:
  contents: write
jobs:
  packages:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged --init --shm-size 2g  # the tests make namespaces and mounts
    steps:
      - run: apt-get update && apt-get upgrade -y && apt-get install -y --no-install-recommends ca-certificates git gh iproute2
      - uses: actions/checkout@v6
        with: {fetch-depth: 0, persist-credentials: false}
      - run: git config --global --add safe.directory '*'
      - run: tools/test --rest packages  # builds both into build/packages, and tests them
      - run: tools/package/sources build/packages/*.tar.gz
      - working-directory: build/packages
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.event.release.tag_name }}
        run: |
          sha256sum bellwether* >SHA256SUMS
          gh release upload "$TAG" ./* --clobber --repo "$GITHUB_REPOSITORY"
