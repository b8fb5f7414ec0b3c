name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    # The scripts install Debian's packages, and the tests make namespaces, mounts and containers.
    container:
      image: debian:12
      options: --privileged --init
      volumes: [/tmp]
    strategy:
      fail-fast: false
      matrix:
        # A job may take six hours, so the nightly parts share three.
        command: >-
          ${{ fromJSON(github.event_name != 'schedule' && '[".ci/run"]' || '[
          ".ci/nightly build jdk properties long guides findings cases container",
          ".ci/nightly stores consul bugs raft standard",
          ".ci/nightly search"]') }}
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: chown -R root . # git refuses another user's repository
      - run: ${{ matrix.command }}
