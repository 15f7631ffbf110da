// The answers to plain partitions name the fault, what the cluster did about it, and what is left.
import { expect, test } from 'vitest';
import { drawTextbookCase } from '../../../bench/textbook/draw.ts';
import { checkWhy } from '../../../bench/textbook/score.ts';
import { explainDeliveryCounts } from '../../../sim/output/words/delivery-counts.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { simulateResult } from '../../language/one-run.ts';
import { listHeadlines } from '../../analysis/problem-causes.ts';
import { summariseWaitCauses } from '../../analysis/summarise-wait-causes.ts';

const MIRRORED = `rabbitmq: "3.13"
nodes: [oak, elm, ash]
net_ticktime: 5s
policies: [{ name: ha, pattern: "", definition: { ha-mode: all, ha-sync-mode: automatic } }]`;

const QUEUE = 'queues: [{ name: tickets, declare_on: oak }]';

function clients(publisherVia: string, consumerVia: string, publishing = 'stop: 20s'): string {
  return `workloads:
  - { name: kiosk, publish: { routing_key: tickets, via: ${publisherVia}, rate: 2/s, confirms: true, ${publishing} } }
  - { name: printer, consume: { queue: tickets, via: ${consumerVia} } }`;
}

test('a run that survives a full partition names it', () => {
  const { answer } = simulateResult(`nodes: [oak, elm, ash]
queues: [{ name: tickets, type: quorum, declare_on: oak }]
${clients('oak', 'oak')}
chaos: [{ at: 2s, partition: [ash], for: 10s }]`);
  expect(listHeadlines(answer)).toEqual([]);
  expect(answer.why).toContain('A network partition isolated ash for 10 s.');
});

test('Why says that RabbitMQ turned a partial partition into a full one', () => {
  const { answer } = simulateResult(`${MIRRORED}
${QUEUE}
${clients('oak', 'oak')}
chaos: [{ at: 2s, cut: [oak, elm], for: 15s }]`);
  expect(answer.why).toMatch(
    /detected a partial partition \(ash still reached \w+\) and deliberately disconnected from ash/,
  );
});

test('a split-brain counts its messages once, and not those that the end of the run overtook', () => {
  const partition = 'chaos: [{ at: 2s, partition: [oak], for: 15s }]';
  const apart = simulateResult(`${MIRRORED}\n${QUEUE}\n${clients('oak', 'elm')}\n${partition}`);
  const count = summariseWaitCauses(apart)[0]!.messages;
  expect(apart.answer.label).toBe('Split-brain');
  expect(apart.answer.sentence.split(`${count} messages`)).toHaveLength(2);

  const endless = clients('elm', 'elm', 'start: 0s');
  const served = simulateResult(`${MIRRORED}\n${QUEUE}\n${endless}\n${partition}`);
  expect(served.answer.label).toBe('Partitioned');
});

test('Why does not blame durability for what autoheal discards', () => {
  const { answer } = simulateResult(`${MIRRORED}
cluster_partition_handling: autoheal
queues: [{ name: tickets, declare_on: oak, durable: false }]
${clients('oak', 'elm')}
  - { name: spare, count: 2, consume: { queue: tickets, via: elm } }
chaos: [{ at: 2s, partition: [oak], for: 15s }]`);
  const impact = answer.chain!.links.find(({ role }) => role === 'impact')!;
  expect(impact.text).toContain('discarded');
  expect(impact.settings).toEqual([]);
});

test('confirms that fall behind are shown, although they never pause', () => {
  const { answer } = simulateResult(`rabbitmq: "3.13"
nodes: [oak, elm]
policies: [{ name: ha, pattern: "", definition: { ha-mode: all } }]
${QUEUE}
${clients('oak', 'oak', 'stop: 40s, body: 20kB')}
chaos: [{ at: 2s, throttle: { from: oak, to: elm, bandwidth: 256kbit }, for: 60s }]`);
  expect(answer.service_effects?.map(({ kind }) => kind)).toContain('slow_confirms');
  expect(answer.sentence).not.toContain('longest wait');
});

test.each([
  ['a consumer that is slower than its publisher', 'processing_time: 1s, prefetch: 100', 1],
  ['one that acknowledges automatically', 'processing_time: 1s, ack: auto', 1],
  ['one that is behind for longer than the scenario lasts', 'processing_time: 5s, prefetch: 100', 1],
  ['a quick one that starts late', 'processing_time: 10ms, start: 25s', 0],
])('the backlog of %s is mentioned at most once', (_, consume, mentions) => {
  const { answer } = simulateResult(`nodes: [oak]
${QUEUE}
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 2/s, stop: 20s } }
  - { name: printer, consume: { queue: tickets, ${consume} } }`);
  const sentences = [...listHeadlines(answer), ...(answer.service_effects ?? [])].map(
    ({ sentence }) => sentence,
  );
  expect(sentences.filter((text) => text.includes('fell behind'))).toHaveLength(mentions);
});

test('nodes that end out of contact are named, although none reports a partition', () => {
  const { answer } = simulateResult(`nodes: [oak, elm, ash]
net_ticktime: 5s
queues: [{ name: tickets, type: quorum, declare_on: oak }]
${clients('oak', 'oak')}
chaos: [{ at: 2s, partition: [ash] }]`);
  expect(answer.service_effects?.map(({ sentence }) => sentence)).toContain(
    'ash is running, but out of contact with the rest of the cluster.',
  );
});

test('tables repeat the count of the headline, and metrics that differ come with the reason', () => {
  const result = simulateResult(`nodes: [oak]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 10/s, stop: 2s, confirms: true } }
  - { name: printer, consume: { queue: tickets, prefetch: 1, processing_time: 1s } }
chaos: [{ at: 3.5s, kill_client: printer }]`);
  expect(result.messages.duplicated).toBe(1);
  expect(result.scorecard.duplicates).toBe(0);
  expect(explainDeliveryCounts(result)).toContain(
    'delivered 1 message more than once, and consumers processed none',
  );
});

test.each([
  ['autoheal restarts a node before it has noticed the partition', 128],
  ['autoheal follows a cascade of partial partitions', 278],
  ['autoheal restarts four of five nodes', 354],
  ['a mirror is promoted in a cascade of partial partitions', 398],
  ['no recorded wait explains why a publisher gets no more confirms', 433],
])('Why is complete when %s', (_, number) => {
  const { result } = simulate(parse(drawTextbookCase(51_277, number).text)[0]!);
  expect(result.answer.chain!.complete).toBe(true);
  expect(checkWhy(result)).toEqual([]);
});

test('a publisher that has finished is not said to get no confirms', () => {
  const { result } = simulate(parse(drawTextbookCase(4, 96).text)[0]!);
  expect(result.answer.sentence).toContain('was still waiting for confirms when the run ended');
  expect(checkWhy(result)).toEqual([]);
});

test('Why explains prefetched messages that a killed broker cannot redeliver', () => {
  const { answer } = simulateResult(`nodes: [oak]
queues: [{ name: tickets }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 5/s, stop: 3s, confirms: true, persistent: false } }
  - { name: printer, consume: { queue: tickets, processing_time: 1s } }
chaos: [{ at: 4s, kill: oak }, { at: 6s, start: oak }]`);
  expect(answer.why).toMatch(/^oak was killed.*no longer had them to redeliver\.$/);
  expect(answer.chain!.links.at(-1)!.settings.map(({ key }) => key)).toEqual(['persistent']);
});

test('persistent messages that a leader gives up in a split-brain are not called transient', () => {
  const { answer } = simulate(parse(drawTextbookCase(77_023, 20).text)[0]!).result;
  expect(answer.why).toContain('discarding the messages that only its side had');
});

test('a wait for confirms that is still open at the end is reported beside a longer one', () => {
  const waitCauses = summariseWaitCauses(simulate(parse(drawTextbookCase(51_277, 496).text)[0]!).result);
  expect(waitCauses.map(({ kind, until }) => [kind, until === null])).toEqual([
    ['not_published', true],
    ['long_wait', false],
  ]);
});
