// A diagnosis follows what the process was doing, what the message names, and the state in which each node was left.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { inFolder } from '../../../file-folder.ts';
import { booting, diagnosed, entry, nodeLine, started } from './diagnosed.ts';

const error = (text: string, time = '15:10:00'): string => entry(time, 'error', text);
const summarise = async (log: string | readonly string[]) =>
  (await diagnosed(log)).data.diagnoses.map(({ severity, summary }) => `${severity}: ${summary}`);
const supervised = (context: string, reason: string, module: string, time?: string): string =>
  error(
    `supervisor: {<0.9.0>,some_sup}\n errorContext: ${context}\n reason: ${reason}\n offender: [{pid,<0.10.0>},{mfargs,{${module},start_link,[]}}]`,
    time,
  );

test.each([
  ['start_error', 'badarg', 'warning', 'could not start'],
  ['child_terminated', 'badarg', 'warning', 'crashed'],
  ['child_terminated', 'noproc', 'warning', 'crashed'],
  ['shutdown_error', 'killed', 'warning', 'already stopping'],
  ['shutdown_error', 'noproc', 'info', 'harmless'],
])('a report in the context %s with %s', async (context, reason, severity, circumstance) => {
  const { diagnoses } = (await diagnosed(supervised(context, reason, 'rabbit_mqtt_reader'))).data;
  expect(diagnoses).toMatchObject([{ severity }]);
  for (const fact of ['MQTT connection', reason, circumstance]) expect(diagnoses[0]!.summary).toContain(fact);
});

test('the shutdown of a node excuses a missing process until the next start', async () => {
  const stop = entry('15:00:00', 'info', 'RabbitMQ is asked to stop...');
  const crash = supervised('child_terminated', 'noproc', 'rabbit_channel');
  expect(await summarise([stop, crash])).toEqual([expect.stringMatching(/^info: A channel ended/)]);
  expect(await summarise([stop, booting('15:01:00'), started('15:01:05'), crash])).toEqual([
    expect.stringMatching(/^warning: A channel crashed/),
  ]);
});

test('a plugin that cannot start is named once, with the innermost error', async () => {
  const crash = (call: string, pid: number, reason: string): string =>
    error(
      `crasher:\n initial call: ${call}\n pid: <0.${pid}.0>\n exception exit: ${reason}`,
      `15:10:0${pid}`,
    );
  const inner = '{incompatible_listeners,{"a",[{port,15699}]},{"b",[{port,15699}]}}';
  expect(
    await summarise([
      crash('rabbit_web_dispatch_registry:init/1', 1, inner),
      crash(
        'application_master:init/4',
        2,
        `{bad_return,{{rabbit_prometheus_app,start,[normal,[]]},{'EXIT',{${inner},x}}}}`,
      ),
    ]),
  ).toEqual(['critical: The prometheus plugin could not start on the node with incompatible_listeners.']);
});

test('the reports of one process are one crash, also if the logger is late', async () => {
  const reports = (minute: number): readonly string[] => [
    error('** Generic server rabbit_disk_monitor terminating', `15:1${minute}:00`),
    error(
      'CRASH REPORT Process rabbit_disk_monitor with 0 neighbours exited with reason: badarg',
      `15:1${minute}:20`,
    ),
  ];
  const count = async (log: readonly string[]) =>
    (await diagnosed(log)).data.diagnoses[0]?.evidence[0]?.count;
  expect(await count(reports(0))).toBe(1);
  expect(await count([...reports(0), ...reports(1)])).toBe(2);
});

test.each([
  ['__hay_bales_1700000000000000000', '(queue "hay_bales", node elm3, timeout)'],
  ['barn_bales_1700000000000000000', '(stream ID barn_bales, node elm3, timeout)'],
])('a message keeps the names in its arguments: %s', async (id, names) => {
  const text = `rabbit_stream_coordinator: Error while starting replica for ${id} on node rabbit@elm3 in 1 : {error,timeout}`;
  expect(await summarise(entry('15:10:00', 'warning', text))).toEqual([expect.stringContaining(names)]);
});

test.each([
  [
    supervised('child_terminated', '{no_listener,[{port,1}],{error,enotsup}}', 'rabbit_channel'),
    'with enotsup',
  ],
  [
    error(
      `operation queue.declare caused a connection exception internal_error: "Cannot declare a queue 'queue 'bales' in vhost '/'' on node 'rabbit@elm1': cluster_not_formed"`,
    ),
    'on queue "bales" (cluster_not_formed)',
  ],
  [
    error(
      `operation basic.consume caused a connection exception internal_error: "failed consuming from quorum queue 'bales' in vhost '/': noproc"`,
    ),
    '(noproc)',
  ],
])('a summary keeps the innermost reason: case %#', async (log, reason) => {
  expect(await summarise(log)).toEqual([expect.stringContaining(reason)]);
});

test('the name of a queue is not taken for a node', async () => {
  const { data } = await diagnosed(error("queue 'celery@box.pidbox' in vhost '/': failed to add member x"));
  expect(data.diagnoses[0]?.subjects).not.toHaveProperty('peer');
});

test('a routine line is related to a headline about the same queue', async () => {
  const behind = (queue: string): string =>
    entry(
      '15:09:00',
      'info',
      `queue '${queue}' in vhost '/': term mismatch - follower had entry at 7 with term 1`,
    );
  const timeout = error(
    "timed out consuming from quorum queue 'bales' in vhost '/': {'%2F_bales',rabbit@elm2}",
  );
  const findRole = async (queue: string) =>
    (await diagnosed([behind(queue), timeout])).internal.report.diagnoses[1]?.role;
  expect(await findRole('bales')).toBe('impact');
  expect(await findRole('sacks')).toBe('minor');
});

const paused = [
  booting('15:00:00'),
  nodeLine('15:00:01'),
  started('15:00:05'),
  entry('15:05:00', 'info', 'node rabbit@acme2 down: net_tick_timeout'),
  entry('15:05:01', 'warning', 'Cluster minority/secondary status detected - awaiting recovery'),
  entry('15:05:02', 'info', 'RabbitMQ is asked to stop...'),
  error(
    'Mnesia(rabbit@acme1): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@acme2}',
    '15:05:30',
  ),
];

test.each([
  [[], /^Check .*The partition handling starts acme1 again by itself[^.]*\.$/],
  [[entry('15:06:00', 'notice', 'SIGTERM received - shutting down')], /^Start acme1, [^.]*\.$/],
  [[error('BOOT FAILED', '15:06:00')], /^Start acme1, .* fix that error first\.$/],
])('the advice for a paused node follows its final state (%#)', async (later, advice) => {
  const { internal } = await diagnosed([...paused, ...later]);
  expect((internal.report.alsoHappened ?? internal.report.headline).doThis).toMatch(advice);
});

test('info lines are events, also if they share a timestamp', async () => {
  const { data } = await diagnosed([
    entry(
      '15:10:00',
      'info',
      'node rabbit@elm3 down: connection_closed\nnode rabbit@elm3 up\nAutoheal request sent to rabbit@elm1',
    ),
    error('Partial partition disconnect from rabbit@elm2', '15:10:01'),
  ]);
  const kinds = ['disconnected', 'reconnected', 'autoheal_requested', 'disconnected_on_purpose'];
  expect(data).toMatchObject({ observations: kinds.map((kind) => ({ kind })) });
  expect(data.unrecognized).toEqual([]);
});

test('the broker that cannot start is no plugin', async () => {
  const report = 'crasher:\n pid: <0.9.0>\n exception exit: {no_lease,{rabbit,start,[normal,[]]}}';
  expect(await summarise(error(report))).toEqual([
    'critical: RabbitMQ could not start on the node with no_lease.',
  ]);
});

test('the restarts of autoheal are counted', async () => {
  const line = 'Autoheal: we were selected to restart; winner is rabbit@acme2';
  expect(await summarise([error(line), error(line, '15:14:00')])).toEqual([
    expect.stringMatching(/Autoheal told .* to restart .*2 times/),
  ]);
});

test.each([
  'mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@PEER}',
  '** Connection attempt from disallowed node rabbit@PEER **',
  '** Node rabbit@PEER not responding **',
])('nodes that name each other do not name themselves: %s', async (line) => {
  const logs = [1, 2].map((nth) => {
    const file = inFolder(`rabbit@acme${nth}.log`);
    writeFileSync(file, error(line.replace('PEER', `acme${3 - nth}`)));
    return file;
  });
  const { summary } = (await diagnosed('', { logs })).data.diagnoses[0]!;
  expect(summary.split('. ').map((sentence) => sentence.match(/acme\d/g))).toEqual([
    ['acme1', 'acme2'],
    ['acme2', 'acme1'],
  ]);
});
