/** Promise: each obstacle gets its own share of a wait, and no more. */
import { expect, test } from 'vitest';
import { shortenWhy } from '../../../../sim/output/words/shorten-why.ts';
import { describeWaitParts } from '../../../../sim/output/words/wait-lines.ts';
import { simulateResult } from '../../../language/one-run.ts';

const findWait = (service: string, text: string) =>
  simulateResult(text).answer.problems.find(({ key }) => key === `wait:${service}`)!;

test('a short answer does not give an unexplained part to the only named obstacle', () => {
  const problem = findWait(
    'booth',
    `rabbitmq: "4.0"
nodes: [ash]
queues: [{ name: quotes }]
workloads:
  - { name: booth, rpc: { role: client, queue: quotes, rate: 1/s, timeout: 5s, stop: 90s } }
  - { name: pricer, rpc: { role: server, queue: quotes, prefetch: 2, processing_time: 200ms } }
chaos: [{ at: 20s, fill_disk: ash, for: 35s }]`,
  );
  const block = { problems: [problem], titles: [], lines: [], wait: describeWaitParts([problem]) };
  const { wait } = shortenWhy({ blocks: [block], rest: [] }).blocks[0]!;
  expect(wait!.parts.map(({ isUnknown }) => isUnknown)).toEqual([false, true]);
});

test('a full queue that goes down explains the wait until then, and its outage the rest', () => {
  const { parts } = findWait(
    'picker',
    `rabbitmq: "4.0"
nodes: [ash]
queues: [{ name: crates, arguments: { x-max-length: 30, x-overflow: reject-publish } }]
workloads:
  - { name: picker, publish: { routing_key: crates, rate: 2/s, stop: 90s, confirms: true, persistent: false } }
  - { name: packer, consume: { queue: crates, prefetch: 3 } }
chaos: [{ at: 15s, crash: packer, for: 70s }, { at: 50s, kill: ash, for: 10s }]`,
  );
  expect(parts![0]).toMatchObject({ kind: 'obstacle', until: expect.closeTo(50, 0) });
  expect(parts!.map(({ kind }) => kind)).not.toContain('unknown');
});

test('a deletion after which nothing arrives is not called a partial explanation', () => {
  const { causes } = findWait(
    'bursar',
    `rabbitmq: "3.13"
nodes: [ash]
exchanges: [{ name: loans, type: fanout }]
queues: [{ name: fines, type: quorum }, { name: notices }]
bindings: [{ source: loans, destination: fines }, { source: loans, destination: notices }]
workloads:
  - { name: desk, publish: { exchange: loans, rate: 1/s, stop: 60s, confirms: true } }
  - { name: bursar, consume: { queue: fines, declare: { type: quorum }, reconnect: 8s } }
chaos: [{ at: 10s, amqp: { queue.delete: { queue: fines } } }]`,
  );
  expect(causes).toMatchObject([{ text: 'Queue "fines" was deleted.' }]);
});

test('a second reconnect delay names the closed channel that made it necessary', () => {
  const { parts } = findWait(
    'board',
    `rabbitmq: "4.2"
nodes: [ash, yew, fig]
queues: [{ name: positions, type: stream, declare_on: ash }]
workloads:
  - { name: gps, publish: { routing_key: positions, via: ash, rate: 2/s, stop: 70s, confirms: true } }
  - { name: board, consume: { queue: positions, via: fig, prefetch: 20, reconnect: 5s } }
chaos: [{ at: 30s, kill: fig, for: 20s }]`,
  );
  expect(parts!.at(-1)!.text).toContain('the broker closed the channel in between');
});
