// Promise: all commands judge one description of a cluster by one table of rules, and report each mistake once.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { audit } from '../../../sim/tools/audit/audit.ts';
import { check } from '../../../sim/tools/check/check.ts';
import { Deadline } from '../../../sim/runner/deadline.ts';
import type { Session } from '../../../sim/runner/runner.ts';
import { Allowance, OUT_OF_TIME } from '../../../sim/tools/audit/allowance.ts';
import { aimAtNextSeries } from '../../../sim/tools/audit/composed/next-upgrade.ts';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { loadCluster } from '../../../sim/tools/rules/cluster/load-cluster.ts';
import { applyRules, findObstacles } from '../../../sim/tools/rules/registry.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { setTarget } from '../../../sim/tools/rules/upgrade/obstacles.ts';
import { createQueueInspector } from '../../../sim/scenario/predictions/effective-settings.ts';
import { createUnknownOrigin } from '../../../sim/tools/readers/value-origin.ts';
import { loadText } from '../../simulation.ts';
import { compose, repository } from '../readers/project/repository.ts';

function describeText(version: string, lines: string, nodes = '[a, b, c]') {
  const text = `name: shop\nrabbitmq: "${version}"\nnodes: ${nodes}\n${lines}\n`;
  return describeScenario('shop', loadText('shop.yaml', text)[0]!);
}

const queue = (name: string, table = {}) => ({ name, vhost: '/', durable: true, arguments: table });

describe('a mistake that also blocks the upgrade', () => {
  test('is one risk, with the blocker as evidence', () => {
    const cluster = describeText('4.2', 'queues: [{ name: jobs, durable: false }]');
    const [today] = applyRules(cluster).risks;
    const { risks } = applyRules(setTarget(cluster, '4.2', ['4.3']));
    expect(risks.map(({ kind }) => kind)).toEqual(['non_durable_queue']);
    expect(risks[0]!.evidence).toEqual([...today!.evidence, expect.stringContaining('4.3')]);
  });

  test('is a risk of its own, with all its lines, if it does no damage today', () => {
    const row = (name: string): string => `  - { name: ${name}, arguments: { x-queue-version: 1 } }`;
    const cluster = describeText('4.2', `queues:\n${row('jobs')}\n${row('mails')}`, '[a]');
    const blockers = applyRules(setTarget(cluster, '4.2', ['4.3'])).risks.filter(
      ({ feature }) => feature === 'upgrade',
    );
    expect(blockers).toMatchObject([
      { kind: 'upgrade_refused_storage', queues: ['jobs', 'mails'], locations: [{ line: 5 }, { line: 6 }] },
    ]);
  });

  test('is not reported again for the scenario that was generated from the files', async () => {
    const root = repository({
      'definitions.json': { rabbit_version: '4.2.5', queues: [queue('jobs', { 'x-queue-version': 1 })] },
    });
    const cluster = await loadCluster({
      cluster: { definitions: path.join(root, 'definitions.json'), nodes: 'a,b,c' },
    });
    const upgraded = setTarget(cluster, '4.2', ['4.3']);
    expect(upgraded.upgradePath[0]!.problems).toHaveLength(1);
    expect(findObstacles(upgraded).obstacles.map(({ kind }) => kind)).toEqual(['refused_storage']);
  });

  test('is one finding if it is a mirroring policy', async () => {
    const root = repository({
      'compose.yaml': compose({
        image: 'rabbitmq:3.13',
        volumes: ['mq:/var/lib/rabbitmq', './definitions.json:/etc/rabbitmq/definitions.json'],
      }),
      'definitions.json': {
        policies: [{ name: 'ha', vhost: '/', pattern: '.', definition: { 'ha-mode': 'all' } }],
      },
    });
    const { findings } = await audit({ sources: root, budget: { experiments: 0 } }, { jobs: 1 });
    expect(findings.filter(({ hazard }) => hazard === 'U-HAZ-15').map(({ kind }) => kind)).toEqual([
      'upgrade_mirroring',
    ]);
  });
});

test.each([
  ['rabbitmq:3.12.1-management', true],
  ['rabbitmq:3.12.14', false],
  ['rabbitmq:3.12-management', false],
])('the faulty patch release of an export is that of the image %s: %s', async (image, isReported) => {
  const root = repository({
    'compose.yaml': compose({
      image,
      volumes: ['mq:/var/lib/rabbitmq', './definitions.json:/etc/rabbitmq/definitions.json'],
    }),
    'definitions.json': { rabbit_version: '3.12.1', queues: [queue('jobs')] },
  });
  const { findings } = await audit({ sources: root, budget: { experiments: 0 } }, { jobs: 1 });
  expect(findings.some(({ kind }) => kind === 'upgrade_faulty_patch')).toBe(isReported);
});

describe('a rule for upgrades', () => {
  const cluster = describeText('3.10', 'queues: [{ name: jobs }]');

  test('is skipped visibly if the target is unknown', () => {
    const origins = { ...cluster.origins, target: createUnknownOrigin('The version is unknown.') };
    expect(applyRules({ ...cluster, origins }).unchecked).toMatchObject([{ kind: 'upgrade' }]);
  });

  test('is skipped visibly if another value is unknown', () => {
    const upgraded = setTarget(cluster, '3.10', ['3.11']);
    const origins = { ...upgraded.origins, policies: createUnknownOrigin('A script sets policies.') };
    expect(findObstacles(upgraded)).toMatchObject({ obstacles: [{ kind: 'single_copy' }], skipped: [] });
    expect(findObstacles({ ...upgraded, origins })).toMatchObject({
      obstacles: [],
      skipped: [{ value: 'policies' }],
    });
  });

  test('takes the default version for a fact if the scenario states it', () => {
    expect(cluster.origins.version.kind).toBe('read');
  });
});

test('the next upgrade is skipped visibly once its share of the budget is spent', async () => {
  let nowMs = 0;
  // Each look at the clock takes 200 s of the 500 s, so the share of 150 s is over at the first.
  const readClock = (): number => (nowMs += 200_000);
  const session = { signal: new AbortController().signal, checkpoint: () => Promise.resolve() } as Session;
  const allowance = new Allowance(session, new Deadline(500_000, OUT_OF_TIME, readClock));
  const cluster = await aimAtNextSeries(
    describeText('3.13', 'queues: [{ name: jobs, durable: false }]'),
    session,
    allowance,
  );
  expect(applyRules(cluster)).toMatchObject({
    risks: expect.arrayContaining([expect.objectContaining({ kind: 'non_durable_queue' })]),
    unchecked: [{ kind: 'upgrade' }],
  });
  expect(allowance.isCutShort).toBe(true);
});

test('check gives every line of a mistake', async () => {
  const policy = (name: string) => ({ name, vhost: '/', pattern: name, definition: { 'ha-mode': 'all' } });
  const root = repository({ 'definitions.json': { policies: [policy('jobs'), policy('mails')] } });
  const { findings } = await check({ files: [root] });
  expect(findings.filter(({ kind }) => kind === 'mirroring_policy')).toMatchObject([
    { locations: [{ line: 4 }, { line: 12 }] },
  ]);
});

test('two pods are the same finding in a manifest and in its folder', async () => {
  const root = repository({
    'cluster.yaml':
      'apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: { name: shop }\nspec:\n  replicas: 2\n  image: rabbitmq:4.2.6\n',
  });
  const findAboutSize = async (file: string) =>
    (await check({ files: [file] })).findings
      .filter(({ kind }) => kind === 'replicas')
      .map(({ message, location, fix }) => [message, location?.line, fix?.lines]);
  const inFolder = await findAboutSize(root);
  expect(inFolder).toEqual([
    [expect.stringContaining('Terminating'), 5, [{ place: 'manifest', text: 'replicas: 3' }]],
  ]);
  expect(await findAboutSize(path.join(root, 'cluster.yaml'))).toEqual(inFolder);
});

test('an operator policy among the parameters of an export applies to its queues', async () => {
  const value = { pattern: '^jobs', 'apply-to': 'queues', priority: 0, definition: { 'max-length': 5 } };
  const root = repository({
    'definitions.json': {
      parameters: [{ component: 'operator_policy', vhost: '/', name: 'cap', value }],
      queues: [queue('jobs', { 'x-max-length': 9 })],
    },
  });
  expect((await loadCluster({ cluster: root })).queues).toMatchObject([{ settings: { 'max-length': 5 } }]);
});

test.each([
  ['classic', 'drop-head'],
  ['quorum', 'reject-publish'],
] as const)("the limits of a %s queue are the broker model's", (type, overflow) => {
  const { model } = describeText(
    '4.2',
    `policies: [{ name: own, pattern: ., definition: { max-length: 7, overflow: reject-publish } }]
operator_policies: [{ name: cap, pattern: ., definition: { max-length: 5 } }]
queues: [{ name: jobs, type: ${type}, arguments: { x-max-length: 9, x-overflow: drop-head } }]`,
  );
  expect(createQueueInspector(model.load())({ vhost: '/', name: 'jobs', type })).toMatchObject({
    maxLength: 5,
    overflow,
  });
});

test.each([
  ['no message TTL', true, '', ''],
  ['a message TTL that is as long', true, 'x-message-ttl: 5000', ''],
  ['a shorter message TTL', false, 'x-message-ttl: 1000', ''],
  [
    'a shorter message TTL and a consumer',
    true,
    'x-message-ttl: 1000',
    '{ name: worker, consume: { queue: jobs } }',
  ],
])('a queue TTL with a dead-letter exchange and %s is a risk: %s', (_, isRisk, messageTtl, workload) => {
  const cluster = describeText(
    '4.2',
    `queues: [{ name: jobs, arguments: { x-expires: 5000, x-dead-letter-exchange: amq.fanout, ${messageTtl} } }]
workloads: [${workload}]`,
  );
  expect(applyRules(cluster).risks.some(({ kind }) => kind === 'queue_ttl')).toBe(isRisk);
});

test.each([
  ['consume: { queue: sacks }', true],
  ['consume: { queue: sacks, poll: 1s }', false],
  ['get: { queue: sacks, every: 1s }', false],
])('only a subscriber needs a prefetch limit (%s)', (workload, isReported) => {
  const text = `name: mill\nnodes: [mq1]\nqueues: [{ name: sacks }]\nworkloads: [{ name: miller, ${workload} }]`;
  const { risks } = findSetupRisks(loadText('mill.yaml', text)[0]!);
  expect(risks.some(({ kind }) => kind === 'unlimited_prefetch')).toBe(isReported);
});
