# Runs .ci/run in three parts, and the README's two commands on macOS and Windows. Each night, it runs the long tests instead.
# A runner is not root, so the tests that mount a disk, make a namespace or change the user are skipped here.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 1 * * *'
  # Starts the long tests by hand, as before a release.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    # It comes with Chrome, nginx and systemd-analyze.
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [1/3, 2/3, 3/3]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      # .ci/run gets SeaweedFS, actionlint and Compose with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install the programs that only root can
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends strace faketime hledger
      - run: .ci/run ${{ matrix.part }}

  long:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    env:
      JOINTLY_SOAK_ROUNDS: 50
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install the programs that only root can
        run: sudo apt-get update && sudo apt-get install -y --no-install-recommends strace faketime hledger
      - run: .ci/long

  readme:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    defaults:
      run:
        # PowerShell would drop the `--` before the demo's option.
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      # With --json, the demo prints its line only after all stories. The end of the job stops it.
      - name: Play the demo
        if: ${{ !cancelled() }}
        run: |
          exec 3< <(npm run --silent demo -- --json)
          read -r ready <&3
          curl --fail --silent --show-error --output /dev/null "$(jq --join-output .startPage <<<"$ready")"
