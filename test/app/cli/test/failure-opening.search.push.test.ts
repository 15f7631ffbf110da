// A failed check names the edit and its harm on its first screen, and every output explains the same cell.
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { testReport } from '../../../../sim/commands/test/report.ts';
import { simulate } from '../../../simulation.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const SETUP = `name: orders
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
queues: [{ name: orders, type: quorum }]
policies: [{ name: cap, pattern: orders, apply-to: queues, definition: { delivery-limit: 50 } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: [mq1, mq2, mq3], rate: 1/s, stop: 5s, heartbeat: 4s, confirms: true, republish_unconfirmed: true } }
  - { name: depot, consume: { queue: orders, via: [mq1, mq2, mq3], heartbeat: 4s, prefetch: 5 } }
expect: { survives: any_node }
`;
const baseline = ['--baseline', inFolder('opening/baseline.json')];

async function check(text: string, ...options: readonly string[]) {
  const [json, junit] = [inFolder('opening/report.json'), inFolder('opening/report.xml')];
  const outputs = ['--reporter', `json=${json}`, '--junit', junit];
  const { code, out } = await perform(
    ['test', fileWith('opening.yaml', text), '--no-remedies', ...outputs, ...options],
    { runner: simulate },
  );
  const report = testReport.parse(JSON.parse(readFileSync(json, 'utf8'))).files[0]!.cases[0]!;
  return {
    code,
    out,
    report,
    top: out.split('\n').slice(0, 15).join('\n'),
    junit: readFileSync(junit, 'utf8'),
  };
}

beforeAll(() => check(SETUP, ...baseline, '--update'), 120_000);

test('a failed cell follows the risks and the edits', async () => {
  const edited = SETUP.replace(', confirms: true, republish_unconfirmed: true', '').replace(
    'to: queues',
    'to: exchanges',
  );
  const { top, out, report, junit } = await check(edited, ...baseline);
  expect(top).toMatch(
    /opening.yaml:6 +Policy "cap"[^]*no_confirms[^]*apply-to: queues → exchanges[^]*lost 0 → \d/,
  );
  const certain = report.survival!.cells.filter(({ seeds }) => seeds?.failed === 5);
  const most = Math.max(...certain.map(({ scorecard }) => scorecard!.messages.lost ?? 0));
  expect(report.story!.answer.headline.sentence).toContain(`${most} of `);
  for (const text of [out, junit]) expect(/--fault ([\w:]+)/.exec(text)![1]).toBe(report.story!.fault);
  expect(junit).toContain('workloads.shop.publish.confirms: true (removed)');
});

test('a longer wait than in the baseline has its edit, its cause and its cell', async () => {
  const { top, report } = await check(SETUP.replace('ticktime: 8s', 'ticktime: 60s'), ...baseline);
  expect(top).toMatch(/net_ticktime: 8s → 60s\nWORSE[^]*waits[^]*Why/);
  expect(report.comparison!.replay).toContain('--fault');
});

test('`accept` covers variations, but no other damage in them', async () => {
  const vary = (strategy: string) =>
    check(
      SETUP.replace('"4.2"', `"3.13"\ncluster_partition_handling: ${strategy}`)
        .replace('stop: 5s', 'stop: 30s')
        .replace(
          'any_node }',
          'any_node, accept: [mnesia_split_brain, { risk: "delivery_limit:orders" }], outage: any, refused: any, duplicates: any }\nseeds: 1\nchaos: [{ at: 3s, partition: [mq1], for: 40s }]',
        ),
      '--vary-faults',
    );
  const handled = await vary('pause_minority');
  expect(handled.report.varied_runs).toContainEqual(
    expect.objectContaining({ verdict: 'passed', accepted: ['mnesia_split_brain'] }),
  );
  expect(handled.code).toBe(0);
  const { report } = await vary('ignore');
  expect(report.varied_runs).toContainEqual(expect.objectContaining({ verdict: 'failed' }));
});
