// Defaults of Bitnami's chart and the cluster operator, zones, and what commands say about guesses.
import { describe, expect, test } from 'vitest';
import { computeHookWaitSeconds } from '../../../../sim/scenario/predictions/probes.ts';
import { loadText, simulate } from '../../../simulation.ts';
import { fileWith, perform } from '../../../app/cli/captured.ts';

const json = (...documents: object[]): string =>
  documents.map((each) => JSON.stringify(each)).join('\n---\n');
const values = (more: object = {}): object => ({ replicaCount: 3, clustering: { enabled: true }, ...more });
const chart = (version: string): object => ({ apiVersion: 'v2', name: 'rabbitmq', version });
const operator = (spec: object = {}, annotations: object = {}): object => ({
  kind: 'RabbitmqCluster',
  metadata: { name: 'shop', annotations },
  spec: { replicas: 3, image: 'rabbitmq:4.2.6', ...spec },
});

const init = (...documents: object[]) =>
  perform(['init', '--conf', fileWith('init.yaml', json(...documents))]);
const check = (...documents: object[]) => perform(['check', fileWith('check.yaml', json(...documents))]);
const importSet = async (...documents: object[]) =>
  loadText('s', (await init(...documents)).out)[0]!.statefulSet!;

describe('Bitnami’s chart', () => {
  test.each([
    [{}, 3],
    [{ failureThreshold: 60 }, 60],
  ])('an enabled startup probe with %j checks the AMQP port', async (times, failureThreshold) => {
    const { template } = await importSet(values({ startupProbe: { enabled: true, ...times } }));
    const check = { kind: 'tcpSocket', port: 5672 };
    expect(template.startupProbe).toMatchObject({
      check,
      periodSeconds: 30,
      timeoutSeconds: 20,
      failureThreshold,
    });
  });

  test.each([
    [{}, '384Mi'],
    [{ resourcesPreset: 'large' }, '3072Mi'],
    [{ resources: { limits: { memory: '1Gi' } } }, '1Gi'],
    [{ resourcesPreset: 'none' }, undefined],
    [{ resources: { requests: { cpu: 1 } } }, undefined],
    [{ image: { tag: '3.11.0' } }, undefined],
  ])('the memory limit of %j is %s', async (more, limit) => {
    expect(/memory limit of (\w+)/.exec((await check(values(more))).out)?.[1]).toBe(limit);
  });

  test.each([
    [[], 'queue_leader_locator: balanced'],
    [[chart('16.0.16')], 'queue_leader_locator: balanced'],
    [[chart('14.7.0')], 'queue_master_locator: min-masters'],
  ])('without image.tag and with %j the chart sets %s', async (charts, line) => {
    expect((await init(values(), ...charts)).out).toContain(line);
  });
});

test.each([
  [values({ terminationGracePeriodSeconds: 900 }), 890],
  [operator({ terminationGracePeriodSeconds: 600 }), 600],
])('the preStop hook takes its timeout from the grace period (%#)', async (document, seconds) => {
  const { template } = await importSet(document);
  expect(template.preStop?.[0]?.words.at(-1)).toBe(String(seconds));
  expect(computeHookWaitSeconds(template)).toBe(seconds);
});

test.each(['true', 'false', ''])('the legacy startup probe is on with the annotation "%s"', async (value) => {
  const { template } = await importSet(operator({}, { 'rabbitmq.com/legacy-startup-probe': value }));
  expect(template.startupProbe?.check.kind).toBe('exec');
  expect((await init(operator({}, { 'rabbitmq.com/legacy-startup-probe': value }))).out).toContain(
    'startupProbe',
  );
});

describe('tolerations and the start delay', () => {
  const unreachable = { key: 'node.kubernetes.io/unreachable', operator: 'Exists', effect: 'NoExecute' };

  test.each([
    [[{ ...unreachable, tolerationSeconds: 10 }], 10],
    [[{ operator: 'Exists' }], null],
    [
      [
        { ...unreachable, effect: 'NoSchedule' },
        { key: 'dedicated', operator: 'Exists' },
      ],
      300,
    ],
  ])('%j keeps a pod for %s seconds', async (tolerations, seconds) => {
    expect((await importSet(operator({ tolerations }))).tolerationSeconds).toBe(seconds);
    expect((await importSet(values({ tolerations }))).tolerationSeconds).toBe(seconds);
  });

  test('delayStartSeconds replaces the operator’s delay', async () => {
    expect((await importSet(operator({ delayStartSeconds: 0 }))).template.initSeconds).toBe(0);
  });

  test.each([
    ['10', true],
    ['null', false],
  ])('with tolerationSeconds: %s, eviction within two minutes is %s', (seconds, isEvicted) => {
    const nodes = `nodes: { kind: StatefulSet, tolerationSeconds: ${seconds} }`;
    const [scenario] = loadText(
      's',
      `name: s\n${nodes}\nchaos: [{ at: 1s, power_off: machine-1 }]\nsettle: 120s\n`,
    );
    let trace = '';
    simulate(scenario!, { seed: 1, onTraceLine: (line) => void (trace += line) });
    expect(trace.includes('its machine is unreachable')).toBe(isEvicted);
  });
});

describe('zones', () => {
  const machines = (zones: string): object[] =>
    [...zones].map((zone, at) => ({
      kind: 'Node',
      metadata: { name: `m${at}`, labels: { 'topology.kubernetes.io/zone': zone } },
    }));
  const pods = [0, 1, 2].map((at) => ({
    kind: 'Pod',
    metadata: { name: `shop-server-${at}` },
    spec: { nodeName: `m${at}` },
  }));
  const rule = [{ topologyKey: 'topology.kubernetes.io/zone' }];
  const spread = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: rule } } };

  test.each([
    ['two zones', [operator(), ...machines('aab')], ['2 of 3 pods run in zone "a"']],
    [
      'pods that share a zone beside a free one',
      [operator(), ...machines('aabc'), ...pods],
      ['2 of 3 pods run in zone "a"'],
    ],
    ['a pod in each zone', [operator(), ...machines('abc'), ...pods], []],
    ['no rule that spreads pods', [operator()], ['may run in one zone']],
    ['a rule that spreads pods', [operator(spread)], []],
  ])('check with %s', async (_, documents, said) => {
    const { out, err } = await check(...documents);
    expect((err + out).match(/\d of 3 pods run in zone "\w"|may run in one zone/g) ?? []).toEqual(said);
  });
});

describe('guesses and gaps', () => {
  test('init and check begin with a guessed version and guessed queues', async () => {
    for (const { err } of [await init(values()), await check(values())])
      expect(err).toMatch(
        /^(?:Cluster .*\n)?Caveat {2}RabbitMQ [\d.]+ is assumed.*\nCaveat {2}One quorum queue is assumed/,
      );
  });

  test('the version of an export counts more than a default image', async () => {
    const exported = fileWith('d.json', '{ "rabbit_version": "3.13.7", "queues": [{ "name": "q" }] }');
    const conf = fileWith('operator.yaml', json(operator({ image: '' })));
    const { out, err } = await perform(['init', '--definitions', exported, '--conf', conf]);
    expect(out).toContain('rabbitmq: "3.13"');
    expect(out).not.toContain('image:');
    expect(err).toMatch(/^Cluster .*\nCaveat {2}Client behaviour is assumed/);
  });

  test('the answer of find has the guesses as caveats', async () => {
    const exported = fileWith('old.json', '{ "rabbit_version": "3.4.4", "queues": [{ "name": "q" }] }');
    const { out } = await perform([
      'find',
      '--definitions',
      exported,
      '--nodes',
      'a',
      '--budget',
      '1',
      '--json',
    ]);
    const { caveats } = (JSON.parse(out) as { answer: { caveats: string[] } }).answer;
    expect(caveats.slice(1, 3).join(' ')).toMatch(
      /^RabbitMQ 3\.4 is not modelled.* Client behaviour is assumed/,
    );
  });

  test.each([
    ['settings without pods', { kind: 'ConfigMap', data: { 'rabbitmq.conf': 'heartbeat = 5' } }],
    ['no replicas', operator({ replicas: 0 })],
    ['more pods than a scenario can have', operator({ replicas: 30 })],
  ])('check does not pass %s', async (_, document) => {
    const { code, out, err } = await check(document);
    expect([code, out]).toEqual([2, '']);
    expect(err).toMatch(/nothing was checked|at most 24/);
  });

  test('check names a file and a probe that it could not judge', async () => {
    const ingress = fileWith('ingress.yaml', 'kind: Ingress\n');
    const own = values({ customReadinessProbe: { exec: { command: ['/opt/ready'] } } });
    const { err } = await perform(['check', fileWith('own.yaml', json(own)), ingress]);
    expect(err).toContain(`Not checked: ${ingress}`);
    expect(err).toContain('Not checked: the readinessProbe');
  });
});
