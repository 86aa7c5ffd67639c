# Runs the same scripts as .ci/run: the quick ones first, and then the others in parallel.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  quick:
    runs-on: ubuntu-24.04
    container: &debian
      image: node:20.20.2-bookworm
      options: --init --ipc=host
    timeout-minutes: 15
    steps:
      - &checkout
        uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: npm ci --ignore-scripts
      - run: npm ci --ignore-scripts --prefix test/bench/peers
      - run: npm run check
      - run: npm run check:generated
      - run: npm start
      - run: npm test

  suite:
    name: ${{ matrix.script }}
    needs: quick
    runs-on: ubuntu-24.04
    container: *debian
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        script:
          - test:slow
          - test:deno
          - test:interop
          - test:browser
          - test:package
          - check:site
          - check:release
    steps:
      - *checkout
      - uses: ./.github/actions/install-programs
      - run: npm run ${{ matrix.script }}
