// The table of outcomes judges each subscriber alone, and the answer selects from it.
import { expect, test } from 'vitest';
import { formatOutcomeLine } from '../../../../sim/output/words/outcome-csv.ts';
import { loadFile, loadText, simulate } from '../../../simulation.ts';
import { listCauses } from '../../problem-causes.ts';
import { findMainCause } from '../../../../sim/analysis/diagnosis/main-cause.ts';

function tabulate(text: string, release = '4.2') {
  const { result, outcomes } = simulate(
    loadText('table.yaml', `name: table\nrabbitmq: "${release}"\nnodes: [a, b, c]\n${text}`)[0]!,
  );
  const rows = [...outcomes];
  const count = (consumer: string, outcome: string): number =>
    rows.filter((row) => row.consumers.includes(consumer) && row.outcome === outcome).length;
  return { result, rows, count };
}

const publish = (target: string): string =>
  `{ name: till, publish: { ${target}, via: a, rate: 1/s, start: 2s, stop: 30s, confirms: true } }`;

test.each(['3.10', '3.13'].flatMap((release) => ['fanout', 'direct'].map((type) => [release, type])))(
  'dead letters that miss a queue whose node is down are lost on %s, behind a %s exchange',
  (release, type) => {
    const { result, count } = tabulate(
      `
exchanges: [{ name: due, type: ${type} }]
queues:
  - { name: later, declare_on: a, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: due } }
  - { name: mail, declare_on: c }
  - { name: log, declare_on: a }
bindings: [{ source: due, destination: mail, routing_key: later }, { source: due, destination: log }]
workloads:
  - ${publish('routing_key: later')}
  - { name: mailer, consume: { queue: mail, via: b } }
  - { name: logger, consume: { queue: log, via: b } }
chaos: [{ at: 10500ms, kill: c, for: 5s }]
expect: { other_damage: any, series: [{ before: 10s, lost: 0 }, { after: 10s, lost: 0 }] }`,
      release,
    );
    const missed = result.messages.confirmed - result.by_workload['mailer']!.delivered_unique!;
    expect(missed).toBeGreaterThan(4);
    expect([result.scorecard.lost, count('mailer', 'lost')]).toEqual([missed, missed]);
    expect(result.failures).toMatchObject([{ observed: missed }]);
  },
);

test('what a catch-all queue gets in place of a subscriber is lost', () => {
  const { count } = tabulate(`
exchanges: [{ name: sales, type: direct, arguments: { alternate-exchange: other } }, { name: other, type: fanout }]
queues: [{ name: strays }]
bindings: [{ source: other, destination: strays }]
workloads:
  - ${publish('exchange: sales, routing_key: sold')}
  - { name: mailer, consume: { queue: mail, declare: { auto_delete: true }, bind: [{ exchange: sales, routing_key: sold }] } }
  - { name: logger, consume: { queue: strays } }
chaos: [{ at: 10500ms, crash: mailer, for: 8s }]`);
  expect([count('mailer', 'lost'), count('logger', 'processed once')]).toEqual([8, 8]);
});

test.each(['', '  - { name: reader, consume: { queue: feed, via: a, prefetch: 5, track_offset: true } }'])(
  'what a shovel skips in a stream is dropped, whoever else reads it (%#)',
  (reader) => {
    const { result, count } = tabulate(`
queues: [{ name: feed, type: stream }, { name: mail, type: quorum }]
parameters: [{ component: shovel, name: relay, value: { src-uri: "amqp://", src-queue: feed, dest-uri: "amqp://c", dest-queue: mail } }]
chaos: [{ at: 8s, kill: c, for: 5s }]
workloads:
  - ${publish('routing_key: feed')}
  - { name: mailer, consume: { queue: mail, via: b } }
${reader}`);
    const missed = result.messages.confirmed - result.by_workload['mailer']!.delivered_unique!;
    expect(missed).toBeGreaterThan(4);
    expect([result.scorecard.dropped, count('mailer', 'dropped')]).toEqual([missed, missed]);
  },
);

test('a request that its server repeats is a duplicate, even if no reply arrives', () => {
  const { result, rows } = tabulate(`
queues: [{ name: quotes }]
settle: 70s
workloads:
  - { name: till, rpc: { queue: quotes, messages: 1 } }
  - { name: pricer, rpc: { role: server, queue: quotes, processing_time: 20s, heartbeat: 2s, client: pika } }`);
  expect(result.scorecard.duplicates).toBe(1);
  expect(rows[0]).toMatchObject({ consumers: ['pricer'], outcome: 'duplicate', processed: 3 });
});

test('duplicates lead back to the queue that refused them', () => {
  const { answer } = tabulate(`
exchanges: [{ name: sales, type: fanout }]
queues: [{ name: mail }, { name: log, arguments: { x-max-length: 5, x-overflow: reject-publish } }]
bindings: [{ source: sales, destination: mail }, { source: sales, destination: log }]
workloads:
  - ${publish('exchange: sales, republish_unconfirmed: true')}
  - { name: mailer, consume: { queue: mail } }
  - { name: logger, consume: { queue: log } }
chaos: [{ at: 5s, restart_client: logger, downtime: 20s }]`).result;
  expect(findMainCause(answer, 'duplicates')!.text).toContain('"log"');
});

test.each(['promotion', 'recovery'])('redeliveries that a %s flagged have that cause', (event) => {
  const [scenario] = loadFile(`test/analysis/causes/messages/witnesses/flagged-after-${event}.yaml`);
  const { result, outcomes } = simulate(scenario!);
  const cause = `flagged_after_${event}`;
  expect(listCauses(result.answer)).toMatchObject([
    { outcome: 'redelivered', count: 6, kind: `found_${cause}` },
  ]);
  expect([...outcomes].filter((row) => row.cause === cause && row.redeliveries === 1)).toHaveLength(6);
});

test('a fast-forwarded period gives ranges, and names stay text in a spreadsheet', () => {
  const { result, rows } = tabulate(`
fast_forward: true
queues: [{ name: mail }]
workloads:
  - { name: till, publish: { routing_key: mail, rate: 10/s, stop: 2h, confirms: true } }
  - { name: mailer, consume: { queue: mail, prefetch: 10 } }`);
  expect(rows.reduce((sum, { messages }) => sum + messages, 0)).toBe(result.work.total);
  expect(rows.length).toBeLessThan(result.work.total / 10);
  for (const queue of ['=1+1', '@cmd', '-x', '007', 'true', 'mar-1'])
    expect(formatOutcomeLine({ ...rows[0]!, queue })).toContain(`,'${queue},`);
  expect(formatOutcomeLine({ ...rows[0]!, queue: 'a,"b"' })).toContain(',"a,""b""",');
});
