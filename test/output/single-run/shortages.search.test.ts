/** The answers of runs in which the workload fills a node's memory or disk, and the fixes that are found for them. */
import { describe, expect, test } from 'vitest';
import type { RunAnswer } from '../../../sim/analysis/result/answer.ts';
import { addRemedies } from '../../../sim/commands/with-remedies.ts';
import { checkAnswer, checkRun } from '../../../bench/checker/check.ts';
import { RunRecording } from '../../../bench/checker/recording.ts';
import { loadFile, loadText, simulate } from '../../simulation.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { summariseWaitCauses } from '../../analysis/summarise-wait-causes.ts';

const quorum = { queues: [{ name: 'jobs', type: 'quorum' }] };
const classic = { queues: [{ name: 'jobs', durable: true }] };
/** Publishes 20 MB/s. */
const shop = (options: object): object => ({
  name: 'shop',
  publish: { routing_key: 'jobs', body: '4MB', rate: '5/s', confirms: true, ...options },
});
const pod = (memory: string): object => ({
  kind: 'StatefulSet',
  replicas: 1,
  resources: { limits: { memory } },
});

function record(keys: object): RunRecording {
  const file = { name: 't', rabbitmq: '4.2', nodes: ['mq1'], settle: '40s', ...keys };
  const recording = new RunRecording(loadText('t.yaml', JSON.stringify(file, null, 1))[0]!);
  expect(checkRun(recording, { blame: true })).toEqual([]);
  return recording;
}

const simulateAnswer = (keys: object): RunAnswer => record(keys).run.result.answer;
const advised = ({ scenario, run }: RunRecording): RunAnswer => addRemedies(scenario, run).result.answer;

describe('bundled hazards', () => {
  test.each([
    ['hazards/HAZ-81-memory-alarm-never-clears', 'never cleared', 'raft.wal_max_size_bytes='],
    ['hazards/HAZ-82-follower-fills-first', 'As a follower', 'raft.wal_max_size_bytes='],
    ['hazards/HAZ-83-restart-needs-twice-the-wal', 'while booting', 'raft.wal_max_size_bytes='],
    // The disk is full before the shortest consumer_timeout that RabbitMQ recommends has passed.
    ['hazards/HAZ-84-one-message-pins-the-log', 'Consumer "hung" held', 'rabbitmq="4.3"'],
    [
      'hazards/HAZ-85-consumer-without-a-prefetch-limit',
      '"resizer" has no prefetch limit',
      'resizer.consume.prefetch=',
    ],
    ['hazards/HAZ-87-wal-fills-the-volume', 'filled its 700 MB', 'quorum_queue.wal_max_size_bytes='],
    ['kubernetes/KB-HAZ-23-killed-before-any-alarm', 'No alarm came first', 'resizer.consume.prefetch=10'],
  ])('%s is explained, and its fix is found and tested', (name, reason, fix) => {
    const recording = new RunRecording(loadFile(`scenarios/${name}.yaml`)[0]!);
    const { hazard, why, do_this: advice } = advised(recording);
    expect(name).toContain(`/${hazard}-`);
    expect(why).toContain(reason);
    expect(advice!.set?.[0]).toContain(fix);
    expect(checkRun(recording, { blame: true, advice: true })).toEqual([]);
  });
});

test('more disk does not fix a queue that nobody reads', () => {
  const { why, do_this: advice } = advised(
    new RunRecording(loadFile('scenarios/hazards/HAZ-86-backlog-fills-the-disk.yaml')[0]!),
  );
  expect(why).toContain('queue "exports" took');
  expect(advice!.set!.filter((change) => !change.startsWith('queues.orders.'))).toEqual([
    'queues.exports.arguments.x-max-length-bytes=475000000',
    'queues.exports.arguments.x-overflow=reject-publish',
  ]);
  expect(advice!.gain).toMatch(/alarms? → no alarm/);
});

describe('blame', () => {
  const full = { ...classic, disk: '500MB' };

  test('an unrelated step is not blamed for an alarm', () => {
    const { result } = record({
      ...full,
      nodes: ['mq1', 'mq2'],
      workloads: [shop({ via: 'mq1', stop: '50s' })],
      chaos: [{ at: '15s', kill: 'mq2' }],
    }).run;
    expect(summariseWaitCauses(result).map(({ fault }) => fault)).toEqual([undefined]);
    expect(result.answer.why).toMatch(
      /^mq1 raised a disk alarm at 0:2\d, when less than 50 MB of its 500 MB/,
    );
  });

  test('a step that froze the only consumer is blamed, and more disk helps', () => {
    const answer = advised(
      record({
        ...full,
        workloads: [shop({ stop: '80s' }), { name: 'worker', consume: { queue: 'jobs', prefetch: 5 } }],
        chaos: [{ at: '5s', freeze_client: 'worker', for: '60s' }],
      }),
    );
    expect(answer.why).toMatch(/^Client "worker" was frozen for 60 s\./);
    expect(JSON.stringify(answer.service_effects)).toContain('mq1 raised a disk alarm');
    expect(answer.do_this!.set).toEqual([expect.stringMatching(/^disk=/)]);
  });
});

describe('no false all-clear', () => {
  test('a peak above the limit is a risk, although the verdict stays', () => {
    const answer = simulateAnswer({ ...quorum, nodes: pod('350Mi'), workloads: [shop({ messages: 65 })] });
    expect(answer).toMatchObject({ label: 'At risk', gravity: 'unsure' });
    expect(answer.why).toContain('exceeded its memory limit of 350 MiB');
  });

  test('the summary of several seeds keeps that warning', async () => {
    const keys = {
      ...quorum,
      name: 't',
      rabbitmq: '4.2',
      nodes: pod('300Mi'),
      workloads: [shop({ messages: 60 })],
    };
    const file = fileWith('risk.yaml', JSON.stringify(keys));
    const { out } = await perform(['seeds', file, '--seeds', '2', '--jobs', '1'], { runner: simulate });
    expect(out).toMatch(/^AT RISK/);
  });

  test('an alarm that outlasts the publishers is reported', () => {
    const answer = simulateAnswer({ ...classic, disk: '280MB', workloads: [shop({ messages: 58 })] });
    expect(answer).toMatchObject({ label: 'Blocked', gravity: 'unsure', hazard: 'HAZ-86' });
  });

  test('a short alarm opens the answer and gets a tested fix, but leaves the verdict alone', () => {
    const answer = advised(record({ ...quorum, memory: '512MiB', workloads: [shop({ messages: 70 })] }));
    expect(answer).toMatchObject({ label: 'At risk', gravity: 'good' });
    expect(answer.sentence).toMatch(
      /^mq1 raised a memory alarm at 0:\d\d, which blocked publishers for \d s/,
    );
    expect(answer.do_this!.set?.[0]).toContain('raft.wal_max_size_bytes=');
    expect(answer.why).toMatch(/raised a memory alarm .* lasted \d s/);
  });

  test('a follower with a full volume is the headline, although the queue keeps its quorum', () => {
    const answer = advised(
      record({
        ...quorum,
        nodes: ['mq1', 'mq2', { name: 'mq3', disk: { size: '600MB' } }],
        workloads: [shop({ via: 'mq1', messages: 140 })],
      }),
    );
    expect(answer).toMatchObject({ label: 'Outage', gravity: 'unsure', hazard: 'HAZ-87' });
    expect(answer.do_this!.set?.[0]).toMatch(/wal_max_size_bytes=|mq3.disk.size=/);
  });

  test('a crash opens the answer, and a publisher that it disconnected is not called blocked', () => {
    const { result } = record({
      ...quorum,
      disk: '400MB',
      config: { 'raft.wal_max_size_bytes': 160_000_000, 'disk_free_limit.absolute': 100_000_000 },
      workloads: [shop({ stop: '60s' })],
    }).run;
    expect(result.resources!['mq1']).toMatchObject({ disk_alarm: 'reached', disk_full: 'reached' });
    expect(result.answer.label).toBe('Outage');
    expect(result.answer.sentence).toMatch(/^mq1 ran out of disk space at 0:\d\d and crashed/);
    expect(
      summariseWaitCauses(result)
        .map(({ sentence }) => sentence)
        .join(),
    ).not.toContain('blocked');
  });

  test('slow queues of large messages fill a volume on 4.0, although they are empty (DSK-7)', () => {
    const names = ['q1', 'q2', 'q3', 'q4'];
    const answer = advised(
      record({
        rabbitmq: '4.0.5',
        disk: '400MB',
        config: { 'raft.wal_max_size_bytes': 32_000_000, 'disk_free_limit.absolute': 100_000_000 },
        queues: names.map((name) => ({ name, type: 'quorum' })),
        workloads: [
          shop({ routing_key: names, body: '500kB', rate: '20/s', stop: '50s' }),
          { name: 'worker', consume: { queue: names, prefetch: 5 } },
        ],
      }),
    );
    expect(answer.why).toMatch(/raised a disk alarm.*Segment files of its queues took/);
    expect(answer.caveats.join()).toContain('4.0.0 to 4.0.7');
    expect(answer.do_this!.sentence).toBe(
      'Upgrade to RabbitMQ 4.3 (through 4.2), and rename raft.wal_max_size_bytes to quorum_queue.wal_max_size_bytes.',
    );
  });

  test('a crash loop has the cause of the first kill and that of the later ones', () => {
    const { why } = simulateAnswer({
      ...quorum,
      nodes: pod('350Mi'),
      oom_kill: true,
      workloads: [shop({ messages: 65 })],
    });
    expect(why).toMatch(/was OOM-killed.*No alarm came first.*crashed again on each of its next \d boots/);
  });
});

describe('caveats', () => {
  const collectCaveats = (keys: object): string =>
    simulateAnswer({ ...quorum, workloads: [shop({ messages: 150 })], ...keys }).caveats.join(' ');

  test('a version that was not measured is named near a limit, or if a size is given', () => {
    expect(collectCaveats({ rabbitmq: '4.0', memory: '512MiB' })).toContain('not measured on RabbitMQ 4.0');
    expect(collectCaveats({ rabbitmq: '4.1', disk: '1TB' })).toContain('not measured on RabbitMQ 4.1');
    expect(collectCaveats({ rabbitmq: '4.0' })).toBe('');
  });

  test('a risk at a restart comes with the memory that the boot needs', () => {
    const workloads = [shop({ messages: 50 }), { name: 'worker', consume: { queue: 'jobs', prefetch: 5 } }];
    expect(collectCaveats({ memory: '450MiB', workloads })).toMatch(
      /at a restart: recovering the largest WAL of this run needs about 53\d MB of memory, and the limit is 450 MiB/,
    );
  });

  test('a setting that was let through without a model is named', () => {
    const text = JSON.stringify({ name: 't', rabbitmq: '4.2', nodes: ['mq1'], config: { frame_max: 8_192 } });
    const { answer } = simulate(loadText('t.yaml', text, { allowUnmodelled: true })[0]!).result;
    expect(answer.caveats).toEqual(['The setting frame_max is not modelled, and had no effect on this run.']);
  });

  test('an alarm is in doubt only near the top of the saw-tooth', () => {
    const at = (watermark: string): string =>
      collectCaveats({
        config: { 'vm_memory_high_watermark.absolute': watermark, 'raft.wal_max_size_bytes': 200_000_000 },
      });
    expect(at('300MB')).toContain('saw-tooth');
    expect(at('180MB')).not.toContain('saw-tooth');
  });
});

test.each([
  ['wrong size', /took \d+ MB/, 'took 999 MB'],
  ['wrong size', /watermark of \d+ MB/, 'watermark of 999 MB'],
  ['wrong duration: alarm', /lasted \d s/, 'lasted 19 s'],
  ['no record of running out of memory', 'raised a memory alarm', 'ran out of memory'],
])('the answer checker reports a %s', (kind, truth, lie) => {
  const recording = record({ ...quorum, memory: '512MiB', workloads: [shop({ messages: 70 })] });
  const { answer } = recording.run.result;
  const violations = checkAnswer({ ...answer, why: answer.why.replace(truth, lie) }, recording);
  expect(violations.map((each) => each.kind)).toEqual([kind]);
});
