// What the logs show is kept apart from what may have happened.
import { expect, test } from 'vitest';
import { booting, diagnosed, entry, nodeLine, started } from '../diagnoses/diagnosed.ts';

const error = (text: string): string => entry('15:10:00', 'error', text);
const firstRun = [booting('15:00:00'), nodeLine('15:00:01'), started('15:00:05')];

test('silence is an observation with its line, and the partition only a possibility with a range', async () => {
  const { data } = await diagnosed([...firstRun, error('** Node rabbit@acme2 not responding **')]);
  expect(data.headline).not.toContain('partition');
  expect(data).toMatchObject({
    timeline: [
      { basis: 'possible', earliest: expect.stringContaining('15:08:4') as string },
      { basis: 'observed', line: 4 },
    ],
  });
});

test('an unclean end is dated by its bounds, and needs a line that shows the node running before', async () => {
  const again = [entry('15:39:59', 'debug', 'Logger installed'), booting('15:40:00'), started('15:40:05')];
  const { data } = await diagnosed([...firstRun, ...again]);
  expect(data).toHaveProperty(
    'observations',
    expect.arrayContaining([
      expect.objectContaining({
        kind: 'unclean_end',
        earliest: '2026-12-22T15:00:05.000Z',
        latest: '2026-12-22T15:40:00.000Z',
      }),
    ]),
  );
  const election = entry('15:39:58', 'notice', 'RabbitMQ metadata store: candidate -> leader in term: 1');
  expect((await diagnosed([election, ...again])).answer.kind).toBe('nothing');
});

test('a node that pauses itself is not to be restarted', async () => {
  const { answer } = await diagnosed([
    error(
      'Mnesia(rabbit@acme1): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@acme2}',
    ),
    entry('15:10:01', 'info', 'node rabbit@acme2 down: killed'),
    entry('15:10:02', 'info', 'node rabbit@acme2 up'),
    entry(
      '15:10:03',
      'error',
      'Partial partition detected:\n * We saw DOWN from rabbit@acme2\nWe will therefore pause until it recovers',
    ),
  ]);
  expect(answer.label).toBe('Paused');
  expect(answer.do_this?.sentence).not.toMatch(/restart/i);
});

test('a stack frame raises a suspicion, but not the advice to remove data', async () => {
  const { data } = await diagnosed(
    error(
      'BOOT FAILED\nException during startup:\nerror:function_clause\n ra_log_wal:open_existing/1, line 7',
    ),
  );
  expect(data.diagnoses).toMatchObject([
    { kind: 'wal_damaged', possible_cause: expect.any(String) as string },
  ]);
  expect(`${data.headline} ${data.diagnoses[0]!.fix}`).not.toMatch(/damaged|rejoin|aside/);
});

test('the reports of one crash count once, and commands carry the vhost of its queue', async () => {
  const { data } = await diagnosed([
    error(
      `** State machine yard_crates terminating\n** When server state = [{resource,<<"yard">>,queue,<<"crates">>}]\n** Reason for termination = error:badarg\n** Callback modules = [ra_server_proc]`,
    ),
    entry(
      '15:10:01',
      'error',
      '  crasher:\n initial call: ra_server_proc:init/1\n pid: <0.7.0>\n registered_name: yard_crates\n exception error: bad argument',
    ),
  ]);
  expect(data.diagnoses).toMatchObject([
    {
      kind: 'quorum_replica_crashed',
      evidence: [{ count: 1 }],
      fix: expect.stringContaining('--vhost yard crates') as string,
    },
  ]);
});

test.each([
  [
    'Federation link could not open a disposable (one-off) connection due to an authentication failure: ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN',
    'federation_message',
    'access_refused',
  ],
  ['Failed to get nodes from k8s - 403', 'peer_discovery_failed', 'http_403'],
  [
    "Shovel 'enospc' failed to connect (URI: amqp://dr): {error,{inet_error,etimedout}}",
    'shovel_failed',
    'etimedout',
  ],
  ["Failed to add user 'no queue 'x' in vhost '/'': {error,timeout}", 'users_message', 'timeout'],
])(
  'a message is identified by its first words, and explained by its arguments: %s',
  async (text, kind, reason) => {
    expect((await diagnosed(error(text))).data.diagnoses).toMatchObject([
      { kind, possible_cause: null, subjects: { reason: [reason] } },
    ]);
  },
);

test('an unknown warning keeps its words, and rules out an all-clear', async () => {
  const { data, answer } = await diagnosed([
    ...firstRun,
    entry('15:10:00', 'warning', "Widget care: dropping shard 'acme' for good"),
  ]);
  expect(answer.kind).toBe('unexplained');
  expect(data.unrecognized).toMatchObject([{ shape: 'Widget care: dropping shard … for good' }]);
});

test('a second node in the same file is not a restart of the first', async () => {
  const second = [booting('15:05:00'), nodeLine('15:05:01').replace('acme1', 'acme2'), started('15:05:05')];
  expect((await diagnosed([...firstRun, ...second])).answer.kind).toBe('nothing');
});

test('times without a zone stay as written beside times with one, and a conversion is mentioned', async () => {
  const inZone = (zone: string): string[] =>
    [booting('15:40:00'), started('15:40:05')].map((line) => line.replace('+00:00', zone));
  const mixed = await diagnosed([...firstRun.map((line) => line.replace('+00:00', '')), ...inZone('-03:00')]);
  expect(mixed.data.headline).toContain('between 15:00:05 and 15:40:00');
  expect((await diagnosed([...firstRun, ...inZone('-03:00')])).data.remarks[0]).toMatch(
    /shown in UTC-03:00.* converted from UTC/,
  );
});

const forcedClose = [
  '=ERROR REPORT==== 22-Dec-2026::15:10:00 ===',
  "Error on AMQP connection <0.9.0> (10.0.0.7:4100 -> 10.0.0.1:5672, vhost: 'yard', user: 'crane', state: running), channel 0:",
  '{amqp_error,connection_forced,',
  '            "closed for maintenance",none}',
];

test.each([
  ['an address on every line', forcedClose.map((line) => `10.0.0.1 ${line}`)],
  ['a stray character before the head', [`_${forcedClose.join('\n')}`]],
])('a report keeps its date and its lines behind %s', async (_, lines) => {
  const { data } = await diagnosed(lines);
  expect(data.diagnoses).toMatchObject([
    { severity: 'info', evidence: [{ first: '2026-12-22T15:10:00.000Z' }] },
  ]);
  expect(data.headline).toBe(data.diagnoses[0]!.summary);
  expect(data.unrecognized).toEqual([]);
});

test.each([
  ['Dec 22 15:10:00 acme1 sh[71]: ** When Server state == {q,{amqqueue,', 'queue_crashed'],
  [
    error('** Generic server <0.9.0> terminating\n** When Server state == {state,amqp_network_connection,'),
    'process_crashed',
  ],
  [
    `{:error, {:badarg, [{:rabbit_channel, :"-send/2-fun-0-", 1, [file: 'rabbit_channel.erl', line: 9]}]}}`,
    'process_crashed',
  ],
])('a part of a crash report is enough to find its component: %s', async (text, kind) => {
  const { data, answer } = await diagnosed(text);
  expect(data.diagnoses).toMatchObject([{ kind }]);
  expect(answer.label).not.toBe('Process crash');
});

test.each([
  ['TLS client: In state certify received SERVER ALERT: Fatal - Unknown CA', 'unknown_ca'],
  [
    `STOMP error frame sent:\nMessage: "Bad CONNECT"\nDetail: "Access refused for user 'crane'"`,
    'access_refused',
  ],
])('an error that is spelled out is the reason of its message: %s', async (text, reason) => {
  expect((await diagnosed(error(text))).data.diagnoses).toMatchObject([{ subjects: { reason: [reason] } }]);
});

test.each(['Widget care: dropping a shard', "Widget 'acme' dropped a shard"])(
  'an unknown error is listed even right after a crash: %s',
  async (text) => {
    const crash = error('** Generic server <0.9.0> terminating\n** Reason for termination ==\n** badarg');
    const { data } = await diagnosed([crash, entry('15:10:01', 'error', text)]);
    expect(data.unrecognized).toHaveLength(1);
  },
);

test('an alarm that is raised again is not just said to have cleared', async () => {
  const alarm = (time: string, change: string): string =>
    entry(time, 'warning', `memory resource limit alarm ${change} on node rabbit@acme1.`);
  const lines = [
    ...firstRun,
    alarm('15:10:00', 'set'),
    alarm('15:10:05', 'cleared'),
    alarm('15:10:09', 'set'),
  ];
  expect((await diagnosed(lines)).data).toHaveProperty('sentence', expect.stringContaining('came back'));
});

test.each([
  ['0/0/0', undefined],
  ['0/12/0', ['crates']],
])('a recovery names the queue only if it dropped persistent messages: %s', async (counts, queue) => {
  const text = `Queue crates in vhost yard dropped ${counts} persistent messages and 4 transient messages after unclean shutdown`;
  const { data } = await diagnosed(entry('15:10:00', 'warning', text));
  expect(data.diagnoses.map(({ subjects }) => new Map(Object.entries(subjects)).get('queue'))).toEqual([
    queue,
  ]);
});
