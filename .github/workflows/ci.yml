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
        # The steps of a change run side by side. A job may take six hours, so the nightly parts share three.
        command: >-
          ${{ fromJSON(github.event_name != 'schedule' && '[
          ".ci/run verify",
          ".ci/run suite bug store recheck histories input programs knossos killed scripts tutorial",
          ".ci/run lint long"]' || '[
          ".ci/nightly build jdk properties long guides findings container",
          ".ci/nightly stores consul bugs raft standard",
          ".ci/nightly search"]') }}
    env:
      # A new or rewritten branch has no earlier commit, so .ci/base applies to it.
      MINOS_BASE: >-
        ${{ github.event.pull_request.base.sha
        || (!github.event.created && !github.event.forced && github.event.before) || '' }}
      MINOS_LOGS: runs/ci
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('**/pom.xml') }}-${{ github.event_name }}-${{ strategy.job-index }}
          restore-keys: maven-
      - run: chown -R root . # git refuses another user's repository
      - run: ${{ matrix.command }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ strategy.job-index }}-${{ github.run_attempt }}
          path: |
            runs/ci
            runs/nightly
