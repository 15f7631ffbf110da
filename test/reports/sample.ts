/**
 * A sample report, based on a recorded run of a real cluster with autoheal and three nodes. rabbit1 has the queue's
 * leader and is cut off for twenty seconds. Times, counts and states come from the recording. The single messages are
 * invented, and their numbers match the counts.
 */
import { createRuns } from '../analysis/scorecard/create-runs.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { RunReport, TimelineStep } from '../../sim/output/report-data/format/run-report.ts';
import { buildFlow } from './sample-flow.ts';
import { lives } from './sample-lives.ts';
import { clusterMoments, sampleEvents } from './sample-moments.ts';
import { S, depth, latency, perSecond, us } from './sample-series.ts';
import { NO_WORK } from '../analysis/facts/jobs/sample-work.ts';
import { tabulateSample } from './sample-outcomes.ts';

const END_US = 46 * S;
const NODES = ['rabbit1', 'rabbit2', 'rabbit3'];

const SOURCE = `# yaml-language-server: $schema=../scenario.schema.json
name: t05-autoheal-minority-master
description: autoheal; [1] | [2,3] for 20 s with the leader on the side that is alone
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 5s
cluster_partition_handling: autoheal
policies:
  - { name: ha-all, pattern: "^ha\\\\.", definition: { ha-mode: all, ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }
workloads:
  - { name: pub1, publish: { exchange: "", routing_key: ha.q, via: rabbit1, rate: 50/s, start: 1s, stop: 36s, confirms: true } }
  - { name: pub2, publish: { exchange: "", routing_key: ha.q, via: rabbit2, rate: 50/s, start: 1s, stop: 36s, confirms: true } }
  - { name: con1, consume: { queue: ha.q, via: rabbit1, prefetch: 10, ack: manual, processing_time: 2ms, start: 1s } }
  - { name: con3, consume: { queue: ha.q, via: rabbit3, prefetch: 10, ack: manual, processing_time: 2ms, start: 1s } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 20s }   # longer than the net tick
settle: 10s

expect:
  messages:
    published: { min: 3000 }
    confirmed_lost: 0
    duplicated: { max: 10 }
  at:
    - { time: end, nodes: { rabbit1: running, rabbit2: running, rabbit3: running }, partitions: {} }
  timeline:
    - { event: autoheal_winner, winner: rabbit1 }
`;

const KEY_EVENTS: readonly (readonly [number, string])[] = [
  [
    8,
    'The links between rabbit1 and both rabbit2 and rabbit3 are cut. Nothing closes; confirms begin to wait for the mirrors.',
  ],
  [
    13.091,
    'rabbit1 takes rabbit3 and then rabbit2 for down (net tick), and goes on as the only replica of ha.q. 590 confirms are released.',
  ],
  [13.598, 'rabbit3 takes rabbit1 for down.'],
  [
    13.913,
    'rabbit2 does so too, and is promoted: ha.q now has two leaders. 297 messages of the old one are still in it.',
  ],
  [20.4, 'con3 is served by the new leader and works off the backlog of 600 messages.'],
  [28.002, 'The links are back.'],
  [29.602, 'rabbit1 and rabbit3 meet again and detect the partition; rabbit3 asks rabbit1 to heal it.'],
  [
    29.812,
    'Autoheal decides: rabbit1 wins, rabbit3 has to restart. rabbit2, not yet seen, counts to the winner\u2019s side.',
  ],
  [29.908, 'rabbit3 has stopped its application; con3 loses its connection.'],
  [30.6, 'rabbit3 boots and adds a mirror of ha.q to the leader on rabbit2.'],
  [30.621, 'A second autoheal begins and is aborted, since rabbit3 is taken for down.'],
  [30.632, 'rabbit3\u2019s mirror sees its leader go and is promoted.'],
  [30.636, 'rabbit1 stops its replica of ha.q, and with it 37 confirmed messages.'],
  [30.75, 'rabbit3 stops the last replica. ha.q is down for good; every further publish is refused.'],
];

const TIMELINE: RunReport['result']['timeline'] = [
  { time: 1.005, event: 'connection_opened', workload: 'pub1', node: 'rabbit1' },
  { time: 1.008, event: 'connection_opened', workload: 'con3', node: 'rabbit3' },
  { time: 13.087, event: 'rabbit_down', node: 'rabbit1', peer: 'rabbit3' },
  { time: 13.091, event: 'nodedown', node: 'rabbit1', peer: 'rabbit3', reason: 'net_tick_timeout' },
  { time: 13.093, event: 'nodedown', node: 'rabbit1', peer: 'rabbit2', reason: 'net_tick_timeout' },
  { time: 13.598, event: 'nodedown', node: 'rabbit3', peer: 'rabbit1', reason: 'net_tick_timeout' },
  { time: 13.912, event: 'nodedown', node: 'rabbit2', peer: 'rabbit1', reason: 'net_tick_timeout' },
  { time: 13.913, event: 'queue_promoted', queue: 'ha.q', node: 'rabbit2', synchronised: true },
  { time: 29.6, event: 'nodeup', node: 'rabbit1', peer: 'rabbit3' },
  { time: 29.601, event: 'partition_detected', node: 'rabbit1', peer: 'rabbit3' },
  { time: 29.602, event: 'autoheal_requested', node: 'rabbit3', of: 'rabbit1' },
  { time: 29.811, event: 'partition_detected', node: 'rabbit2', peer: 'rabbit1' },
  { time: 29.812, event: 'autoheal_winner', winner: 'rabbit1', losers: ['rabbit3'] },
  { time: 29.813, event: 'node_restarting', node: 'rabbit3', by: 'rabbit1' },
  {
    time: 29.878,
    event: 'connection_lost',
    workload: 'con3',
    node: 'rabbit3',
    code: 320,
    text: "CONNECTION_FORCED - broker forced connection closure with reason 'shutdown'",
  },
  { time: 29.908, event: 'node_stopped', node: 'rabbit3' },
  { time: 30.571, event: 'waiting_for_tables', node: 'rabbit3' },
  { time: 30.6, event: 'mirror_added', queue: 'ha.q', node: 'rabbit3' },
  { time: 30.621, event: 'autoheal_winner', winner: 'rabbit1', losers: ['rabbit3', 'rabbit2'] },
  { time: 30.622, event: 'autoheal_aborted', node: 'rabbit1', reason: 'rabbit3 down' },
  { time: 30.632, event: 'queue_promoted', queue: 'ha.q', node: 'rabbit3', synchronised: false },
  { time: 30.75, event: 'queue_down', queue: 'ha.q' },
  { time: 30.757, event: 'node_started', node: 'rabbit3' },
  { time: 30.882, event: 'connection_opened', workload: 'con3', node: 'rabbit3' },
];

const DOWN_QUEUE = {
  type: 'classic',
  state: 'down',
  master: 'rabbit3',
  mirrors: [],
  synchronised_mirrors: [],
  messages_ready: 0,
  messages_unacknowledged: 0,
} as const;

const ANSWER: RunAnswer = {
  label: 'Lost',
  gravity: 'bad',
  sentence: '37 of 2972 confirmed messages are lost.',
  seed: 1,
  statements: [{ text: '37 of 2972 confirmed messages are lost.' }],
  problems: [],
  faults: [],
  tone: 'lost',
  why: 'Autoheal restarted rabbit3, which threw away what only its side of ha.q had.',
  hazard: 'HAZ-8',
  rule: 'PAR-26',
  do_this: null,
  caveats: [],
};

/** The sample. Each call returns a new object. */
export function sampleReport(): RunReport {
  const messageLives = lives();
  const running = Object.fromEntries(NODES.map((node) => [node, NODES]));
  return {
    result: {
      diagnosis: { gravity: 'bad', problems: [], faults: [], hazard: 'HAZ-8', rule: 'PAR-26' },
      scenario: 't05-autoheal-minority-master',
      seed: 1,
      matrix: {},
      verdict: 'failed',
      failure_keys: ['confirmed_lost = 0', 'at end: nodes running, partitions {}'],
      failures: [
        { line: 23, expected: 'confirmed_lost = 0', observed: 37 },
        { line: 26, expected: 'at end: partitions {}', observed: 'rabbit2: [rabbit1]' },
      ],
      headline: { problem: { kind: 'lost', confirmed: true }, gravity: 'bad' },
      answer: ANSWER,
      lanes: {
        until: 46,
        bin_seconds: 10,
        faults: [{ name: 'partition rabbit1', periods: [{ from: 8, until: 28 }] }],
        nodes: [],
        leaders: [
          {
            subject: 'ha.q',
            periods: [
              { from: 0, until: 14, state: 'rabbit1', is_healthy: true },
              { from: 14, until: 30, state: '2 leaders', is_healthy: false },
            ],
          },
        ],
        traffic: [
          { workload: 'pub1', measure: 'confirmed', total: 1_500, counts: [500, 500, 500], wait: null },
          {
            workload: 'con3',
            measure: 'received',
            total: 1_250,
            counts: [500, 250, 500],
            wait: { from: 10, until: 15.25, end: 'recovered' },
          },
        ],
        damage: [],
        omitted: { nodes: 0, queues: 0, workloads: 0 },
      },
      disruptions: [],
      wait_causes: [],
      breakdown: { series: {}, byQueue: {}, byPublisher: {}, byConsumer: {} },
      expectations: { held: 1, failed: 2, undecided: 0 },
      duration: 46,
      messages: {
        published: 3498,
        publishes: 3498,
        skipped_while_disconnected: 2,
        confirmed: 2972,
        nacked: 526,
        confirm_timeouts: 0,
        rolled_back: 0,
        returned: 0,
        delivered: 2938,
        delivered_unique: 2935,
        redelivered: 309,
        acked: 2938,
        delivered_after_ack: 3,
        duplicated: 2,
        drained: 0,
        drained_deliveries: 0,
        waiting_twice: 0,
        confirmed_lost: 37,
        unconfirmed_lost: 526,
        unreachable: 0,
        unroutable: 0,
        held_back: 0,
        lost_from_queue: 0,
        expired: 0,
        dead_lettered: 0,
        dropped_by_limit: 0,
        dropped_by_delivery_limit: 0,
        dropped_in_circles: 0,
        dropped_after_return: 0,
        rejected: 0,
        purged: 0,
        missed: 0,
        delivered_out_of_order: 9,
        delivered_ahead_of_urgent: 0,
        out_of_order: 0,
        ahead_of_urgent: 0,
      },
      work: NO_WORK,
      series: {
        lost: [{ at: 30.636, count: 37 }],
        duplicated: [{ at: 13.92, count: 2 }],
        redelivered: [{ at: 13.92, count: 309 }],
        unconfirmed: [{ at: 30.636, count: 526 }],
      },
      availability: {
        longest_without_confirm: 5.25,
        longest_without_delivery: 5.25,
        confirm_latency_p50: 0.002,
        confirm_latency_p99: 5.546,
        end_to_end_latency_p50: 0.021,
        end_to_end_latency_p99: 5.61,
        end_to_end_latency_max: 5.73,
      },
      waits: [
        { clients: ['pub2'], awaited: 'confirm', fromUs: 8_000_000, untilUs: 20_500_000, end: 'recovered' },
        {
          clients: ['con3'],
          awaited: 'delivery',
          fromUs: 10_000_000,
          untilUs: 15_250_000,
          end: 'recovered',
          queue: 'ha.q',
        },
      ],
      by_workload: { pub1: { published: 1749 }, pub2: { published: 1749 } },
      by_queue: { 'ha.q': { delivered: 2938 } },
      notes: [],
      unroutable: [],
      causes: [
        { hazard: 'HAZ-8', rule: 'PAR-26', outcome: 'lost', messages: 37, confirmed: 37, first: 'pub1-1440' },
        {
          hazard: 'HAZ-10',
          rule: 'MIR-48',
          outcome: 'lost',
          messages: 526,
          confirmed: 0,
          first: 'pub1-1480',
        },
        {
          hazard: 'HAZ-12',
          rule: 'MIR-33',
          outcome: 'duplicated',
          messages: 2,
          confirmed: 2,
          first: 'pub2-352',
        },
        {
          hazard: 'HAZ-31',
          rule: 'MIR-41',
          outcome: 'reordered',
          messages: 9,
          confirmed: 9,
          first: 'pub2-360',
        },
      ],
      members: running,
      running,
      nodes: {
        rabbit1: { state: 'running', partitions: [] },
        rabbit2: { state: 'running', partitions: ['rabbit1'] },
        rabbit3: { state: 'running', partitions: [] },
      },
      queues: { 'ha.q': DOWN_QUEUE },
      views: {},
      timeline: TIMELINE,
      rules: [
        'BRK-14',
        'CLU-12',
        'MIR-12',
        'MIR-16',
        'MIR-23',
        'MIR-33',
        'MIR-41',
        'MIR-48',
        'NET-2',
        'NET-3',
        'PAR-17',
        'PAR-26',
      ],
      scorecard: createRuns({})[0]!,
      proof: { processed: 0, gaps: [] },
      trace_hash: '7c1e9f52a0b34d6e8f1a2b3c4d5e6f70',
    },
    description: 'autoheal; [1] | [2,3] for 20 s with the leader on the side that is alone',
    verdictSentence: 'Expected no confirmed loss: 37 of 2972 confirmed messages are lost (line 23).',
    causeSentences: [
      'After the cut both sides served ha.q; autoheal restarted rabbit3, and when rabbit1 met the copy led from the other side it gave up its own, with 37 confirmed messages in it (HAZ-8, PAR-26).',
      'No replica was left to lead the queue, so 526 later publishes were refused (HAZ-10, MIR-48).',
    ],
    expectations: [
      { line: 22, path: [], expected: 'published ≥ 3000', observed: 3498, held: true, figure: 'published' },
      {
        line: 23,
        path: [],
        expected: 'confirmed_lost = 0',
        observed: 37,
        held: false,
        figure: 'confirmed_lost',
      },
      { line: 24, path: [], expected: 'duplicated ≤ 10', observed: 2, held: true, figure: 'duplicated' },
      {
        line: 26,
        path: [],
        expected: 'at end: nodes running, partitions {}',
        observed: 'rabbit2: [rabbit1]',
        held: false,
      },
      { line: 28, path: [], expected: 'autoheal_winner, winner rabbit1', observed: 2, held: true },
    ].map((check) => ({ ...check, key: check.expected })),
    scenarioPath: 'scenarios/partitions/t05-autoheal-minority-master.yaml',
    scenarioSource: SOURCE,
    nodes: NODES,
    partitionHandling: 'autoheal',
    endUs: END_US,
    settleFromUs: us(36),
    drainFromUs: null,
    nodeLanes: [
      { node: 'rabbit1', spans: [{ fromUs: 0, toUs: END_US, state: 'running' }] },
      { node: 'rabbit2', spans: [{ fromUs: 0, toUs: END_US, state: 'running' }] },
      {
        node: 'rabbit3',
        spans: [
          { fromUs: 0, toUs: us(29.908), state: 'running' },
          { fromUs: us(29.908), toUs: us(30.437), state: 'stopped' },
          { fromUs: us(30.437), toUs: us(30.757), state: 'booting' },
          { fromUs: us(30.757), toUs: END_US, state: 'running' },
        ],
      },
    ],
    queueLanes: [
      {
        queue: 'ha.q',
        type: 'classic',
        leaders: [
          { node: 'rabbit1', fromUs: 0, toUs: us(13.913) },
          { node: 'rabbit1', fromUs: us(13.913), toUs: us(30.636), view: ['rabbit1'] },
          { node: 'rabbit2', fromUs: us(13.913), toUs: us(30.62), view: ['rabbit2', 'rabbit3'] },
          { node: 'rabbit3', fromUs: us(30.632), toUs: us(30.75) },
        ],
        mirrors: [
          { node: 'rabbit2', fromUs: 0, toUs: us(13.913), synchronised: true },
          { node: 'rabbit3', fromUs: 0, toUs: us(13.913), synchronised: true },
          { node: 'rabbit3', fromUs: us(13.913), toUs: us(29.9), synchronised: true, leader: 'rabbit2' },
          { node: 'rabbit3', fromUs: us(30.6), toUs: us(30.632), synchronised: false },
        ],
        states: [
          { fromUs: 0, toUs: us(30.75), state: 'running' },
          { fromUs: us(30.75), toUs: END_US, state: 'down' },
        ],
      },
    ],
    faults: [
      {
        label: 'partition: rabbit1 | rabbit2 rabbit3 for 20 s',
        past: 'A network partition isolated rabbit1 for 20 s',
        now: 'rabbit1 is cut off',
        fromUs: us(8),
        toUs: us(28),
        line: 17,
      },
    ],
    commandLines: [],
    perSecond: { bucketUs: S, points: perSecond() },
    depth: [{ queue: 'ha.q', points: depth() }],
    piles: [
      {
        queue: 'ha.q',
        node: 'rabbit1',
        points: [0, 8, 13.913, 30.636].map((seconds, nth) => [us(seconds), [0, 20, 297, 37][nth]!] as const),
      },
      {
        queue: 'ha.q',
        node: 'rabbit2',
        points: [13.913, 20.4, 30].map((seconds, nth) => [us(seconds), [297, 600, 0][nth]!] as const),
      },
    ],
    linkCuts: ['rabbit2', 'rabbit3'].map((other) => ({
      between: ['rabbit1', other] as const,
      fromUs: us(8),
      toUs: us(28),
    })),
    partitions: [
      {
        fromUs: us(8),
        toUs: us(28),
        apart: [
          ['rabbit1', 'rabbit2'],
          ['rabbit1', 'rabbit3'],
        ],
        sides: [['rabbit1'], ['rabbit2', 'rabbit3']],
        partitioned: ['rabbit1'],
      },
    ],
    clientCuts: [],
    workloadCuts: [],
    alarms: [],
    zones: [],
    clientLanes: [
      {
        name: 'pub1',
        kind: 'publisher',
        connections: [{ node: 'rabbit1', fromUs: S, toUs: END_US }],
        waits: [],
      },
      {
        name: 'con3',
        kind: 'consumer',
        connections: [{ node: 'rabbit3', fromUs: S, toUs: END_US }],
        waits: [{ kind: 'stalled', fromUs: us(10), toUs: us(15.25) }],
      },
    ],
    ...tabulateSample(messageLives),
    confirmLatency: { bucketUs: S, points: latency() },
    messageLives,
    messageLivesTotal: messageLives.length,
    story: KEY_EVENTS.map(([seconds, sentence]): TimelineStep => ({
      timeUs: us(seconds),
      sentence,
    })),
    configuration: [
      { part: 'cluster', key: 'net_ticktime', value: '8 s' },
      { part: 'queue ha.q', key: 'declare_on', value: 'rabbit1' },
    ],
    clusterMoments: clusterMoments(),
    clusterMomentsTotal: 3,
    events: sampleEvents(),
    flow: buildFlow(messageLives),
    replayCommand: 'npx watership run scenarios/partitions/t05-autoheal-minority-master.yaml --seed 1',
    version: '0.1.0',
  };
}
