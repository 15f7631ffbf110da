// The scenario language for faults and their times, tested through whole scenarios.
import { describe, expect, test } from 'vitest';
import { complaintsAbout, selectEvents, simulateResult, runText, threeNodes, listTimes } from './one-run.ts';

const mirrored = 'policies: [{ name: ha, pattern: "^q$", definition: { ha-mode: all } }]\n';
const shop =
  'workloads: [{ name: shop, publish: { routing_key: q, rate: 10/s, stop: 20s, confirms: true } }]\n';

/** The nodes that one node lost and found again, in order. */
function seen(text: string, node: string): readonly string[] {
  return simulateResult(text)
    .timeline.filter(({ event, node: by }) => (event === 'nodedown' || event === 'nodeup') && by === node)
    .map(({ event, peer }) => `${event} ${peer as string}`);
}

describe('cuts', () => {
  test('a partition cuts nodes off from each other, but not from their clients', () => {
    const result = simulateResult(
      `${threeNodes}${shop}chaos: [{ at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]] }]\nsettle: 5s\n`,
    );
    expect(selectEvents(result, 'nodedown', { node: 'rabbit1' })).toHaveLength(2);
    expect(selectEvents(result, 'nodedown', { node: 'rabbit2', peer: 'rabbit3' })).toEqual([]);
    expect(selectEvents(result, 'connection_lost')).toEqual([]);
    expect(result.messages.confirmed).toBe(result.messages.published);
  });

  test('overlapping cuts of one link end with the last cut', () => {
    const result = simulateResult(`${threeNodes}chaos:
  - { at: 2s, cut: [rabbit1, rabbit2], for: 40s }
  - { at: 5s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }
settle: 10s
`);
    expect(result.duration).toBe(52);
    expect(listTimes(result, 'nodeup', { node: 'rabbit1', peer: 'rabbit3' })[0]).toBeLessThan(30);
    expect(listTimes(result, 'nodeup', { node: 'rabbit1', peer: 'rabbit2' })[0]).toBeGreaterThan(42);
  });

  test('a cut in one direction is first noticed by the node that hears nothing', () => {
    const result = simulateResult(
      `${threeNodes}chaos: [{ at: 2s, cut_one_way: [rabbit1, rabbit2], for: 30s }]\nsettle: 10s\n`,
    );
    const [deaf = 0] = listTimes(result, 'nodedown', { node: 'rabbit2', peer: 'rabbit1' });
    expect(deaf).toBeGreaterThan(8);
    expect(deaf).toBeLessThan(13);
    expect(selectEvents(result, 'nodeup', { node: 'rabbit2', peer: 'rabbit1' })).toHaveLength(1);
  });

  test('a heal ends the cuts of one link or of all links', () => {
    const healed = `${threeNodes}chaos:
  - { at: 2s, partition: [[rabbit1], [rabbit2, rabbit3]] }
  - { at: 20s, heal: [[rabbit2, rabbit1]] }
  - { at: 40s, heal: all }
settle: 10s
`;
    const result = simulateResult(healed);
    expect(listTimes(result, 'nodeup', { node: 'rabbit1', peer: 'rabbit2' })[0]).toBeLessThan(25);
    expect(listTimes(result, 'nodeup', { node: 'rabbit1', peer: 'rabbit3' })[0]).toBeGreaterThan(40);
  });

  test('a cut that is shorter than half the net ticktime stays unnoticed', () => {
    expect(seen(`${threeNodes}chaos: [{ at: 2s, cut: [rabbit1, rabbit2], for: 3s }]\n`, 'rabbit1')).toEqual(
      [],
    );
  });
});

describe('a reset', () => {
  test('a reset ends a connection between two nodes, and the nodes connect again', () => {
    const result = simulateResult(
      `${threeNodes}chaos: [{ at: 2s, reset: [rabbit2, rabbit3] }]\nsettle: 20s\n`,
    );
    const [down = 0] = listTimes(result, 'nodedown', { node: 'rabbit2', peer: 'rabbit3' });
    expect(down).toBeLessThan(2.1);
    expect(listTimes(result, 'nodeup', { node: 'rabbit2', peer: 'rabbit3' })[0]).toBeLessThan(6);
  });
});

describe('a degraded link', () => {
  const latencies = (fault: string, seconds = 40) =>
    simulateResult(
      `${threeNodes}${mirrored}${shop.replace('stop: 20s', `stop: ${seconds}s`)}chaos: [{ at: 2s, ${fault}, for: 5s }]\nsettle: 20s\n`,
    );

  test('a delay of a link raises the latency of confirms only while it lasts', () => {
    const { availability, messages } = latencies('delay: { between: [rabbit1, rabbit2], latency: 400ms }');
    expect(availability.confirm_latency_p99).toBeGreaterThan(0.7);
    expect(availability.confirm_latency_p50).toBeLessThan(0.05);
    expect(messages.confirmed).toBe(messages.published);
  });

  test('a link that drops packets sends them again, and no message is lost', () => {
    const { availability, messages } = latencies('drop: { between: [rabbit1, rabbit3], loss: 40% }');
    expect(availability.confirm_latency_p99).toBeGreaterThan(0.2);
    expect(messages.confirmed_lost + messages.unconfirmed_lost).toBe(0);
  });

  test('a narrow link delays confirms until its bandwidth is restored', () => {
    const { availability } = latencies('throttle: { between: [rabbit1, rabbit2], bandwidth: 10kbit }');
    expect(availability.confirm_latency_p99).toBeGreaterThan(1);
    expect(availability.confirm_latency_p99).toBeLessThan(5);
    expect(availability.confirm_latency_p50).toBeLessThan(0.05);
  });

  test('a heal ends the delay of a link', () => {
    const { availability } = simulateResult(
      `${threeNodes}${mirrored}${shop}chaos: [{ at: 2s, delay: { between: [rabbit1, rabbit2], latency: 400ms } }, { at: 4s, heal: all }]\nsettle: 5s\n`,
    );
    expect(availability.confirm_latency_p50).toBeLessThan(0.05);
  });
});

describe('a node', () => {
  const failover = (fault: string) =>
    simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, via: [rabbit3, rabbit2], rate: 10/s, stop: 60s, heartbeat: 5s } }
chaos: [{ at: 10s, ${fault} }]
settle: 5s
`);

  test('clients and other nodes notice a killed node at once', () => {
    const result = failover('kill: [rabbit3]');
    expect(listTimes(result, 'connection_lost')[0]).toBeLessThan(10.1);
    expect(listTimes(result, 'nodedown', { node: 'rabbit1', peer: 'rabbit3' })[0]).toBeLessThan(10.1);
  });

  test('other nodes notice a node without power by a tick, and clients by a heartbeat', () => {
    const result = failover('power_off: rabbit3');
    expect(listTimes(result, 'connection_lost')[0]).toBeGreaterThan(18);
    expect(listTimes(result, 'nodedown', { node: 'rabbit1', peer: 'rabbit3' })[0]).toBeGreaterThan(15);
    expect(result.nodes['rabbit3']?.state).toBe('down');
  });

  test('a frozen node is lost after the net ticktime, and stays frozen until it is unfrozen', () => {
    const result = simulateResult(`${threeNodes}chaos:
  - { at: 2s, freeze: rabbit3, for: 5s }
  - { at: 3s, freeze: rabbit3 }
  - { at: 25s, unfreeze: rabbit3 }
settle: 10s
expect:
  at: [{ time: 15s, nodes: { rabbit3: frozen } }, { time: end, nodes: { rabbit3: running } }]
`);
    expect(result.failures).toEqual([]);
    const [down = 0] = listTimes(result, 'nodedown', { node: 'rabbit1', peer: 'rabbit3' });
    expect(down).toBeGreaterThan(8);
    expect(down).toBeLessThan(14);
  });

  test('a node that is started while it still stops starts after its stop', () => {
    const result = simulateResult(`${threeNodes}chaos:
  - { at: 2s, rabbitmqctl: stop, on: rabbit2 }
  - { after: { event: node_stopped, node: rabbit2 }, start: rabbit2 }
settle: 20s
expect: { at: [{ time: end, nodes: { rabbit2: running } }] }
`);
    expect(result.failures).toEqual([]);
    expect(listTimes(result, 'node_started', { node: 'rabbit2' })).toHaveLength(1);
  });

  test('rolling_restart restarts one node after the other, with `downtime` and `pause`', () => {
    const result = simulateResult(
      `${threeNodes}chaos: [{ at: 2s, rolling_restart: [rabbit1, rabbit2], downtime: 3s, pause: 20s }]\nsettle: 5s\n`,
    );
    const [first = 0, second = 0] = listTimes(result, 'node_stopped');
    expect(first).toBeLessThan(3);
    expect(second - first).toBeGreaterThan(23);
    expect(second - first).toBeLessThan(24);
    expect(selectEvents(result, 'node_started')).toHaveLength(2);
    expect(result.nodes).toMatchObject({ rabbit1: { state: 'running' }, rabbit2: { state: 'running' } });
  });
});

describe('faults of a single process', () => {
  test('a crashed mirror comes back empty, and a crashed leader is replaced by a mirror', () => {
    const result = simulateResult(`${threeNodes}${mirrored}chaos:
  - { at: 5s, crash_queue: { queue: q, on: rabbit2 } }
  - { at: 15s, crash_queue: { queue: q, on: rabbit1 } }
settle: 5s
`);
    const events = result.timeline
      .filter(({ event }) => ['mirror_removed', 'mirror_added', 'queue_promoted'].includes(event))
      .map(({ time, event, node }) => `${Math.floor(time)} ${event} ${node as string}`);
    expect(events).toEqual([
      '5 mirror_removed rabbit2',
      '5 mirror_added rabbit2',
      '15 queue_promoted rabbit3',
      '15 mirror_added rabbit1',
    ]);
    expect(result.nodes['rabbit1']?.state).toBe('running');
  });

  test('a queue that crashes again and again ends in the state `crashed`', () => {
    const crashes = Array.from(
      { length: 7 },
      (_, index) => `  - { at: ${2000 + 600 * index}ms, crash_queue: { queue: q, on: rabbit1 } }\n`,
    ).join('');
    const result = simulateResult(`${threeNodes}chaos:\n${crashes}settle: 5s\n`);
    expect(result.queues['q']?.state).toBe('crashed');
  });

  test('a suspended node monitor pauses its node late (OVR-1)', () => {
    const result = simulateResult(`nodes: [rabbit1, rabbit2]
cluster_partition_handling: pause_minority
chaos:
  - { at: 2s, suspend: { process: rabbit_node_monitor, on: rabbit1 }, for: 20s }
  - { at: 3s, kill: rabbit2 }
settle: 10s
`);
    const [paused = 0] = listTimes(result, 'node_paused', { node: 'rabbit1' });
    expect(paused).toBeGreaterThan(22);
    expect(paused).toBeLessThan(23);
  });

  test('a process that the simulator does not model cannot be suspended', () => {
    expect(
      complaintsAbout(`${threeNodes}chaos: [{ at: 1s, suspend: { process: nobody, on: rabbit1 } }]\n`),
    ).toEqual(['5: suspending "nobody" is not modelled']);
  });
});

describe('a slow disk', () => {
  test('a slow disk delays the confirms of persistent messages while it lasts', () => {
    const { availability } = simulateResult(
      `${threeNodes}${shop}chaos: [{ at: 2s, slow_disk: { node: rabbit1, fsync: 400ms }, for: 5s }]\nsettle: 5s\n`,
    );
    expect(availability.confirm_latency_p99).toBeGreaterThan(0.3);
    expect(availability.confirm_latency_p50).toBeLessThan(0.2);
  });
});

describe('clients that are cut off', () => {
  test('clients that are cut off lose their node by a heartbeat, and nodes keep their connections', () => {
    const result = simulateResult(`${threeNodes}workloads:
  - { name: shop, publish: { routing_key: q, via: [rabbit1, rabbit2], rate: 10/s, stop: 60s, heartbeat: 5s } }
chaos: [{ at: 10s, cut_clients: rabbit1, for: 30s }]
settle: 5s
`);
    const [lost = 0] = listTimes(result, 'connection_lost');
    expect(lost).toBeGreaterThan(19);
    expect(lost).toBeLessThan(26);
    expect(selectEvents(result, 'connection_opened').at(-1)).toMatchObject({ node: 'rabbit2' });
    expect(selectEvents(result, 'nodedown')).toEqual([]);
  });
});

describe('times of chaos rows', () => {
  test('chaos rows of the same time run in the order of the file', () => {
    const last = (first: string, second: string): string | undefined =>
      simulateResult(
        `nodes: [rabbit1]\nchaos: [{ at: 1s, kill: rabbit1 }, { at: 5s, ${first} }, { at: 5s, ${second} }]\nsettle: 10s\n`,
      ).nodes['rabbit1']?.state;
    expect(last('start: rabbit1', 'kill: rabbit1')).toBe('down');
    expect(last('kill: rabbit1', 'start: rabbit1')).toBe('running');
  });

  test('a row with `after` runs when its event comes, plus the time in `plus`', () => {
    const result = simulateResult(`${threeNodes}chaos:
  - { at: 2s, kill: rabbit1 }
  - { after: { event: nodedown, node: rabbit2, peer: rabbit1, plus: 3s }, start: rabbit1 }
  - { after: { event: node_started, node: rabbit1, plus: 1s }, kill: rabbit1 }
settle: 10s
`);
    const [killed = 0, again = 0] = listTimes(result, 'node_killed');
    const [down = 0] = listTimes(result, 'nodedown', { node: 'rabbit2' });
    const [started = 0] = listTimes(result, 'node_started');
    expect(killed).toBe(2);
    expect(started).toBeGreaterThan(down + 3);
    expect(again).toBeCloseTo(started + 1, 5);
    expect(result.duration).toBeCloseTo(again + 10, 5);
  });

  test('a row with `after` can wait for the effect of the row before it', () => {
    const result = simulateResult(`${threeNodes}chaos:
  - { at: 2s, kill: rabbit1 }
  - { after: { event: node_killed, node: rabbit1, plus: 3s }, kill: rabbit2 }
settle: 1s
`);
    expect(listTimes(result, 'node_killed')).toEqual([2, 5]);
  });

  test('a row whose event comes too late never runs, and the run fails with its line', () => {
    const result = simulateResult(`${threeNodes}chaos:
  - { at: 2s, kill: rabbit1 }
  - { at: 3s, start: rabbit1 }
  - { after: { event: node_started, node: rabbit1 }, kill: rabbit2 }
settle: 1s
`);
    expect(result.verdict).toBe('failed');
    expect(result.failures).toMatchObject([{ line: 8, observed: 'never' }]);
    expect(result.nodes['rabbit2']?.state).toBe('running');
  });

  test('a nemesis draws its faults from the seed, and ends all of them', () => {
    const nemesis = (seed: number) =>
      simulateResult(
        `seed: ${seed}\n${threeNodes}chaos: [{ at: 0s, nemesis: { kinds: [kill, freeze, partition], every: 20s, lasting: [5s, 10s], until: 100s } }]\nsettle: 60s\n`,
      );
    const steps = (seed: number) => listTimes(nemesis(seed), 'nodedown');
    expect(steps(1)).toEqual(steps(1));
    expect(steps(1)).not.toEqual(steps(2));
    const states = Object.values(nemesis(1).nodes).map(({ state }) => state);
    expect(states).toEqual(['running', 'running', 'running']);
  });
});

describe('wipe_disk', () => {
  const returning = (config: string): ReturnType<typeof runText> =>
    runText(`rabbitmq: "4.3"
${threeNodes}${config}workloads: [{ name: shop, publish: { routing_key: q, messages: 20, confirms: true } }]
chaos:
  - { at: 5s, wipe_disk: rabbit1 }
  - { at: 10s, start: rabbit1 }
settle: 60s
`);

  test('wipe_disk kills a running node, and the messages on its disk are lost', () => {
    const { result, causeSentences } = returning('');
    expect(listTimes(result, 'node_killed', { node: 'rabbit1' })).toEqual([5]);
    expect(result.messages.confirmed_lost).toBe(20);
    expect(result.causes).toMatchObject([{ hazard: 'HAZ-17', fault: { line: 8 }, messages: 20 }]);
    expect(causeSentences[0]).toContain('rabbit1 lost its disk');
  });

  test('wipe_disk lets the first pod found a cluster of its own, and other pods join again', () => {
    const backend = 'config: { cluster_formation.peer_discovery_backend: k8s }\n';
    const { rabbit1, rabbit2 } = returning(backend).result.members;
    expect([rabbit1, rabbit2?.length]).toEqual([['rabbit1'], 3]);
    const listed = ['rabbit1', 'rabbit2', 'rabbit3'].map(
      (node, at) => `cluster_formation.classic_config.nodes.${at + 1}: ${node}`,
    );
    expect(returning(`config: { ${listed.join(', ')} }\n`).result.members['rabbit1']).toHaveLength(3);
  });
});
