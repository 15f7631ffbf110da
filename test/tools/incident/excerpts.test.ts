// Excerpts as people paste them: the answer follows what the lines show, and claims no more.
import { expect, test } from 'vitest';
import { measureLikeness } from '../../../sim/tools/incident/replay/event-match.ts';
import { booting, diagnosed, entry } from './diagnoses/diagnosed.ts';

const error = (text: string, time = '15:10:00'): string => entry(time, 'error', text);
const bootFailure = (text: string, time?: string): string =>
  error(`BOOT FAILED\n===========\nException during startup:\n\n${text}`, time);
const statusFile = '"/srv/mnesia/rabbit@fir1/cluster_nodes.config"';
const frames =
  "\n    rabbit:'-boot/0-fun-0-'/0 line 329\n    rabbit_node_monitor:prepare_cluster_status_files/0 line 129";

test.each([
  [
    'error:{badmatch,{error,eacces}}\n\n    rabbit_peer_discovery_k8s:make_request/0, line 121\n    rabbit_mnesia:run_peer_discovery/0, line 90',
    'The node failed to start: it was denied access in rabbit_peer_discovery_k8s:make_request/0 (eacces).',
  ],
  [
    `${frames}\nthrow:{error,{could_not_write_file,${statusFile},eacces}}`,
    'fir1 failed to start: it has no permission to use "cluster_nodes.config".',
  ],
  [
    `throw:{error,{cannot_read_file,${statusFile},eio}}${frames}`,
    'fir1 failed to start: its storage returns I/O errors.',
  ],
  [
    'error:{badmatch,{error,eisdir}}\n    ra_log_wal:open_existing/1, line 700',
    'The node failed to start: the error (eisdir) in ra_log_wal:open_existing/1 matches no known cause.',
  ],
  [
    `error:{case_clause,[]}${frames}`,
    'The node failed to start: reading a status file in the data directory failed with case_clause in rabbit:boot/0.',
  ],
  [
    'throw:{epmd_error,"fir1",timeout}',
    'The node failed to start: it cannot reach epmd under its hostname fir1 (timeout).',
  ],
])(
  'a failed start has one diagnosis, which respects its error code and context (%#)',
  async (text, summary) => {
    const { data } = await diagnosed(bootFailure(text));
    expect(data.diagnoses.map((diagnosis) => diagnosis.summary)).toEqual([summary]);
  },
);

test('a failed start counts once, however often it repeats its error', async () => {
  const term = `{error,{could_not_write_file,${statusFile},eacces}}`;
  const attempt = (time: string): readonly string[] => [
    bootFailure(term, time),
    `{"init terminating in do_boot",${term}}`,
    `Kernel pid terminated (application_controller) (${term})`,
  ];
  const countIn = async (lines: readonly string[]) =>
    (await diagnosed(lines)).data.diagnoses[0]?.evidence[0]?.count;
  expect(await countIn(attempt('15:10:00'))).toBe(1);
  expect(await countIn([...attempt('15:10:00'), ...attempt('15:10:12')])).toBe(2);
  expect(await countIn([...attempt('15:10:00'), booting('15:10:02'), ...attempt('15:10:03')])).toBe(2);
});

test('a disk alarm gives its numbers, and questions the limit only if much space is free', async () => {
  const alarm = async (free: number, limit: number) =>
    (
      await diagnosed([
        entry('15:10:00', 'info', `Free disk space is insufficient. Free bytes: ${free}. Limit: ${limit}`),
        entry('15:10:00', 'warning', 'disk resource limit alarm set on node rabbit@fir1.'),
      ])
    ).data.diagnoses[0];
  const roomy = await alarm(19e9, 20e9);
  expect(roomy?.cause).toMatch(
    /\(19\.00 GB\) was below "disk_free_limit" \(20\.00 GB\)\. The disk is not full/,
  );
  expect(roomy?.fix).toContain('lower "disk_free_limit"');
  expect((await alarm(4e7, 5e7))?.fix).toMatch(/^Grow the volume/);
});

test('a user other than guest is restricted by "loopback_users"', async () => {
  const { data } = await diagnosed(
    error("PLAIN login refused: user 'billing' can only connect via localhost"),
  );
  expect(data.diagnoses[0]?.cause).toContain('"loopback_users" restricts user "billing"');
  expect(
    JSON.stringify(data.diagnoses.map(({ cause, fix, prevention }) => [cause, fix, prevention])),
  ).not.toContain('guest');
});

const timeout = error('** Node rabbit@fir3 not responding **');

test('a node that nothing names is not called after its file, and an open partition gets advice', async () => {
  const { data } = await diagnosed(timeout);
  expect(data).toMatchObject({
    headline: 'This node timed out waiting for fir3.',
    status: 'The logs do not show contact with fir3 being restored.',
    why: expect.stringContaining('One possibility: a network partition') as string,
    do_this: expect.stringContaining('test port 25672') as string,
  });
  const healed = await diagnosed([timeout, entry('15:12:00', 'info', 'node rabbit@fir3 up')]);
  expect(healed.data).not.toHaveProperty('status');
  expect(healed.data).not.toHaveProperty('do_this');
});

test('a partial partition is called one, and a Mnesia line names its writer', async () => {
  const { data } = await diagnosed([
    timeout,
    error(
      'Partial partition detected:\n * We saw DOWN from rabbit@fir3\n * We can still see rabbit@fir1 which can see rabbit@fir3\nWe will therefore intentionally disconnect from rabbit@fir1',
      '15:10:01',
    ),
    error(
      'Mnesia(rabbit@fir2): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@fir1}',
      '15:10:02',
    ),
  ]);
  expect(data).toMatchObject({
    kind: 'split_brain',
    observations: [
      { kind: 'timed_out', node: 'rabbit@fir2', peer: 'rabbit@fir3', line: 1 },
      { kind: 'partial_partition', peer: 'rabbit@fir3' },
      { kind: 'disconnected_on_purpose', peer: 'rabbit@fir1' },
      { kind: 'partition_reported', peer: 'rabbit@fir1' },
    ],
    do_this: expect.stringMatching(/still lists partitions.*\(fir1 \| fir2\)/) as string,
  });
});

test('an alarm names the writer only after its own measurement', async () => {
  const alarm = entry('15:10:00', 'warning', 'memory resource limit alarm set on node rabbit@fir1.');
  const measured = entry('15:09:59', 'info', 'vm_memory_high_watermark set. Memory used:900 allowed:800');
  expect((await diagnosed([measured, alarm])).data.remarks).toEqual([]);
  expect((await diagnosed(alarm)).data.remarks).toEqual([
    expect.stringMatching(/^No line of .* names its node/),
  ]);
});

const reports = [
  '=ERROR REPORT==== 22-Dec-2026::15:10:00 ===',
  '** Node rabbit@fir3 not responding **',
  '=INFO REPORT==== 22-Dec-2026::15:10:00 ===',
  'node rabbit@fir3 down',
  '=ERROR REPORT==== 22-Dec-2026::15:14:00 ===',
  'Mnesia(rabbit@fir2): ** ERROR ** mnesia_event got',
  '{inconsistent_database, running_partitioned_network',
  ', rabbit@fir3}',
];

test.each<[string, (line: string) => string]>([
  ['as written', (line) => line],
  ['indented', (line) => `\t${line}`],
  ['quoted twice in a list archive', (line) => `> > ${line.replaceAll('@', ' at ')}`],
])('a log is read %s', async (_, pasted) => {
  const { data } = await diagnosed(reports.map(pasted));
  expect(data).toMatchObject({
    kind: 'split_brain',
    headline: expect.stringMatching(/^fir2 timed out waiting for fir3/) as string,
  });
});

test('the cut-off ends of an excerpt are not listed beside a diagnosis, but rule out an all-clear', async () => {
  const ends = [
    error('     rabbit_route,\n     rabbit_queue]}', '15:09:00'),
    error('    ancestors: [rabbit_sup]\n    messages: []', '15:09:30'),
    error('Channel error on connection <0.9.0> (10.0.0.7:41', '15:11:00'),
  ];
  const withProblem = await diagnosed(
    ends.toSpliced(2, 0, error('missed heartbeats from client, timeout: 60s')),
  );
  expect(withProblem.data.unrecognized).toEqual([]);
  const alone = await diagnosed(ends);
  expect(alone.answer.kind).toBe('unexplained');
  expect(alone.data.unrecognized).toMatchObject([{ shape: 'Incomplete entry', count: 3 }]);
});

test('an election that another replica wins is half a match, and stays listed as a difference', () => {
  const election = (node: string, queue: string) => ({
    seconds: 1,
    key: node + queue,
    text: node,
    electionOf: queue,
  });
  const logged = [election('fir1', 'jobs')];
  expect(measureLikeness(logged, [election('fir2', 'jobs')])).toMatchObject({
    score: 0,
    lenientScore: 0.5,
    onlyInLogs: ['fir1'],
  });
  expect(measureLikeness(logged, [election('fir2', 'mail')]).lenientScore).toBe(0);
});

const info = (time: string, text: string): string => entry(time, 'info', text);
const kindsIn = async (lines: readonly string[]) =>
  (await diagnosed(lines)).data.diagnoses
    .filter(({ severity }) => severity !== 'info')
    .map(({ kind }) => kind);

test('a node that is back within the same second is not down, and an aborted autoheal leads', async () => {
  const lines = [
    'Mnesia(rabbit@fir1): ** ERROR ** mnesia_event got {inconsistent_database, running_partitioned_network, rabbit@fir3}',
    'Autoheal decision\n  * Partitions: [[rabbit@fir2],[rabbit@fir3],[rabbit@fir1]]\n  * Winner: rabbit@fir3\n  * Losers: [rabbit@fir2,rabbit@fir1]',
    'node rabbit@fir3 down: connection_closed',
    'Autoheal: aborting - rabbit@fir3 went down',
    'node rabbit@fir3 up',
  ].map((text) => `=INFO REPORT==== 22-Dec-2026::15:10:00 ===\n${text}\n`);
  const { data, answer } = await diagnosed(lines);
  expect(answer.label).toBe('Autoheal aborted');
  expect(JSON.stringify(data)).toContain('3-way partition');
  expect(JSON.stringify(data)).not.toMatch(/still down|Start fir3/);
  const finished = info('15:10:09', 'Autoheal finished according to winner rabbit@fir3');
  expect(await kindsIn([...lines, finished])).not.toContain('autoheal_aborted');
});

test('a boot waits for its peers only if the wait lasts', async () => {
  const wait = (time: string, retries: number): string =>
    info(time, `Waiting for Mnesia tables for 30000 ms, ${retries} retries left`);
  const later = info('15:10:25', 'node rabbit@fir2 up');
  const step = info('15:10:02', 'Running boot step recovery defined by app rabbit');
  expect(await kindsIn([wait('15:10:00', 9), wait('15:10:01', 0)])).toEqual(['startup_incomplete']);
  expect(await kindsIn([wait('15:10:00', 9), step, later])).toEqual([]);
  expect(await kindsIn([wait('15:10:00', 9), later])).toEqual(['waiting_for_peers']);
});

test('an index rebuild means an unclean shutdown only if the store had content', async () => {
  const rebuild = (doneAt: string): readonly string[] => [
    entry(
      '15:10:00',
      'warning',
      'Message store "3K1Q/msg_store_persistent": rebuilding indices from scratch',
    ),
    info(doneAt, "Started message store of type persistent for vhost 'fir'"),
  ];
  const recovered = (time: string, queues: number): string =>
    info(time, `Recovering ${queues} queues of type rabbit_classic_queue took 9ms`);
  const otherVhost = recovered('15:10:03', 5);
  expect(await kindsIn([...rebuild('15:10:01'), recovered('15:10:02', 0), otherVhost])).toEqual([]);
  expect(await kindsIn(rebuild('15:10:40'))).toEqual(['unclean_shutdown']);
});

test('a warning that accompanies a fault is reported if the fault is not in the excerpt', async () => {
  const { data } = await diagnosed(
    entry('15:10:01', 'warning', 'Partial partition disconnect from rabbit@fir2'),
  );
  expect(data.diagnoses).toMatchObject([{ severity: 'warning', subjects: { peer: ['rabbit@fir2'] } }]);
});

test('a crash report gives its reason, even with stray quotes', async () => {
  const report = '** Generic server <0.9.0> terminating"\n** Reason for termination =="\n** {odd_state,[]}"';
  expect((await diagnosed(error(report))).data.diagnoses).toMatchObject([
    { kind: 'process_crashed', subjects: { reason: ['odd_state'] } },
  ]);
});

test('an aborted autoheal is over once the lost node has restarted, but not another node', async () => {
  const listKindsAfterBoot = (host: string) =>
    kindsIn([
      `fir1 | ${info('15:10:00', ' node           : rabbit@fir1')}`,
      `${host} | ${info('15:10:00', ` node           : rabbit@${host}`)}`,
      `fir1 | ${info('15:10:01', 'Autoheal: aborting - [rabbit@fir2] down')}`,
      `${host} | ${info('15:10:03', 'Server startup complete; 0 plugins started.')}`,
    ]);
  expect(await listKindsAfterBoot('fir2')).toEqual([]);
  expect(await listKindsAfterBoot('fir3')).toEqual(['autoheal_aborted']);
});
