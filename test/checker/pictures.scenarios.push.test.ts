// The replay and the charts state only what the history knows, and the checker notices when they do not.
import { describe, expect, test } from 'vitest';
import { chartWaits } from '../../reports/views/wait-bars.ts';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import {
  findCaption,
  findEntryAt,
  isWithin,
  type Replay,
  type ReplayNode,
} from '../../reports/replay/replay.ts';
import { getRoleAt } from '../../reports/replay/node-words.ts';
import type { QueueLane } from '../../sim/output/report-data/format/run-report.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { openTrace } from '../../bench/checker/page.ts';
import { checkPictures } from '../../bench/checker/pictures.ts';
import { listAffectedMessages } from '../../reports/replay/affected.ts';
import { loadFile, loadText, simulate } from '../simulation.ts';

const S = 1_000_000;

function drawPictures(scenario: Scenario) {
  const run = simulate(scenario, { seed: scenario.seed, forReport: true });
  const report = run.report!('');
  const replay = buildReplay(report);
  const claims = (drawn: Parameters<typeof checkPictures>[2]): readonly string[] =>
    checkPictures(scenario, { history: run.history, report: () => report }, drawn).map(({ claim }) => claim);
  const checkReplay = (change: Partial<Replay>) => claims({ replay: { ...replay, ...change } });
  return {
    report,
    replay,
    claims,
    withReplay: checkReplay,
    checkNode: (name: string, change: Partial<ReplayNode>) =>
      checkReplay({
        nodes: replay.nodes.map((node) => (node.name === name ? { ...node, ...change } : node)),
      }),
    checkLane: (change: Partial<QueueLane>) =>
      claims({ lanes: { ...report, queueLanes: [{ ...report.queueLanes[0]!, ...change }] } }),
    node: (name: string) => replay.nodes.find((node) => node.name === name)!,
    captionAt: (us: number) => findCaption(replay, us),
  };
}

function picturesWith(chaos: string, queue = 'type: quorum') {
  const text = `name: pictures
rabbitmq: "4.3"
nodes: [east, north, west]
queues: [{ name: invoices, ${queue}, declare_on: east }]
workloads:
  - { name: till, publish: { routing_key: invoices, via: [east, north], rate: 50/s, stop: 90s, confirms: true, republish_unconfirmed: true, heartbeat: 10s } }
  - { name: books, consume: { queue: invoices, via: [east, west], prefetch: 20, processing_time: 18ms, heartbeat: 10s } }
chaos: ${chaos}
`;
  return drawPictures(loadText('pictures.yaml', text)[0]!);
}

describe('the leader of a quorum queue loses power', () => {
  const { report, replay, claims, withReplay, checkNode, checkLane, node, captionAt } = picturesWith(
    '[{ at: 20s, power_off: east }, { at: 70s, start: east }]',
  );
  const lane = report.queueLanes[0]!;
  const electedUs = lane.leaders[1]!.fromUs;

  test('the pictures are true', () => {
    expect(withReplay({})).toEqual([]);
  });

  test('a long election is not a lost quorum', () => {
    expect(electedUs).toBeGreaterThan(25 * S);
    expect(getRoleAt(node('north'), 20 * S)).toBe('voter');
    expect(
      checkNode('north', {
        roles: [
          [0, 'replica'],
          [20 * S, 'no_majority'],
        ],
      }),
    ).toContain('frame: north has the role no_majority');
  });

  test('the worst moment lies within the wait', () => {
    for (const { waits } of replay.clients) expect(isWithin(waits, replay.worstUs)).toBe(true);
    expect(withReplay({ worstUs: 45 * S })).toEqual(['the worst moment is 45 s']);
  });

  test('the caption is the last key event, with its own time', () => {
    expect(captionAt(10 * S)).toBe('No key event yet');
    expect(captionAt(21 * S)).toMatch(/^Key event at 0:20: east .*power/);
    expect(captionAt(electedUs)).toContain(report.story.find(({ timeUs }) => timeUs === electedUs)!.sentence);
  });

  test('a dead node does not get the backlog of the new leader', () => {
    const { pile } = node(lane.leaders[1]!.node);
    expect(findEntryAt(node('east').pile, 50 * S)![1]).toBeLessThan(findEntryAt(pile, 50 * S)![1]);
    expect(checkNode('east', { pile })).toEqual(['frame: the backlog of east grows']);
  });

  test('a dead node is no follower', () => {
    const follower = { node: 'east', fromUs: electedUs, toUs: 70 * S, synchronised: true };
    expect(checkLane({ mirrors: [...lane.mirrors, follower] })).toEqual([
      'chart of invoices: east has a synchronised replica',
    ]);
  });

  test('the time axis marks duplicates no earlier than the timeline does', () => {
    const { cells, causes } = report.timelines;
    const line = report.story.find(
      ({ because }) => because?.message === cells.find(({ kind }) => kind === 'duplicated')!.example,
    )!;
    expect(cells.find(({ kind }) => kind === 'duplicated')!.atUs).toBeGreaterThanOrEqual(line.timeUs);
    const moved = cells.map((cell) => ({ ...cell, atUs: S }));
    expect(claims({ timelines: { ...report.timelines, causes, cells: moved } })).toEqual([
      'time axis: duplicates from 1 s',
    ]);
    expect(
      claims({ timelines: { ...report.timelines, causes, cells: [...cells, ...cells] } }),
    ).toContainEqual(expect.stringMatching(/^time axis: \d+ redelivered$/));
  });
});

describe('the leader of a quorum queue is partitioned from the majority', () => {
  const { report, replay, withReplay, checkLane } = drawPictures(
    loadFile('scenarios/partitions/quorum-leader-in-minority.yaml')[0]!,
  );

  test('the old leader is drawn as stale', () => {
    expect(withReplay({})).toEqual([]);
    const roles = replay.nodes.map((node) => getRoleAt(node, 30 * S));
    expect(roles.toSorted()).toEqual(['leader', 'replica', 'stale_leader']);
  });

  test('a follower that hears no leader is not charted as synchronised', () => {
    const mirrors = report.queueLanes[0]!.mirrors.map((span) => ({ ...span, isUnreachable: false }));
    expect(checkLane({ mirrors })).toContain('chart of orders: rabbit2 has a synchronised replica');
  });
});

test.each(['quorum', 'stream'])(
  'a %s that keeps its leader but not its followers has lost quorum',
  (type) => {
    const { replay, withReplay } = picturesWith(
      '[{ at: 20s, kill: north }, { at: 20s, kill: west }]',
      `type: ${type}`,
    );
    expect(replay.nodes.find(({ name }) => name === 'east')!.conditions).toMatchObject([
      { kind: 'no quorum', fromUs: 20 * S },
    ]);
    expect(withReplay({})).toEqual([]);
  },
);

test('a removed member is no follower, and no longer counts for the majority', () => {
  const { report, withReplay } = picturesWith(
    '[{ at: 10s, rabbitmq-queues: delete_member invoices rabbit@west, on: east }, { at: 20s, kill: north }]',
  );
  const { mirrors, majorities } = report.queueLanes[0]!;
  expect(mirrors.findLast(({ node }) => node === 'west')!.toUs).toBeLessThan(15 * S);
  expect(majorities!.at(-1)).toMatchObject({ fromUs: 20 * S, members: ['east', 'north'], withMajority: [] });
  expect(withReplay({})).toEqual([]);
});

test('stopped members are no followers, and cost the majority until they start again', () => {
  const { report, withReplay } = picturesWith(
    '[{ at: 10s, stop_member: { queue: invoices, on: west }, for: 20s }, { at: 20s, kill: north }]',
  );
  const { mirrors } = report.queueLanes[0]!;
  expect(
    mirrors.filter(({ node, fromUs, toUs }) => node === 'west' && fromUs < 25 * S && toUs > 11 * S),
  ).toEqual([]);
  expect(report.queueLanes[0]!.majorities).toContainEqual(
    expect.objectContaining({ fromUs: 20 * S, withMajority: [] }),
  );
  expect(report.queueLanes[0]!.majorities!.at(-1)!.withMajority).toEqual(['east', 'west']);
  expect(withReplay({})).toEqual([]);
});

test.each(['HAZ4-12-deleted-because-it-did-not-answer', 'HAZ4-Q-55-deleted-replica-votes'])(
  'the pictures of %s are true',
  (name) => {
    expect(drawPictures(loadFile(`scenarios/hazards/${name}.yaml`)[0]!).withReplay({})).toEqual([]);
  },
);

function drawRun(workloads: string, chaos: string, queue = 'declare_on: east') {
  const text = `name: pictures
rabbitmq: "3.13"
nodes: [east, north, west]
queues: [{ name: invoices, ${queue} }]
workloads: ${workloads}
chaos: ${chaos}
`;
  return drawPictures(loadText('pictures.yaml', text)[0]!);
}

describe('a rolling restart takes down the node of a classic queue, and then that of its clients', () => {
  const restart = '[{ at: 5s, rolling_restart: [east, north], downtime: 5s, pause: 10s }]';

  test('calls that time out have a lane, and are neither lost nor partitioned', () => {
    const { report, replay, claims, checkNode } = drawRun(
      `[{ name: till, rpc: { queue: invoices, via: north, rate: 5/s, stop: 15s, timeout: 1s } },
        { name: books, rpc: { role: server, queue: invoices, via: west } }]`,
      restart,
    );
    expect(claims({})).toEqual([]);
    expect(report.timelines.cells.map(({ kind }) => kind)).toContain('timed out');
    expect(replay.nodes.flatMap(({ losses }) => losses)).toEqual([]);
    expect(checkNode('north', { losses: [{ atUs: 0, messages: 1, fallsUs: S }] })).toContain('frame: 1 lost');

    const [first] = report.clusterMoments;
    const alone = Object.entries(first!.nodes).map(
      ([node, view]) => [node, { ...view, running: [node] }] as const,
    );
    expect(claims({ moments: [{ timeUs: 12 * S, nodes: Object.fromEntries(alone) }] })).toEqual([
      'cluster status: the cluster is partitioned',
    ]);
  });

  test('messages for the missing queue are lost while it is down', () => {
    const { report, replay, claims } = drawRun(
      `[{ name: till, publish: { routing_key: invoices, via: north, rate: 5/s, stop: 30s } },
        { name: books, consume: { queue: invoices, via: west } }]`,
      restart,
    );
    const down = report.queueLanes[0]!.states.find(({ state }) => state !== 'running')!;
    const times = [
      ...report.timelines.cells.filter(({ kind }) => kind === 'lost').map(({ atUs }) => atUs),
      report.story.find(({ because }) => because !== undefined)!.timeUs,
    ];
    expect(times.length).toBeGreaterThan(10);
    expect(times.filter((us) => us < down.fromUs - S || us > down.toUs)).toEqual([]);
    expect(replay.nodes.flatMap(({ losses }) => losses)).toHaveLength(1);
    expect(listAffectedMessages(report)).toMatchObject([{ isInFlight: true }]);
    expect(claims({})).toEqual([]);
  });
});

test('the trace of a redelivered message has the commit before the confirm, and the kill before the requeue', () => {
  const { report, claims } = drawRun(
    `[{ name: till, publish: { routing_key: invoices, via: east, rate: 5/s, stop: 5s, confirms: true } },
      { name: books, consume: { queue: invoices, via: west, prefetch: 10, processing_time: 1s } }]`,
    '[{ at: 3s, kill_client: books }]',
    'type: quorum, declare_on: east',
  );
  const { steps } = openTrace(report)!.trace;
  const shown = new Set(['confirmed', 'fault_began', 'connection_lost', 'copy_requeued']);
  const order = steps
    .filter(({ record, what }) => shown.has(record) || what.includes('majority'))
    .map(({ record }) => record);
  expect(order).toEqual(['copy_stored', 'confirmed', 'fault_began', 'connection_lost', 'copy_requeued']);
  expect(claims({})).toEqual([]);
  const fromChannel = { direction: 'from', node: '', process: 'channel' } as const;
  expect(claims({ steps: report.flow.kinds.map((kind) => ({ ...kind, peer: fromChannel })) })).toHaveLength(
    2,
  );
});

test('the wait of one client is not drawn as that of its whole workload', () => {
  const { report } = drawRun(
    '[{ name: till, count: 2, publish: { routing_key: "invoices{n}", via: north, rate: 2/s, stop: 15s, confirms: true } }]',
    '[{ at: 3s, freeze: east, for: 5s }]',
    'declare_on: east }, { name: invoices1, declare_on: east }, { name: invoices2, declare_on: west',
  );
  expect(report.clientLanes[0]!.waits).toMatchObject([{ kind: 'stalled', isPartial: true }]);
  expect(chartWaits(report).at(-1)!.sentence).toMatch(/^Some clients of "till"/);
  expect(report.story.map(({ sentence }) => sentence)).toContainEqual(expect.stringMatching(/^Some clients/));
});

test('turns that fast-forward leaves out are drawn during the alarm that blocked them', () => {
  const text = `name: pictures
rabbitmq: "4.3"
fast_forward: true
nodes: [east]
disk: 200MB
config: { disk_free_limit.absolute: 100MB }
queues: [{ name: invoices }]
workloads:
  - { name: till, publish: { routing_key: invoices, rate: 10/s, body: 1MB, stop: 3m, confirms: true } }
  - { name: books, consume: { queue: invoices, prefetch: 10, start: 2m } }
`;
  const { timelines, alarms } = simulate(loadText('pictures.yaml', text)[0]!, { forReport: true }).report!(
    '',
  );
  const times = timelines.cells.filter(({ kind }) => kind === 'never sent').map(({ atUs }) => atUs);
  const during = times.filter((us) => alarms.some(({ fromUs, toUs }) => fromUs <= us && us < toUs));
  expect(during.length).toBeGreaterThan(100);
  expect(times.length - during.length).toBeLessThanOrEqual(1);
});

test('a superseded writer that is elected again before it has stepped down leads from then on', () => {
  const text = `name: pictures
rabbitmq: "4.0"
seed: 45
nodes: [mq1, mq2, mq3]
cluster_partition_handling: autoheal
net_ticktime: 5s
queues: [{ name: payments, type: stream, declare_on: mq1 }]
workloads:
  - { name: checkout, publish: { routing_key: payments, via: [mq1, mq2, mq3], rate: 10/s, stop: 135s, confirms: true } }
  - { name: ledger, consume: { queue: payments, via: [mq1, mq3, mq2], prefetch: 10, processing_time: 50ms } }
chaos: [{ at: 15s, partition: [[mq1], [mq2, mq3]], for: 90s }]
`;
  const { report, claims } = drawPictures(loadText('pictures.yaml', text)[0]!);
  const { leaders } = report.queueLanes[0]!;
  const stale = leaders.filter(({ isStale }) => isStale);
  const listAt = (spans: typeof leaders, us: number) =>
    spans
      .filter(({ fromUs, toUs }) => fromUs <= us && us < toUs)
      .map(({ node }) => node)
      .toSorted();
  expect([60 * S, 120 * S].map((us) => [listAt(leaders, us), listAt(stale, us)])).toEqual([
    [['mq1', 'mq2'], ['mq1']],
    [['mq1'], []],
  ]);
  expect(claims({})).toEqual([]);
});

test('two waits with a delivery between them are two bars', () => {
  const text = `name: pictures
rabbitmq: "3.10"
seed: 11
nodes: [mq1, mq2]
cluster_partition_handling: autoheal
net_ticktime: 5s
queues: [{ name: payments, type: stream, declare_on: mq1 }]
workloads:
  - { name: checkout, publish: { routing_key: payments, via: mq2, rate: 10/s, stop: 90s, confirms: true, republish_unconfirmed: true } }
  - { name: ledger, consume: { queue: payments, via: [mq1, mq2], prefetch: 1, processing_time: 50ms } }
chaos: [{ at: 15s, partition: [[mq1], [mq2]], for: 45s }]
`;
  const { report } = drawPictures(loadText('pictures.yaml', text)[0]!);
  const bars = chartWaits(report).filter(({ clients, isWait }) => isWait && clients.includes('ledger'));
  expect(bars.map(({ labels: [label] }) => label)).toEqual([
    '"ledger" stalled for 45 s',
    '"ledger" stalled to the end',
  ]);
});
