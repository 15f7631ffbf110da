/** The limits of one workload, through `test`: its grid, its reporters, its baseline and its fix. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SurvivalGrid } from '../../../../sim/commands/survival/grid.ts';
import { testReport } from '../../../../sim/commands/test/report.ts';
import { loadText } from '../../../simulation.ts';
import { CRASHES, TWO_PIPELINES } from '../../../language/two-pipelines.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const LIMIT = 'workloads: { ledger: { unprocessed: 0 } }';
const LIFTED = LIMIT.replace('0', 'any');
const GRID = `expect:
  survives: any_node
  accept: too_few_nodes
  allow: risk
  under_faults:
    lost: any
    unconfirmed: any
    ${LIMIT}
    kill: { ${LIFTED} }
    power_off: { ${LIFTED} }
    rolling_restart: { ${LIFTED} }
`;

async function check(expectation: string, ...words: string[]) {
  const file = fileWith('shop.yaml', TWO_PIPELINES + expectation);
  const { code, out } = await perform(['test', file, '--json', ...words]);
  return { code, out, report: testReport.parse(JSON.parse(out)).files[0]!.cases[0]! };
}

test('the reruns behind Why, and the fix, leave the other pipeline alone', async () => {
  const { report } = await check(`${CRASHES}expect: { ${LIMIT}, other_damage: any }`);
  const { why, do_this: advice } = report.story!.answer;
  expect(why).toContain('"biller" crashed');
  expect(advice).toContain('"biller" acknowledge');
  // It is only named as one that the fix does not help.
  expect(advice).toContain('affecting "counter"');
  expect(why + advice.replace('affecting "counter"', '')).not.toContain('counter');
});

test('the fix covers each place at which the damage began', async () => {
  const edit = 'workloads.ledger={ name: ledger, consume: { queue: invoices, ack: auto } }';
  const { report } = await check(
    `${CRASHES.replaceAll('counter', 'ledger')}expect: { ${LIMIT} }`,
    '--set',
    edit,
  );
  expect(report.story!.answer.do_this).toContain('lost 8 → 0');
});

test('a limit on duplicates gets the cure of duplicates', async () => {
  const limit = 'expect.workloads.reader.duplicates=0';
  const { out } = await perform([
    'test',
    'test/app/cli/released/2.6.0/prefetched.yaml',
    '--json',
    '--set',
    limit,
  ]);
  expect(testReport.parse(JSON.parse(out)).files[0]!.cases[0]!.story!.answer.do_this).toContain(
    'duplicates 4 → 0',
  );
});

test('a limit under faults fails its cell, also against a baseline, until it is accepted', async () => {
  const { code, out, report } = await check(GRID);
  expect(code).toBe(1);
  expect(report.survival!.cells.filter(({ state }) => state === 'failed')).toMatchObject([
    { fault: 'consumer_crash', failed_workload: { name: 'ledger', measure: 'unprocessed', size: 2 } },
  ]);
  expect(report.findings).toMatchObject([{ workload: 'ledger', excerpt: `    ${LIMIT}` }]);
  expect(report.story!.answer.why).toMatch(/^For consumer "biller"/);
  expect(report.story!.answer.do_this).toMatch(/"biller".* acknowledge.*fixes the failed cell/);

  const baseline = ['--baseline', inFolder('limits-baseline.json')];
  expect((await check(report.accept!, ...baseline, '--update')).code).toBe(0);
  const junit = inFolder('limits.xml');
  const merged = await perform(['merge', fileWith('shard.json', out), ...baseline, '--junit', junit]);
  expect(merged.code).toBe(1);
  expect(merged.out).toContain('✗ ledger: 2 unprocessed');
  expect(readFileSync(junit, 'utf8')).toMatch(
    /Why: For consumer &quot;biller[^]*ledger: unprocessed = 0, observed 2 /,
  );
});

test('no identical workload stands in for one that has a limit', () => {
  const names = Array.from({ length: 60 }, (_, nth) => `q${nth}`);
  const data = {
    name: 'many',
    nodes: ['mq1'],
    queues: names.map((name) => ({ name })),
    workloads: names.flatMap((name) => [
      { name: `to-${name}`, publish: { routing_key: name, rate: '1/s', stop: '5s' } },
      { name: `from-${name}`, consume: { queue: name } },
    ]),
    expect: { survives: 'any_node', under_faults: { workloads: { 'from-q7': { unprocessed: 0 } } } },
  };
  const { workloads } = new SurvivalGrid(loadText('many.yaml', JSON.stringify(data))[0]!);
  expect(workloads.map(({ name }) => name)).toEqual(['to-q0', 'from-q0', 'to-q7', 'from-q7']);
});
