# Three shards run the scenarios, and a fourth job merges their results into annotations, a summary and a JUnit file.
# Copy this file to .github/workflows/watership.yml. The first run uploads a baseline as an artifact: commit it as
# scenarios/baseline.json. A small suite needs no shards, only one job that runs `npx watership test`.
# Scenarios that describe your setup should expect "survives: any_node". --survives any_node adds it to all of them.
name: Watership
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
jobs:
  scenarios:
    name: Scenarios ${{ matrix.shard }} of 3
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Test
        run: npx watership test scenarios --shard ${{ matrix.shard }}/3 --reporter default --reporter json=watership-${{ matrix.shard }}.json
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: watership-${{ matrix.shard }}
          path: watership-${{ matrix.shard }}.json
  result:
    name: Result
    needs: scenarios
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: watership-*
          path: results
          merge-multiple: true
      - name: Baseline, where there is none yet
        if: ${{ hashFiles('scenarios/baseline.json') == '' }}
        continue-on-error: true
        run: npx watership merge results/*.json --baseline scenarios/baseline.json --update --reporter dot
      - name: Merge
        run: npx watership merge results/*.json --baseline scenarios/baseline.json --reporter default --reporter github --reporter junit=watership.xml
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: result
          path: |
            watership.xml
            scenarios/baseline.json
