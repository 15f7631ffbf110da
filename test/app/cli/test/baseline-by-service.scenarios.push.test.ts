// A baseline judges each service, through whole runs.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { tryJoinedEdit } from '../../../../bench/checks/baseline.ts';
import { describeVerdict } from '../../../../sim/commands/test/baseline-verdict.ts';
import { listNewlyDamaged } from '../../../../sim/commands/test/damaged-services.ts';
import type { Resilience, TestReport } from '../../../../sim/commands/test/report.ts';
import { ServiceMatches } from '../../../../sim/commands/test/service-matches.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

function writePair(queue: string, via: string): string {
  return `  - { name: to-${queue}, publish: { routing_key: ${queue}, via: [mq2, mq3], rate: 2/s, stop: 30s, confirms: true, buffer: outbox } }
  - { name: from-${queue}, consume: { queue: ${queue}, via: ${via}, prefetch: 10 } }
`;
}

const write = (...pairs: string[]): string => `name: pairs
seeds: 1
rabbitmq: "4.2"
nodes: [mq1, mq2, mq3]
queues: [{ name: a, type: quorum, declare_on: mq2 }, { name: b, type: quorum, declare_on: mq2 }]
chaos: [{ at: 5s, kill: mq1, for: 15s }]
workloads:
${pairs.join('')}`;

const baseline = inFolder('pairs.json');

async function record(text: string): Promise<void> {
  await perform(['test', fileWith('pairs.yaml', text), '--baseline', baseline, '--update']);
}

/** Rewrites the baseline as 2.8.0 would have stored it, with totals only. */
function keepTotals(): void {
  const stored = JSON.parse(readFileSync(baseline, 'utf8'), (key, value: unknown) => {
    if (key === 'watership_baseline') return 1;
    return ['problems', 'services'].includes(key) ? undefined : value;
  }) as object;
  writeFileSync(baseline, JSON.stringify(stored));
}

async function judge(text: string, ...options: string[]) {
  const words = ['--baseline', baseline, '--json', '--no-remedies', ...options];
  const { code, out } = await perform(['test', fileWith('pairs.yaml', text), ...words]);
  const { files, notes } = JSON.parse(out) as TestReport;
  const report = files[0]!.cases[0]!;
  return { code, notes, problems: report.comparison?.problems ?? [], why: describeVerdict(report)?.why };
}

const sound = writePair('a', '[mq1, mq2]');
const [weakA, weakB] = ['a', 'b'].map((queue) => writePair(queue, 'mq1')) as [string, string];

test('the wait of one consumer does not hide that of another, unless the baseline has only totals', async () => {
  await record(write(sound, weakB));
  const edited = write(weakA, weakB);
  expect(await judge(edited)).toMatchObject({
    code: 1,
    problems: [{ kind: 'wait', service: 'from-a' }],
    why: [expect.stringMatching(/from-a.*mq1/)],
  });
  expect((await judge(edited, '--tolerance', 'longest_without_delivery=30')).code).toBe(0);

  keepTotals();
  expect(await judge(edited)).toMatchObject({
    code: 0,
    notes: expect.arrayContaining([expect.stringContaining('the problems of each service')]) as unknown,
  });
});

test('new clients are a regression only if they are not sound, and excuse no edit', async () => {
  const untouched = writePair('a', 'mq2');
  await record(write(untouched));

  const [slowA, slowB] = ['a', 'b'].map((queue) => writePair(queue, '[mq1, mq2], reconnect: 3s')) as [
    string,
    string,
  ];
  expect((await judge(write(untouched, slowB))).code).toBe(0);
  expect((await judge(write(untouched, weakB))).code).toBe(1);
  expect((await judge(write(slowA, slowB))).code).toBe(1);
});

test('a new client that waits as long as another did passes, but is named', async () => {
  await record(write(weakA));
  expect(await judge(write(weakA, weakB))).toMatchObject({
    code: 0,
    problems: expect.arrayContaining([
      expect.objectContaining({ service: 'from-b', excuse: 'peers' }),
    ]) as unknown,
  });
});

test.each([
  ['prefetch: 1000', 0, 'prefetch'],
  ['prefetch: 0', 1, undefined],
])('a new consumer with %s may only repeat what that limit lets it hold', async (limit, code, excuse) => {
  await record(write(sound));
  const backlogged = `  - { name: to-b, publish: { routing_key: b, via: mq2, rate: 100/s, stop: 4s, confirms: true } }
  - { name: from-b, consume: { queue: b, via: [mq1, mq2], client: amqplib, ${limit}, processing_time: 30ms } }
`;
  const judged = await judge(write(sound, backlogged));
  const duplicates = judged.problems.find(({ kind }) => kind === 'duplicates');
  expect([judged.code, duplicates?.service, duplicates?.excuse]).toEqual([code, 'from-b', excuse]);
});

test('an edit that fails a setup also fails it beside an independent one', () => {
  const edits = Array.from({ length: 6 }, (_, index) =>
    tryJoinedEdit(1, index, inFolder('.'), { stableSeeds: 1 }),
  );
  const failing = edits.flatMap((edit) => (edit?.alone ? edit : []));
  expect(failing.length).toBeGreaterThan(1);
  expect(failing.filter(({ joined }) => joined === null)).toEqual([]);
});

test('under `survives`, damage to a further service is a regression', () => {
  const scorecard = { messages: { lost: 9 }, outage: { seconds: 0, end: 'recovered' }, ends: [] } as const;
  const toResilience = (...services: string[]) =>
    ({
      scorecard,
      damage: services.map((service) => ({ service, column: 'lost', size: 9, fault: 'kill:mq1' })),
    }) as unknown as Resilience;
  const compare = (...services: string[]) =>
    listNewlyDamaged(
      toResilience('a'),
      {
        resilience: toResilience(...services),
        cells: [{ fault: 'kill', node: 'mq1', verdict: 'passed', passed: 1, failed_columns: [], replay: '' }],
      },
      new ServiceMatches(
        [],
        [],
        (name) => name,
        () => false,
      ),
    ).map(({ text }) => text);
  expect([compare('a'), compare('a', 'b')]).toEqual([
    [],
    ['Under the added faults, client "b" has 9 lost (was 0)'],
  ]);
});
