# Makes the files of a release for a tag such as v0.3.0, and attaches them to a draft.
# actionlint accepts this file, but no forge has run it.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  package:
    runs-on: ubuntu-latest
    container: debian:12
    timeout-minutes: 180
    steps:
      # Without git, the checkout has no history, and the programs could not name their commit.
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: ./packaging/package
      - run: ./packaging/package --portable --image
      - run: ./packaging/package --arch amd64
      - run: ./packaging/package --arch arm64
      - run: ./packaging/package --arch arm64 --image
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: build/packages
          if-no-files-found: error

  draft:
    needs: package
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag --notes "" ./*
        env:
          GH_TOKEN: ${{ github.token }}
