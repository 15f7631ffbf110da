# Three shards run the scenarios, and a fourth job compares them with the baseline and reports to the merge request.
# Copy this file into .gitlab-ci.yml. The first run uploads a baseline as an artifact: commit it as scenarios/baseline.json.
# A small suite needs no shards, only one job that runs `npx watership test`.
# Scenarios that describe your setup should expect "survives: any_node". --survives any_node adds it to all of them.
stages: [test, result]

.watership:
  image: node:24
  cache:
    key: { files: [package-lock.json] }
    paths: [.npm/]
  before_script:
    - npm ci --cache .npm --prefer-offline

scenarios:
  extends: .watership
  stage: test
  parallel: 3
  script:
    - npx watership test scenarios --shard "$CI_NODE_INDEX/$CI_NODE_TOTAL" --reporter default --reporter "json=watership-$CI_NODE_INDEX.json"
  artifacts:
    when: always
    paths: [watership-*.json]

result:
  extends: .watership
  stage: result
  when: always
  needs: [scenarios]
  script:
    - test -f scenarios/baseline.json || npx watership merge watership-*.json --baseline scenarios/baseline.json --update --reporter dot || true
    - npx watership merge watership-*.json --baseline scenarios/baseline.json --reporter default --reporter junit=watership.xml
  artifacts:
    when: always
    paths: [scenarios/baseline.json]
    reports:
      junit: watership.xml
