// Ranking, recovery, unrecognized errors and privacy of diagnoses.
import { expect, test } from 'vitest';
import { toShape } from '../../../../sim/tools/incident/diagnoses/shape.ts';
import { countBurst, BurstTally } from '../../../../sim/tools/incident/diagnoses/tally.ts';
import { booting, diagnosed, entry, nodeLine, started } from './diagnosed.ts';

const healthy = [booting('15:00:00'), nodeLine('15:00:01'), started('15:00:05')];
const connection = "<0.9.0> (10.0.0.7:4100 -> 10.0.0.1:5672, vhost: 'acme', user: 'acme-shop')";
const heartbeat = (time: string): string =>
  entry(time, 'error', `closing AMQP connection ${connection}:\nmissed heartbeats from client, timeout: 60s`);
const noDescriptors = (time: string): string =>
  entry(time, 'warning', 'Ranch acceptor reducing accept rate: out of file descriptors');
const queueCrash = (time: string): string =>
  entry(time, 'error', "Restarting crashed queue 'acme.audit' in vhost 'acme'.");
const alarm = (time: string, change: string): string =>
  entry(time, 'warning', `memory resource limit alarm ${change} on node rabbit@acme1.`);
const portInUse = (time: string): string =>
  entry(
    time,
    'error',
    'BOOT FAILED\n===========\nError during startup: {error,\n   {listen_error,\n    {acceptor,{0,0,0,0},\n     1883},\n    eaddrinuse}}',
  );

test('a diagnosis has its evidence, its subjects and its advice', async () => {
  const { data, answer } = await diagnosed([...healthy, heartbeat('15:03:00'), heartbeat('15:09:00')]);
  expect(answer).toMatchObject({ kind: 'diagnosed', label: 'Missed heartbeats', gravity: 'unsure' });
  expect(data.diagnoses).toMatchObject([
    {
      kind: 'missed_heartbeats',
      summary: 'acme1 closed 2 connections from 10.0.0.7 after missed heartbeats (timeout 60 s).',
      fix: answer.do_this?.sentence,
      status: 'unknown',
      subjects: { node: ['rabbit@acme1'], client: ['10.0.0.7'] },
      evidence: [{ line: 4, count: 2, first: '2026-12-22T15:03:00.000Z', last: '2026-12-22T15:09:00.000Z' }],
    },
  ]);
});

test('a root cause comes before its effect, but does not explain what preceded it', async () => {
  const after = await diagnosed([...healthy, noDescriptors('15:10:00'), queueCrash('15:10:02')]);
  expect(after.data.diagnoses).toMatchObject([
    { kind: 'file_descriptors', caused_by: null },
    { kind: 'queue_crashed', caused_by: 'file_descriptors' },
  ]);
  expect(after.answer).toMatchObject({ kind: 'crashed', label: 'File descriptors' });
  const before = await diagnosed([...healthy, queueCrash('15:05:00'), noDescriptors('15:10:00')]);
  expect(before.data.diagnoses.map(({ caused_by: cause }) => cause)).toEqual([null, null]);
});

test('a memory alarm leads the OOM kill that followed it', async () => {
  const journal = (line: string): string =>
    `2026-12-22T${line.slice(11, 19)}+0000 acme1 rabbitmq-server[8]: ${line}`;
  const { data, internal } = await diagnosed([
    ...[...healthy, alarm('15:10:00', 'set')].map(journal),
    '2026-12-22T15:10:21+0000 acme1 kernel: Out of memory: Killed process 8 (beam.smp) total-vm:1kB',
    '2026-12-22T15:10:22+0000 acme1 systemd[1]: rabbitmq-server.service: Main process exited, code=killed, status=9/KILL',
  ]);
  expect(data.diagnoses.map(({ kind }) => kind)).toEqual(['memory_alarm', 'oom_kill']);
  expect(internal.report.diagnoses[1]).toMatchObject({ role: 'impact', delay: '21 s later' });
});

test.each([
  [
    'an alarm that cleared',
    [alarm('15:10:00', 'set'), alarm('15:10:40', 'cleared')],
    '2026-12-22T15:10:40.000Z',
  ],
  [
    'an alarm that returned',
    [alarm('15:10:00', 'set'), alarm('15:10:40', 'cleared'), alarm('15:12:00', 'set')],
    null,
  ],
  [
    'an alarm raised during startup',
    [booting('15:10:00'), alarm('15:10:01', 'set'), started('15:10:05')],
    null,
  ],
  [
    'a failed startup that was fixed',
    [portInUse('15:10:00'), booting('15:12:00'), started('15:12:05')],
    '2026-12-22T15:12:05.000Z',
  ],
  ['a failed startup after a good one', [portInUse('15:10:00')], null],
])('%s is resolved only if the log shows its end', async (_, lines, resolvedAt) => {
  const { data } = await diagnosed([...healthy, ...lines]);
  expect(data.diagnoses[0]).toMatchObject({
    status: resolvedAt === null ? 'unresolved' : 'resolved',
    resolved_at: resolvedAt,
  });
});

test('a node that cannot start is not told to start, and a wrapped term still names the port', async () => {
  const stop = entry('15:09:00', 'notice', 'SIGTERM received - shutting down');
  const { data, answer } = await diagnosed([...healthy, stop, booting('15:10:00'), portInUse('15:10:03')]);
  expect(answer.heading).toBe('acme1 failed to start: port 1883 is already in use.');
  expect(data).toMatchObject({ kind: 'stopped', do_this: expect.stringContaining(':1883') as string });
  expect(data.diagnoses).toHaveLength(1);
});

test('a current problem outranks a worse one that was fixed days ago', async () => {
  const old = [
    portInUse('2026-12-01 09:00:00'),
    booting('2026-12-01 09:05:00'),
    started('2026-12-01 09:05:05'),
  ];
  const { data } = await diagnosed([...old, heartbeat('15:03:00')]);
  expect(data.diagnoses.map(({ kind }) => kind)).toEqual(['missed_heartbeats', 'port_in_use']);
});

test('--from and --to limit the diagnoses', async () => {
  const lines = [...healthy, noDescriptors('15:10:00'), heartbeat('18:00:00')];
  const { data } = await diagnosed(lines, { from: '17:00', to: '19:00' });
  expect(data.diagnoses.map(({ kind }) => kind)).toEqual(['missed_heartbeats']);
});

test('health checks are no incident, however many there are', async () => {
  const probes = Array.from({ length: 40 }, (_, second) =>
    entry(
      `15:10:${10 + second}`,
      'warning',
      'closing AMQP connection <0.9.0> (10.0.0.2:4100 -> 10.0.0.1:5672):\nclient unexpectedly closed TCP connection',
    ),
  );
  expect((await diagnosed([...healthy, ...probes])).answer.kind).toBe('nothing');
});

test('unknown errors are grouped by shape, and rule out an all-clear', async () => {
  const unknown = (time: string, name: string): string =>
    entry(time, 'error', `Widget '${name}' could not be polished after ${time.slice(-2)} attempts`);
  const { data, answer } = await diagnosed([...healthy, unknown('15:10:01', 'a'), unknown('15:20:02', 'b')]);
  expect(answer).toMatchObject({
    kind: 'unexplained',
    sentence: '2 errors in this log match no known problem.',
  });
  expect(data.unrecognized).toMatchObject([
    { level: 'error', shape: 'Widget … could not be polished after … attempts', line: 4, count: 2 },
  ]);
});

test('the answer says when no line was recognized, and what a short log of one node cannot show', async () => {
  const { answer } = await diagnosed([
    entry('15:00:00', 'info', 'Polishing'),
    entry('15:00:03', 'info', 'Done'),
  ]);
  expect(answer.sentence).toMatch(/^No line of this log was recognised/);
  expect(answer.caveats[0]).toMatchInlineSnapshot(
    `"This log covers 3 s on one node. It cannot show what other nodes saw, what happened before or after, or whether messages were lost or delayed."`,
  );
});

test.each([
  'Could not dial amqp://shop:hunter2@mq.example.com/ in time',
  'Login for widget failed, password hunter is too short',
  'Widget has cookie hunter and cannot continue',
  'Widget rejected a frame: hunter card 4111',
  'Widget could not parse <<"hunter">>',
  'Widget got {credentials,hunter,[{token,"hunter"}]}',
  'Widget was given "hunter and no closing quote',
  '** Generic server <0.7.0> terminating ** Last message in was {deliver,hunter}',
])('the shape of %j quotes no data', (text) => {
  expect(toShape(text)).not.toMatch(/hunter|4111|example/);
});

test('a message body in a crash report matches no signature', async () => {
  const body = `<<"no queue 'card 4111' in vhost '/', BOOT FAILED">>`;
  const crash = entry(
    '15:10:00',
    'error',
    `** Generic server <0.7.0> terminating\n** Last message in was {deliver,${body}}`,
  );
  const { data } = await diagnosed([...healthy, crash]);
  expect(data.diagnoses.map(({ kind }) => kind)).toEqual(['process_crashed']);
  expect(JSON.stringify(data)).not.toContain('4111');
});

test('--rename replaces every name in diagnoses and unrecognized errors', async () => {
  const lines = [
    ...healthy,
    heartbeat('15:03:00'),
    entry('15:04:00', 'error', "access to exchange 'acme.out' in vhost 'acme' refused for user 'acme-shop'"),
    entry(
      '15:05:00',
      'error',
      '** Connection attempt from node rabbit@acme2 rejected. Invalid challenge reply. **',
    ),
    entry('15:06:00', 'error', 'Widget acme is broken'),
  ];
  const { data, answer, internal } = await diagnosed(lines, { rename: true });
  expect(data.diagnoses).toHaveLength(3);
  expect(JSON.stringify([data, answer, internal.report])).not.toMatch(/acme|10\.0\.0\.7|broker\d/);
});

test('a tally keeps exact counts in bounded memory, in whatever order entries arrive', () => {
  const tally = new BurstTally();
  for (let nth = 0; nth < 1_000; nth++)
    tally.add({ atMs: ((nth * 7) % 1_000) * 3_600_000, line: nth }, 0, [['queue', `queue${nth}`]]);
  expect(tally.bursts).toHaveLength(200);
  expect(tally.bursts.reduce((sum, burst) => sum + countBurst(burst), 0)).toBe(1_000);
  expect(Math.max(...tally.bursts.map(({ subjects }) => subjects.get('queue')!.size))).toBeLessThanOrEqual(
    20,
  );
});

test('a vhost that stays down leads the restart that it followed, and one that recovered does not', async () => {
  const down = entry(
    '15:10:02',
    'error',
    "access to vhost 'acme' refused for user 'shop': vhost 'acme' is down",
  );
  const up = entry('15:10:03', 'info', "Started message store of type persistent for vhost 'acme'");
  const restart = (...during: string[]) =>
    diagnosed([
      ...healthy,
      entry('15:09:00', 'notice', 'SIGTERM received - shutting down'),
      booting('15:10:00'),
      ...during,
      started('15:10:05'),
    ]);
  expect((await restart(down)).answer).toMatchObject({ kind: 'restarted', label: 'Vhost down' });
  expect((await restart(down, up)).answer).toMatchObject({ kind: 'restarted', label: 'Restarted' });
});
