// Promise: "Why" is the chain of records behind the worst impact, with the faults that it needed and its settings.
import { describe, expect, test } from 'vitest';
import type { Chain } from '../../../../sim/analysis/result/chain.ts';
import { listClaims } from '../../../../sim/analysis/causes/chain/blame.ts';
import { listWhyLines } from '../../../../sim/output/words/why-lines.ts';
import { confirmBlame } from '../../../../sim/runs/confirm-blame.ts';
import type { Override } from '../../../../sim/scenario/settings/overrides.ts';
import { assignBlame } from '../../../../sim/analysis/diagnosis/assign-blame.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { summariseWaitCauses } from '../../summarise-wait-causes.ts';
import type { FoundChain } from '../../../../sim/analysis/result/diagnosis.ts';
import { describeRun } from '../../../../sim/output/describe-run.ts';

function load(text: string, ...overrides: readonly Override[]) {
  return loadText('ops/shop.yaml', `name: shop\n${text}`, { overrides })[0]!;
}

function findChain(text: string, ...overrides: readonly Override[]): Chain {
  return simulate(load(text, ...overrides)).result.answer.chain!;
}

function confirmChain(text: string): Chain {
  const scenario = load(text);
  const run = simulate(scenario);
  const rounds = confirmBlame(scenario, run);
  for (let step = rounds.next(); ; step = rounds.next()) {
    if (step.done === true) return describeRun(run, { blame: step.value }).result.answer.chain!;
    for (const [nth, rerun] of step.value.scenarios.entries()) step.value.onRun(nth, simulate(rerun));
  }
}

const listKinds = ({ links }: Chain | FoundChain) => links.filter(({ key }) => key).map(({ kind }) => kind);
const listFaults = ({ links }: Chain) => links.flatMap(({ key, fault }) => (key && fault?.line) || []);
const listTimers = ({ links }: Chain) => links.flatMap(({ timers = [] }) => timers);
const listSettings = ({ links }: Chain) => links.flatMap(({ settings }) => settings);

const slowReconnect = `rabbitmq: "4.3"
nodes: [mq1, mq2, mq3]
queues: [{ name: jobs, type: quorum }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 1/s, stop: 60s, confirms: true, via: mq2 } }
  - { name: worker, consume: { queue: jobs, via: [mq1, mq2], reconnect: 40s } }
chaos:
  - { at: 14s, rolling_restart: [mq1] }
`;

describe('a stall', () => {
  test('goes back through the delay of the client to the fault', () => {
    expect(listWhyLines(findChain(slowReconnect))).toMatchInlineSnapshot(`
      [
        {
          "moment": "0:14",
          "text": "mq1 was restarted.",
        },
        {
          "moment": "0:14",
          "text": "mq1 closed the connection of "worker" (320 CONNECTION_FORCED).",
        },
        {
          "moment": "0:54",
          "text": "Client "worker" waited 40 s to reconnect (reconnect: 40s, line 7).",
        },
      ]
    `);
  });

  test('has the path but no line for a value from --set', () => {
    const path = 'workloads.worker.consume.reconnect';
    expect(findChain(slowReconnect, [path, '30s']).links.flatMap(({ settings }) => settings)).toEqual([
      { key: 'reconnect', path, value: '30s', file: null, line: null },
    ]);
  });

  test('names the node behind a proxy, not the proxy', () => {
    const text = slowReconnect.replace('via: [mq1, mq2]', 'via: lb');
    const { links } = findChain(`${text}proxies: [{ name: lb, balance: first, servers: [mq1, mq2] }]`);
    expect(links.find(({ kind }) => kind === 'connection_lost')?.actor).toBe('mq1');
  });

  test('of a shovel ends with its reconnect delay', () => {
    const chain = findChain(`nodes: { store: { cluster: store }, hq: { cluster: hq } }
queues: [{ name: sales, cluster: [store, hq] }]
parameters:
  - component: shovel
    name: up
    value: { src-uri: "amqp://", src-queue: sales, dest-uri: "amqp://hq", dest-queue: sales, reconnect-delay: 0 }
workloads: [{ name: till, publish: { routing_key: sales, via: store, rate: 1/s, stop: 30s, confirms: true } }]
chaos: [{ at: 5s, kill: hq }, { at: 8s, start: hq }]`);
    expect(listKinds(chain)).toEqual(['fault_began', 'link_terminated', 'wait_no_restart']);
    expect(listTimers(chain)).toMatchObject([{ path: 'parameters.up.value.reconnect-delay', line: 7 }]);
  });
});

test('expired messages go back to what kept their consumer away, with the policy that set the TTL', () => {
  const chain = findChain(`nodes: [mq1]
policies: [{ name: short, pattern: jobs, definition: { message-ttl: 2000 } }]
queues: [{ name: jobs }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 2/s, stop: 20s, confirms: true } }
  - { name: worker, consume: { queue: jobs, reconnect: 8s } }
chaos: [{ at: 5s, kill_client: worker }]`);
  expect(listKinds(chain)).toEqual(['fault_began', 'copy_ended', 'wait_reconnect']);
  expect(listSettings(chain).map(({ path }) => path)).toEqual([
    'policies.short.definition.message-ttl',
    'workloads.worker.consume.reconnect',
  ]);
});

describe('reruns without each fault', () => {
  const mirrored = `nodes: [mq1, mq2, mq3]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: nodes, ha-params: [mq1, mq2] } }]
queues: [{ name: jobs, declare_on: mq1 }]
workloads: [{ name: app, publish: { routing_key: jobs, via: mq1, messages: 10, start: 1s, confirms: true } }]
chaos:
  - { at: 2s, freeze: mq3, for: 1s }
  - { at: 4s, kill: mq2 }
  - { at: 5s, start: mq2 }
  - { at: 20s, kill: mq1 }
`;

  test('keep the fault that set the stage, and add neither a bystander nor a repair', () => {
    expect(listFaults(findChain(mirrored))).toEqual([8, 10]);
    expect(confirmChain(mirrored).confirmed).toBe(true);
    expect(listFaults(confirmChain(mirrored))).toEqual([8, 10]);
  });

  /** The impact goes without the freeze, to which no record leads, in the runs with these seeds. */
  function confirmByFreeze(isNeededWith: (seed: number) => boolean): Chain {
    const scenario = load(mirrored);
    const run = simulate(scenario);
    const healthy = simulate({ ...scenario, chaos: [] });
    const rounds = confirmBlame(scenario, run);
    let step = rounds.next();
    for (; step.done !== true; step = rounds.next())
      for (const [nth, { chaos, seed }] of step.value.scenarios.entries()) {
        const hasFreeze = chaos.some(({ action }) => action.verb === 'freeze');
        step.value.onRun(nth, hasFreeze || !isNeededWith(seed) ? run : healthy);
      }
    return describeRun(run, { blame: step.value }).result.answer.chain!;
  }

  test('add no fault that the records do not lead to, if the impact goes without it only by chance', () => {
    const chain = confirmByFreeze((seed) => seed === load(mirrored).seed);
    expect(listFaults(chain)).toEqual([]);
    expect(chain).toMatchObject({ complete: false, attribution: { cause: 'unknown' } });
  });

  test('add the fault without which the impact goes with every seed', () => {
    expect(listFaults(confirmByFreeze(() => true))).toEqual([7]);
  });

  test('keep a fault although another one would have sufficed', () => {
    const chain = confirmChain(`nodes: [mq1, mq2]
queues: [{ name: jobs }]
workloads: [{ name: app, publish: { routing_key: jobs, rate: 1/s, stop: 30s, confirms: true } }]
chaos:
  - { at: 2s, fill_memory: mq1 }
  - { at: 6s, fill_memory: mq2 }`);
    expect(listFaults(chain)).toEqual([6]);
  });
});

test('what followed from a cleared fault stays in "Why" only if it recurs without the fault', () => {
  const scenario = load(slowReconnect);
  const { result, faults = [] } = simulate(scenario);
  const chain = result.diagnosis.chain!;
  const [, closed, reconnected] = listKinds(chain);
  const cleared = new Map(listClaims(result, scenario.workloads).map((claim) => [claim, []]));
  const listKept = (links: FoundChain['links']) => {
    const evidence = { confirmed: true, findChainWithout: () => ({ ...chain, links }) };
    return listKinds(assignBlame(result, faults, cleared, evidence).diagnosis.chain!);
  };
  expect(listKept(chain.links)).toEqual([closed, reconnected]);
  expect(listKept(chain.links.filter(({ kind }) => kind !== closed))).toEqual([reconnected]);
});

describe('jobs', () => {
  const createScenario = (queues: string, consume: string) => `rabbitmq: "4.3"
nodes: [mq1]
queues: ${queues}
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 10/s, stop: 60s, confirms: true } }
  - { name: worker, consume: { queue: jobs, ${consume} } }
`;
  const plain = '[{ name: jobs }]';
  const listKeys = (chain: Chain) => listSettings(chain).map(({ key }) => key);

  test('that are left behind name the stop of their consumer, if they break a guarantee', () => {
    const text = `${createScenario(plain, 'stop: 20s')}expect: { guarantee: at_least_once }`;
    expect(listKeys(findChain(text))).toEqual(['stop']);
  });

  test('that pile up name the pace of their consumer', () => {
    const chain = findChain(createScenario(plain, 'prefetch: 1, processing_time: 2s'));
    expect(listKeys(chain)).toEqual(['processing_time', 'prefetch']);
  });

  test('that are parked go back to the rejection', () => {
    const deadLettering = '{ x-dead-letter-exchange: "", x-dead-letter-routing-key: dead }';
    const queues = `[{ name: jobs, arguments: ${deadLettering} }, { name: dead }]`;
    const { links } = findChain(createScenario(queues, 'fail: 20%, requeue: false'));
    expect(links.map(({ kind }) => kind)).toContain('reject_sent');
  });
});

describe('a consumer that never acknowledges', () => {
  const hung = (version: string, more = '') => `rabbitmq: "${version}"
nodes: [mq1]
queues: [{ name: jobs }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 2/s, stop: 20s } }
  - { name: hung, consume: { queue: jobs, prefetch: 2, ack: never, reconnect: never } }
${more}`;

  test.each([
    ['4.2', ''],
    ['4.3', 'HAZ4-22'],
  ])('stalls its queue on %s, with the hazard "%s"', (version, hazard) => {
    expect(summariseWaitCauses(simulate(load(hung(version))).result)).toMatchObject([
      { hazard, rule: 'BRK-28' },
    ]);
  });

  test('explains nothing once another consumer has processed its messages', () => {
    const more = '  - { name: worker, consume: { queue: jobs } }\nchaos: [{ at: 25s, kill_client: hung }]';
    const text = hung('4.3', more).replace('reconnect: never', 'reconnect: 2s');
    const { notes } = simulate(load(text)).result;
    expect(notes).toMatchObject([{ kind: 'never_acknowledged', is_reason: false }]);
  });
});

describe('a chain on one node', () => {
  const describeQueue = (queue: string, workload: string, more = '') => `nodes: [mq1]
exchanges: [{ name: dead, type: direct }]
queues: [{ name: jobs, ${queue} }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 1/s, stop: 20s, via: mq1 } }
  - { name: worker, ${workload} }
${more}`;

  test('begins with the handler that blocked heartbeats', () => {
    const worker = 'consume: { queue: jobs, heartbeat: 2s, blocks_heartbeats: true, processing_time: 20s }';
    const { links } = findChain(describeQueue('durable: true', worker, 'settle: 2m'));
    expect(links[0]).toMatchObject({
      kind: 'handler_blocking',
      settings: [{ key: 'blocks_heartbeats', line: 7 }],
    });
  });

  test('ends with the exchange that had no binding for the dead letters', () => {
    const text = describeQueue(
      'arguments: { x-dead-letter-exchange: dead }',
      'consume: { queue: jobs, poison: 50% }',
    );
    expect(findChain(text).links.at(-1)?.text).toContain('"dead"');
  });

  test('finds the line of a framework setting that is written with dots', () => {
    const worker =
      'consume: { queue: jobs, client: symfony, poison: 50%, settings: { retry_strategy.max_retries: 0 } }';
    expect(listSettings(findChain(describeQueue('durable: true', worker)))).toContainEqual(
      expect.objectContaining({ key: 'settings.retry_strategy.max_retries', line: 7 }),
    );
  });

  test('goes back from a consumer timeout to the delivery that was never settled', () => {
    const worker = 'consume: { queue: jobs, poison: 20%, refuse_with: nothing, reconnect: never }';
    const chain = findChain(describeQueue('durable: true', worker, 'settle: 40m'));
    expect(listKinds(chain)).toContain('delivery_ignored');
  });

  test('names the offset that a stream consumer does not track', () => {
    const worker = 'consume: { queue: jobs, prefetch: 10, arguments: { x-stream-offset: first } }';
    const chain = findChain(
      describeQueue('type: stream', worker, 'chaos: [{ at: 5s, kill_client: worker }]'),
    );
    expect(listSettings(chain).map(({ path }) => path)).toContain('workloads.worker.consume.track_offset');
  });

  test('explains a polling client whose queue is gone', () => {
    const chaos = 'chaos: [{ at: 5s, rolling_restart: [mq1], downtime: 1s }]\nsettle: 30s';
    const text = `rabbitmq: "3.13"\n${describeQueue('durable: false', 'get: { queue: jobs, every: 1s }', chaos)}`;
    expect(summariseWaitCauses(simulate(load(text)).result)).toContainEqual(
      expect.objectContaining({ kind: 'not_consumed', clients: ['worker'], fault: { line: 9, time: 5 } }),
    );
  });
});

test('a queue that no mirror may take over names the policy keys', () => {
  const chain = findChain(`rabbitmq: "3.13"
nodes: [mq1, mq2]
queues: [{ name: jobs }]
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
workloads: [{ name: app, publish: { routing_key: jobs, rate: 1/s, stop: 30s, via: [mq1, mq2] } }]
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: mq2 }
  - { at: 5s, rabbitmqctl: start_app, on: mq2 }
  - { at: 20s, rabbitmqctl: stop_app, on: mq1 }
`);
  expect(listKinds(chain)).toContain('queue_down');
  expect(listSettings(chain).map(({ key }) => key)).toContain('ha-sync-mode');
});

test('a node that its preStop hook stops leads back to the deletion of its pod', () => {
  const chain = findChain(`rabbitmq: "3.10"
nodes: { kind: StatefulSet, replicas: 2, chart: "8.24" }
queues: [{ name: jobs }]
workloads: [{ name: app, publish: { routing_key: jobs, rate: 1/s, stop: 5s, persistent: false } }]
chaos: [{ at: 10s, kubectl: delete pod rabbitmq-0 }]
`);
  expect(listFaults(chain)).toEqual([6]);
});

test('a green run says why the setup keeps disconnecting a client', () => {
  const text = `rabbitmq: "4.3"
nodes: [mq1]
queues: [{ name: jobs }]
proxies: [{ name: lb, options: [timeout client 30s, timeout server 30s] }]
workloads:
  - { name: app, publish: { routing_key: jobs, rate: 0.02/s, stop: 3m } }
  - { name: worker, consume: { queue: jobs, via: lb, heartbeat: 0s } }
`;
  const explain = (yaml: string) => simulate(load(yaml)).result.answer.why;
  expect(explain(text)).toMatch(/"worker".*line 5\).* sends no heartbeats \(heartbeat: 0s, line 8\)/);
  expect(explain(text.replace('heartbeat: 0s', 'heartbeat: 10s'))).toBe('');
});

test('the step that raised an alarm keeps the blame if the blocked publisher is killed later', () => {
  const chain = confirmChain(`nodes: 1
disk: 10GB
queues: [{ name: q }]
workloads: [{ name: app, publish: { routing_key: q, rate: 1/s, start: 8s, stop: 50s, confirms: true, reconnect: never } }]
chaos:
  - { at: 1s, rabbitmqctl: set_disk_free_limit 50GB }
  - { at: 30s, kill_client: app }`);
  expect(listKinds(chain)).toEqual(['fault_began', 'alarm_set']);
  expect(chain.complete).toBe(true);
});

test.each([
  [', for: 30s', /only one replica.*\(members: \[a\], line 3\)/],
  ['', /only one replica/],
])('a quorum queue with one member has no quorum to lose: kill%s', (length, expected) => {
  const chain = findChain(`nodes: [a, b, c]
queues: [{ name: q, type: quorum, members: [a] }]
workloads: [{ name: app, publish: { routing_key: q, via: b, rate: 1/s, stop: 50s, confirms: true } }]
chaos: [{ at: 5s, kill: a${length} }]`);
  expect(
    listWhyLines(chain)
      .map(({ text }) => text)
      .join(' '),
  ).toMatch(expected);
});
