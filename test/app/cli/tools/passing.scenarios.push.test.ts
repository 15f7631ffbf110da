// Promise: with default options, `audit` and `check` pass only what they could vouch for, and JSON says the same.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { AuditData } from '../../../../sim/tools/audit/audit-data.ts';
import { compose, repository } from '../../../tools/readers/project/repository.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const SOUND = `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: { name: ferry }
spec: { replicas: 3, image: "rabbitmq:4.3" }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: ferry }
spec: { maxUnavailable: 1, selector: { matchLabels: { app.kubernetes.io/name: ferry } } }
`;
const FORGETFUL = SOUND.replace('replicas: 3', 'replicas: 3, persistence: { storage: 0 }');
const UNREAD = { 'prod/compose.yaml': 'services:\n  mq: { image: "rabbitmq:4.3"\n' };
const FACTS = 'watership-facts.yaml';
const ANSWERS = 'queues: quorum\naddresses: all\nreconnect: true\n';
const SHOVEL = `name: ferry
rabbitmq: "4.3"
nodes: [pier]
queues: [{ name: shore, type: quorum }, { name: island, type: quorum }]
parameters:
  - component: shovel
    name: cross
    value: { src-uri: "amqp://", src-queue: shore, dest-uri: "amqp://", dest-queue: island, ack-mode: no-ack }
workloads:
  - { name: cars, publish: { routing_key: shore, rate: 0.2/s, stop: 20s, confirms: true, buffer: outbox } }
  - { name: ramp, consume: { queue: island, prefetch: 10 } }
`;

async function performAsJson(...words: readonly string[]) {
  const { code, out } = await perform([...words, '--json']);
  const data = JSON.parse(out) as AuditData;
  expect(data.passed).toBe(code === 0);
  return { code, ...data, failing: data.findings.flatMap(({ kind, fails }) => (fails ? kind : [])) };
}

describe('audit', () => {
  const audit = (source: string, ...words: readonly string[]) =>
    performAsJson('audit', source, '--jobs', '1', ...words);

  test('passes a sound cluster, but not beside a file that it could not read', async () => {
    const files = { 'ferry.yaml': SOUND, [FACTS]: ANSWERS };
    expect(await audit(repository(files))).toMatchObject({ code: 0 });
    const partly = repository({ ...files, ...UNREAD });
    expect(await audit(partly)).toMatchObject({ code: 1, incomplete: true, cut_short: false, failing: [] });
  });

  test('fails if it is undecided, also while it writes a baseline, unless it only reports', async () => {
    const root = repository({ 'ferry.yaml': SOUND });
    const undecided = { undecided: true, incomplete: false, failing: [] };
    expect(await audit(root, '--baseline', inFolder('known.json'), '--update')).toMatchObject({
      code: 1,
      ...undecided,
    });
    expect(await audit(root, '--fail-on', 'never')).toMatchObject({ code: 0, ...undecided });
  });

  test('fails on an open question beside proven risks that are below the threshold', async () => {
    const root = repository({ 'ferry.yaml': SOUND, [FACTS]: 'queues: quorum\naddresses: one\n' });
    expect(await audit(root, '--fail-on', 'critical')).toMatchObject({
      code: 1,
      undecided: false,
      failing: [],
      questions: [{ fact: 'reconnect' }],
    });
  });

  test.each([
    [
      'clients that cannot fail over',
      2,
      { 'ferry.yaml': SOUND, [FACTS]: 'queues: quorum\naddresses: one\nreconnect: false' },
      '',
    ],
    ['a shovel that does not wait for confirms', 1, { 'ferry.yaml': SHOVEL }, 'ferry.yaml'],
  ])('fails on %s, until the printed entries are accepted', async (_, count, files, file) => {
    const source = path.join(repository(files), file);
    const { code, out } = await perform(['audit', source, '--jobs', '1']);
    expect([code, out]).toEqual([1, expect.stringMatching(/^.*\n(?: .*\n)*To pass +Fix /)]);
    const entries = out.match(/(?<=Accept +)- .*/g)!.map((entry) => entry.replace('""', 'Known'));
    expect(entries).toHaveLength(count);
    const accepted = fileWith('accepted.yaml', ['accepted:', ...entries].join('\n'));
    expect(await audit(source, '--accept', accepted)).toMatchObject({ code: 0 });
  });

  test('passes with the risks that it writes to a baseline', async () => {
    const words = ['--baseline', inFolder('shovel.json'), '--update'];
    expect(await audit(fileWith('ferry.yaml', SHOVEL), ...words)).toMatchObject({ code: 0 });
  });
});

describe('check', () => {
  test.each([
    ['a sound manifest', 0, fileWith('sound.yaml', SOUND)],
    ['a manifest whose pods lose their data', 1, fileWith('forgetful.yaml', FORGETFUL)],
    ['a folder with that manifest', 1, repository({ 'ferry.yaml': FORGETFUL })],
    ['a single node that does not start', 1, repository({ 'rabbitmq.conf': 'heartbeat = often\n' })],
    ['a folder with only warnings', 0, repository({ 'compose.yaml': compose({ image: 'rabbitmq:3.13' }) })],
    ['a folder with a file that cannot be read', 1, repository({ 'ferry.yaml': SOUND, ...UNREAD })],
    [
      'a scenario with a critical risk',
      0,
      fileWith('split.yaml', 'name: split\nrabbitmq: "3.13"\nnodes: [a, b, c]'),
    ],
    ['an invalid scenario', 2, fileWith('invalid.yaml', 'name: invalid\nnodes: [a]\nchaoss: []')],
  ])('%s exits with %i', async (_, code, source) => {
    expect(await performAsJson('check', source)).toMatchObject({ code });
    expect((await perform(['check', source])).out.startsWith('FAILED')).toBe(code === 1);
  });
});
