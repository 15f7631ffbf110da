/** Claims that the answer checker refuted in random experiments: steps blamed wrongly, and wrong metrics. */
import { expect, test } from 'vitest';
import { checkBlame } from '../../../../bench/checker/check-blame.ts';
import { RunRecording } from '../../../../bench/checker/recording.ts';
import { simulateResult } from '../../../language/one-run.ts';
import { measureLongestWait, findLongestWait } from '../../../../sim/analysis/result/waits.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import { loadFile, loadText } from '../../../simulation.ts';

const unreachableNode = (step: string): string => `
rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: orders, type: quorum, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq2, rate: 1/s, start: 1.5s, stop: 13s, reconnect: never } }
chaos:
  - { at: 0.6s, for: 4s, cut_clients: mq2 }
  - { at: 0.75s, ${step} }
`;

test('a wait without a known cause is blamed on the only fault, not on a later command', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(unreachableNode('rabbitmq-queues: quorum_status orders, on: mq1')),
  );
  expect(waitCauses[0]?.fault?.time).toBe(0.6);
});

test('a wait without a known cause is not blamed on the latest of several faults', () => {
  const waitCauses = summariseWaitCauses(simulateResult(unreachableNode('for: 1s, cut: [mq1, mq2]')));
  expect(waitCauses[0]?.kind).toBe('not_published');
  expect(waitCauses[0]?.fault?.time).not.toBe(0.75);
});

test('a partial partition is blamed on the cut, not on a node that was killed meanwhile', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3, mq4, mq5]
net_ticktime: 3s
cluster_partition_handling: ignore
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, via: mq1, rate: 1/s, stop: 12s } }]
chaos:
  - { at: 3.2s, for: 4.85s, cut: [mq1, mq2] }
  - { at: 7.7s, kill: mq3 }
`),
  );
  expect(waitCauses.find(({ kind }) => kind === 'partitioned')?.fault?.time).toBe(3.2);
});

test('a node that cannot boot because its peer was reset names the reset', () => {
  const waitCauses = summariseWaitCauses(
    simulateResult(`
rabbitmq: "3.13"
nodes: [mq1, mq2]
chaos:
  - { at: 1s, rabbitmqctl: stop, on: mq1 }
  - { at: 5s, rabbitmqctl: stop_app, on: mq2 }
  - { at: 10s, rabbitmqctl: force_reset, on: mq2 }
  - { at: 15s, rabbitmqctl: start_app, on: mq2 }
  - { at: 20s, start: mq1 }
`),
  );
  const down = waitCauses.find(({ kind }) => kind === 'node_down');
  expect(down?.cause).toMatch(/^mq2 was reset, but mq1 still lists it/);
  expect(down?.fault?.time).toBe(10);
});

test('publishes to a frozen node are lost to the freeze if the publisher gave up before a stop took effect', () => {
  const { causes } = simulateResult(`
rabbitmq: "4.0"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, declare_on: mq1 }]
workloads:
  - name: shop
    publish: { routing_key: orders, via: mq3, rate: 50/s, start: 0.3s, stop: 10s, confirms: true, reconnect: never, heartbeat: 1s }
chaos:
  - { at: 1.6s, for: 2.85s, freeze: mq3 }
  - { at: 3.3s, rolling_restart: [mq3], downtime: 1s }
`);
  expect(causes).toMatchObject([{ hazard: 'HAZ-23', fault: { time: 1.6 } }]);
});

test('the checker accepts that a stop loses publishes that an alarm had only blocked', () => {
  const [scenario] = loadText(
    'checked.yaml',
    `
name: checked
rabbitmq: "4.0"
nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq1, rate: 8/s, stop: 9s } }
chaos:
  - { at: 1s, fill_memory: mq1 }
  - { at: 5s, rabbitmqctl: stop_app, on: mq1 }
`,
  );
  const recording = new RunRecording(scenario!);
  const { result } = recording.run;
  expect(result.causes[0]).toMatchObject({ hazard: 'HAZ-23', fault: { time: 5 } });
  expect(checkBlame(result, recording)).toEqual([]);
});

test('duplicates that follow from nacks are not blamed on a move of the publisher', () => {
  const { causes } = simulateResult(`
rabbitmq: "3.12"
nodes: [mq1, mq2]
exchanges: [{ name: events, type: fanout }]
queues: [{ name: orders }, { name: audit, arguments: { x-max-length: 0, x-overflow: reject-publish } }]
bindings: [{ source: events, destination: orders }, { source: events, destination: audit }]
workloads:
  - name: shop
    publish: { exchange: events, routing_key: any, via: mq2, rate: 2/s, stop: 4s, confirms: true, republish_unconfirmed: true }
  - { name: warehouse, consume: { queue: orders, via: mq1 } }
chaos:
  - { at: 2.65s, move_clients: { to: mq1 } }
settle: 5s
`);
  const duplicates = causes.find(({ hazard }) => hazard === 'HAZ-69');
  expect(duplicates?.messages).toBeGreaterThan(0);
  expect(duplicates?.fault).toBeUndefined();
});

test('an entry of causes names no step if different steps are behind its messages', () => {
  const { causes } = simulateResult(`
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
queues: [{ name: orders, durable: false, declare_on: mq2 }, { name: mails, durable: false, declare_on: mq3 }]
workloads:
  - { name: shop, publish: { routing_key: [orders, mails], via: mq1, rate: 4/s, start: 5s, stop: 8s } }
chaos:
  - { at: 1s, kill: mq2 }
  - { at: 2s, kill: mq3 }
`);
  expect(causes).toHaveLength(1);
  expect(causes[0]).not.toHaveProperty('fault');
});

test('publishes that a full queue refuses repeatedly did not outstay their time to live', () => {
  const { notes, messages } = simulateResult(`
rabbitmq: "3.12"
nodes: [mq1]
queues:
  - name: orders
    arguments:
      { x-message-ttl: 300, x-max-length: 0, x-overflow: reject-publish-dlx, x-dead-letter-exchange: "", x-dead-letter-routing-key: refused }
  - { name: refused }
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq1, rate: 2/s, stop: 5s, confirms: true, republish_unconfirmed: true } }
settle: 5s
`);
  expect(messages.published).toBeGreaterThan(0);
  expect(notes.map(({ kind }) => kind)).not.toContain('older_than_time_to_live');
});

test('the longest wait includes a short block of a publisher without confirms', () => {
  const result = simulateResult(`
rabbitmq: "4.1"
nodes: [mq1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq1, rate: 10/s, stop: 15s } }
chaos:
  - { at: 2s, for: 5s, fill_memory: mq1 }
`);
  expect(findLongestWait(result, 'unblock')?.clients).toEqual(['shop']);
  expect(measureLongestWait(result)).toBeGreaterThan(3);
});

test('the longest wait includes the backlog of one queue while another queue delivers', () => {
  const result = simulateResult(`
rabbitmq: "4.1"
nodes: [mq1, mq2]
queues: [{ name: orders, declare_on: mq1 }, { name: mails, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: [orders, mails], via: mq1, rate: 10/s, stop: 15s } }
  - { name: warehouse, consume: { queue: orders, via: mq1 } }
  - { name: mailer, consume: { queue: mails, via: mq2, prefetch: 1 } }
chaos:
  - { at: 2s, for: 5s, freeze: mq2 }
`);
  expect(findLongestWait(result, 'delivery')?.clients).toEqual(['mailer']);
  expect(measureLongestWait(result)).toBeGreaterThan(4);
});

test('a mirror that crashes over the separation of two other nodes is traced to that fault', () => {
  const file = 'scenarios/hazards/HAZ-88-dropped-mirror-is-promoted.yaml';
  const { chain, why } = new RunRecording(loadFile(file)[0]!, 15).run.result.answer;
  expect(why).toContain('restarted as an empty leader');
  expect(chain).toMatchObject({ complete: true });
  expect(chain!.links[0]!.fault?.time).toBe(4);
});

test('messages that are parked for two reasons are not all blamed on one', () => {
  const { answer } = new RunRecording(loadFile('scenarios/broker/dead-letter-reasons.yaml')[0]!).run.result;
  expect(answer.problems.find(({ kind, causes }) => kind === 'parked' && causes.length > 1)).toMatchObject({
    causes: [{ count: 50 }, { count: 10 }],
  });
});
