// Promise: the scenario of a replay never contradicts a line of its log, and disagreeing inputs are named.
import { expect, test } from 'vitest';
import { load } from '../../../../sim/inputs/load.ts';
import { readYaml } from '../../../../sim/scenario/text/document.ts';
import { describeLikeness } from '../../../../sim/tools/incident/answer/replay-words.ts';
import {
  extractEvents,
  extractHostEvents,
  type LogEventName,
} from '../../../../sim/tools/incident/logs/table.ts';
import type { IncidentReplay } from '../../../../sim/tools/incident/replay/replay.ts';
import { fileWith } from '../../../app/cli/captured.ts';
import { diagnosed, entry } from '../diagnoses/diagnosed.ts';

const mnesia = (what: string): string =>
  `Mnesia(rabbit@ash1): ** ERROR ** mnesia_event got {inconsistent_database, ${what}_partitioned_network, rabbit@ash3}`;
const partial =
  'Partial partition detected:\n * We saw DOWN from rabbit@ash2\n * We can still see rabbit@ash3 which can see rabbit@ash2';
const queue = "queue 'crates' in vhost '/'";
const start = (release: string): string => ` Starting RabbitMQ ${release} on Erlang 27.1 [jit]`;

const autoheal = { cluster_partition_handling: 'autoheal' };
const pauses = { cluster_partition_handling: 'pause_minority' };
const mirrored = { queues: [{ name: 'crates' }], policies: [{ definition: { 'ha-mode': 'all' } }] };
const quorum = { queues: [{ name: 'crates', arguments: { 'x-queue-type': 'quorum' } }] };

/** For each kind: a line, and what a scenario needs in order to write it. */
const lines: Readonly<Record<LogEventName, readonly [line: string, needs?: object]>> = {
  nodedown: ['node rabbit@ash3 down: connection_closed'],
  nodeup: ['node rabbit@ash3 up'],
  not_responding: ['** Node rabbit@ash3 not responding **'],
  rabbit_down: ['rabbit on node rabbit@ash3 down'],
  rabbit_up: ['rabbit on node rabbit@ash3 up'],
  node_paused: ['Cluster minority/secondary status detected - awaiting recovery', pauses],
  node_stopped: ['Successfully stopped RabbitMQ and its dependencies'],
  node_started: ['Server startup complete; 0 plugins started.'],
  partition_detected: [mnesia('running')],
  partition_detected_starting: [mnesia('starting')],
  partial_partition_detected: [partial],
  intentional_disconnect: ['We will therefore intentionally disconnect from rabbit@ash3'],
  asked_to_disconnect: ['Partial partition disconnect from rabbit@ash3'],
  autoheal_requested: ['Autoheal request sent to rabbit@ash0', autoheal],
  autoheal_winner: [
    'Autoheal decision\n  * Partitions: [[rabbit@ash1,rabbit@ash4],[rabbit@ash3]]\n  * Winner:     rabbit@ash1\n  * Losers:     [rabbit@ash3]',
    autoheal,
  ],
  autoheal_finished: ['Autoheal finished according to winner rabbit@ash3', autoheal],
  autoheal_aborted: ['Autoheal: aborting - rabbit@ash3 went down', autoheal],
  node_restarting: ['Autoheal: we were selected to restart; winner is rabbit@ash3', autoheal],
  queue_promoted: [`Mirrored ${queue}: Promoting mirror <0.9.0> to leader`, mirrored],
  queue_down: [
    `Mirrored ${queue}: Stopping all nodes on master shutdown since no synchronised mirror`,
    mirrored,
  ],
  queue_crashed: [`Restarting crashed ${queue}.`, { queues: [{ name: 'crates' }] }],
  leader_elected: [`${queue}: candidate -> leader in term: 2 machine version: 3`, quorum],
  leader_known: [`Mirrored ${queue}: Adding mirror on node rabbit@ash3: <1.2.0>`, mirrored],
  leader_shut_down: [`${queue}: Leader monitor down with shutdown, setting election timeout`, quorum],
  metadata_leader: ['RabbitMQ metadata store: candidate -> leader in term: 2', { rabbitmq: '3.13' }],
  alarm_set: ['memory resource limit alarm set on node rabbit@ash3.'],
  alarm_cleared: ['disk resource limit alarm cleared on node rabbit@ash3'],
  waiting_for_tables: [
    'Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[rabbit@ash3,rabbit@ash1],[rabbit_user]}',
  ],
  boot_began: ['Logging: configured log handlers are now ACTIVE'],
  booting: [start('4.1.2'), { rabbitmq: '4.1' }],
  boot_failed: ['BOOT FAILED'],
  start_asked: ['RabbitMQ is asked to start...'],
  stop_asked: ['RabbitMQ is asked to stop...'],
  sigterm: ['SIGTERM received - shutting down'],
  vm_halted: ['Halting Erlang VM with the following applications:'],
  strategy: ['Starting rabbit_node_monitor (in pause_minority mode)', { ...pauses, rabbitmq: '3.11' }],
  member_forgotten: ['Removing node rabbit@ash3 from cluster'],
  member_joined: ['Node rabbit@ash3 has joined the cluster'],
  maintenance: ['This node is being put into maintenance (drain) mode'],
  consumer_timeout: ['Consumer 1 on channel 1 has timed out waiting for delivery acknowledgement'],
  client_accepted: ['accepting AMQP connection <0.9.0> (10.0.0.1:1 -> 10.0.0.2:5672)'],
  client_closed: ['closing AMQP connection <0.9.0> (10.0.0.1:1 -> 10.0.0.2:5672)'],
  shutting_down: ['stopped TCP listener on [::]:5672'],
  peer_app_stopped: ['Keeping rabbit@ash3 listeners: the node is already back'],
  killed: ['Out of memory: Killed process 77 (beam.smp)'],
  writer: [' node           : rabbit@ash1'],
};

/** The loss of a peer, with `during` logged just after it. */
async function replay(during: readonly string[], before: readonly string[] = [], request = {}) {
  const result = await diagnosed(
    [
      ...[...before, lines.writer[0], lines.node_started[0]].map((text, nth) =>
        entry(`14:00:0${nth}`, 'info', text),
      ),
      entry('15:10:00', 'info', 'node rabbit@ash2 down: connection_closed'),
      ...during.map((text, nth) => entry(`15:10:0${nth + 1}`, 'info', text)),
    ],
    request,
  );
  const text = result.scenario!;
  expect(load(fileWith('replay.yaml', text))).toHaveLength(1);
  return { ...result, text, written: readYaml('replay.yaml', text) as Record<string, unknown> };
}

test.each(Object.entries(lines))('a replay could have logged %s', async (kind, [line, needs = {}]) => {
  expect([...extractEvents(line.trim()), ...extractHostEvents(line)][0]?.event).toBe(kind);
  const { written, data } = await replay([line]);
  expect(written).toMatchObject(needs);
  expect(written['nodes']).toEqual(expect.arrayContaining(line.match(/ash\d/g) ?? []));
  expect('policies' in written).toBe('policies' in needs);
  expect(data.caveats).toEqual([]);
});

test.each([
  'partition_detected',
  'partition_detected_starting',
  'waiting_for_tables',
  'autoheal_requested',
  'autoheal_winner',
  'autoheal_finished',
  'autoheal_aborted',
  'node_restarting',
] as const)('after %s, a release whose default is Khepri is replayed with Mnesia', async (kind) => {
  const { written } = await replay([lines[kind][0]], [start('4.2.1')]);
  expect(written).toMatchObject({ rabbitmq: '4.2', metadata_store: 'mnesia' });
});

test('a log with a pause and an autoheal is replayed with the only strategy that has both', async () => {
  const { written } = await replay([lines.node_paused[0], lines.autoheal_requested[0]]);
  expect(written['cluster_partition_handling']).toEqual({
    pause_if_all_down: { nodes: ['ash0', 'ash2'], recover: 'autoheal' },
  });
});

const classicOnly = JSON.stringify({
  queues: [{ name: 'crates', vhost: '/', durable: true, arguments: {} }],
});

test.each([
  [
    'autoheal_requested',
    { conf: 'cluster_partition_handling = ignore' },
    /:4 shows autoheal.*--conf has ignore/,
  ],
  [
    'booting',
    { conf: 'services:\n  mq:\n    image: rabbitmq:3.12' },
    /RabbitMQ 4\.1.*--conf has RabbitMQ 3\.12/,
  ],
  ['leader_elected', { definitions: classicOnly }, /"crates" as a quorum queue, but --definitions/],
  ['queue_promoted', { definitions: classicOnly }, /"crates" as a mirrored queue, but --definitions/],
] as const)(
  '%s overrules a file that contradicts it, and the answer says so',
  async (kind, file, conflict) => {
    const [line, needs] = lines[kind];
    const request =
      'conf' in file
        ? { conf: [fileWith(`${kind}.conf`, file.conf)] }
        : { definitions: fileWith(`${kind}.json`, file.definitions) };
    const { written, data } = await replay([line], [], request);
    expect(written).toMatchObject(needs!);
    expect(data.caveats).toEqual([expect.stringMatching(conflict)]);
  },
);

test('a queue that only lacks mirrors keeps its arguments and its policy', async () => {
  const definitions = JSON.stringify({
    queues: [{ name: 'crates', vhost: '/', durable: true, arguments: { 'x-max-length': 7 } }],
    policies: [{ name: 'full', vhost: '/', pattern: 'cra', definition: { overflow: 'reject-publish' } }],
  });
  const { written } = await replay([lines.queue_promoted[0]], [], {
    definitions: fileWith('limits.json', definitions),
  });
  expect(written).toMatchObject({
    queues: [{ name: 'crates', arguments: { 'x-max-length': 7 } }],
    policies: [
      { name: 'full' },
      { priority: 1, definition: { overflow: 'reject-publish', 'ha-mode': 'all' } },
    ],
  });
});

test('two releases during an incident are no disagreement', async () => {
  const { data } = await replay([start('3.13.7')], [start('3.12.14')]);
  expect(data.caveats).toEqual([
    'The logs show both RabbitMQ 3.12 and RabbitMQ 3.13. The replay runs RabbitMQ 3.12 on all nodes.',
  ]);
});

test('lines that contradict each other are both cited', async () => {
  const { data } = await replay([lines.queue_promoted[0]], [start('4.1.2')]);
  expect(data.caveats).toEqual([
    expect.stringMatching(/:5 shows a mirrored queue, but .*:1 shows RabbitMQ 4\.1/),
  ]);
});

test('what was logged before an upgrade says nothing about a later incident', async () => {
  const { written, data } = await replay([], [start('3.13.7'), mnesia('starting'), start('4.3.1')]);
  expect(written).toMatchObject({ rabbitmq: '4.3' });
  expect(data.caveats).toEqual([]);
});

test('a net_ticktime that is too long for a logged timeout is named', async () => {
  const conf = [fileWith('tick.conf', 'net_ticktime = 60')];
  const { data } = await replay([lines.nodeup[0], lines.not_responding[0]], [], { conf });
  expect(data.caveats).toEqual([expect.stringMatching(/net_ticktime = 60, but .* at most 2\./)]);
});

test('a setting is called assumed only if no input shows it', async () => {
  expect((await replay([lines.not_responding[0]])).text).toMatch(
    /assumed: RabbitMQ 3\.10, cluster_partition_handling = ignore and net_ticktime = 60\./,
  );
  const conf = [fileWith('known.conf', 'net_ticktime = 60\ncluster_partition_handling = ignore')];
  expect((await replay([lines.not_responding[0]], [start('3.12.9')], { conf })).text).not.toMatch(
    /so assumed/,
  );
});

test('no restart by hand is advised while autoheal is pending', async () => {
  const split = ['node rabbit@ash2 up', mnesia('running').replace('ash3', 'ash2')];
  const advice = async (...more: string[]): Promise<string> => {
    const { answer } = await replay([...split, ...more]);
    return `${answer.why} ${answer.do_this?.sentence}`;
  };
  expect(await advice()).toMatch(/until one side restarts.*rehearse/);
  expect(await advice(lines.autoheal_requested[0])).not.toMatch(/until one side restarts|rehearse/);
});

test('an incident lasts until its timeout is logged, so that the replay is compared with it', async () => {
  const { data } = await diagnosed(entry('15:10:00', 'error', lines.not_responding[0]));
  expect(data).toMatchObject({ to: '2026-12-22T15:10:00.000Z' });
});

test('a replay without queues runs until the logged timeouts have happened', async () => {
  const log = [
    entry('15:00:00', 'info', lines.writer[0]),
    entry('15:10:00', 'error', lines.not_responding[0]),
  ];
  const { data } = await diagnosed(log, { simulate: true, seeds: 1 });
  expect(data.replay?.best.likeness.same).toEqual(['ash1 loses ash3']);
});

test.each(['ash1', 'ash2', 'ash3'])(
  'the winner of autoheal in a replay is compared with the logged winner %s, although logs are missing',
  async (winner) => {
    const decision = `Autoheal decision\n  * Partitions: [[rabbit@ash1],[rabbit@ash2],[rabbit@ash3]]\n  * Winner:     rabbit@${winner}\n  * Losers:     []`;
    const during = ['node rabbit@ash2 up', mnesia('running').replace('ash3', 'ash2'), decision];
    const { data } = await replay(during, [], { simulate: true, seeds: 1 });
    const { likeness, simulated } = data.replay!.best;
    const own = simulated.find(({ text }) => text.endsWith(' wins'))!.text;
    expect(own === `autoheal: ${winner} wins` ? likeness.same : likeness.onlyInRun).toContain(own);
  },
);

test.each([
  [0, [], /reproduces all 2 logged events$/],
  [1, [], /reproduces 2 of 2 compared events\. 1 more logged event was not compared$/],
  [0, ['c'], /reproduces 2 of 2 logged events, and has 1 that the logs do not/],
])('a match with %i uncompared events and the extra events %j', (uncompared, onlyInRun, sentence) => {
  const best = { likeness: { same: ['a', 'b'], onlyInRun } };
  expect(describeLikeness({ events: 2, uncompared, best, losses: {} } as unknown as IncidentReplay)).toMatch(
    sentence,
  );
});
