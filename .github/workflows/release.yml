# Makes a draft, since an immutable release takes no files once it is published.
name: release
on:
  push:
    tags: ['v[0-9]*']
permissions:
  contents: write
jobs:
  packages:
    runs-on: ubuntu-latest
    container:
      image: debian:12
      options: --privileged --init --shm-size 2g  # the tests make namespaces and mounts
    steps:
      - run: apt-get update && apt-get upgrade -y
      - run: apt-get install -y --no-install-recommends ca-certificates git gh iproute2
      - uses: actions/checkout@v6
        with: {fetch-depth: 0, persist-credentials: false}
      - run: git config --global --add safe.directory '*'
      - run: tools/test --rest packages  # builds both into build/packages, and tests them
      - run: tools/package/sources build/packages/*.tar.gz
      - working-directory: build/packages
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.ref_name }}
        run: |
          sha256sum bellwether* >SHA256SUMS
          case $(gh release view "$TAG" --json isDraft --jq .isDraft) in
            true) gh release upload "$TAG" ./* --clobber ;;
            false) echo "::error::$TAG is already published, and only a draft takes files"; exit 1 ;;
            *) gh release create "$TAG" ./* --draft --verify-tag --title "bellwether ${TAG#v}" --notes '' ;;
          esac
