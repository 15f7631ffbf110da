// No advice for an old release silently needs a later one.
import { describe, expect, test } from 'vitest';
import { hazardInstructions } from '../../../sim/catalog/rules/instructions.ts';
import { hazards } from '../../../sim/catalog/rules/registry.ts';
import { noteLacking } from '../../../sim/catalog/versions/old-releases/needs.ts';
import { signatures } from '../../../sim/tools/incident/diagnoses/catalog/catalog.ts';
import { components } from '../../../sim/tools/incident/diagnoses/catalog/components.ts';
import { buildFacts, renderProse } from '../../../sim/tools/incident/diagnoses/facts.ts';
import { RISK_RULES } from '../../../sim/tools/rules/catalog/index.ts';
import { fileWith, perform } from '../../app/cli/captured.ts';
import { print, write } from './old-scenario.ts';

describe('advice for 3.5.3', () => {
  /** Written without the table, so that a missing row shows. The ID of the recovery's export is no command. */
  const LATER =
    /quorum queue|reject-publish|promote-on-failure|delivery.limit|consumer.timeout"?[:=]|rabbitmq\.conf\b|rabbitmq-(?:queues|diagnostics|upgrade|streams)|(?<!^"export)_definitions|_feature_flag/;
  // The name of a row that begins with the upgrade says what it needs, too.
  const listSilent = (texts: readonly string[]) =>
    texts.filter((text) => LATER.test(text) && !/RabbitMQ [\d.]+ added|^"\+ RabbitMQ 3\.13,/.test(text));

  test('every prevention and instruction of the catalog says what it needs', () => {
    // The hazards of 4.x cannot occur on the oldest model.
    const all = hazards
      .filter(({ id }) => !id.startsWith('HAZ4-'))
      .flatMap(({ id, preventedBy, needs }) => [
        { text: preventedBy, needs },
        ...(hazardInstructions[id] ?? []),
      ])
      // These two are about quorum queues that exist.
      .filter(({ text }) => !/^Enable the feature flags only|^Do not delete and redeclare/.test(text));
    expect(listSilent(all.map(({ text }) => text)).length).toBeGreaterThan(20);
    expect(listSilent(all.map(({ text, needs }) => text + noteLacking('3.5.3', ...needs)))).toEqual([]);
    expect(all.map(({ needs }) => noteLacking('3.10.8', ...needs)).join('')).toBe('');
  });

  test('every diagnosis that such a broker can log says what its advice needs', () => {
    const facts = buildFacts([], new Map(), 1, '3.5.3');
    const silent = [
      ...signatures,
      ...Object.entries(components).map(([kind, { check }]) => ({ kind, fix: check, prevention: '' })),
    ]
      .filter(
        ({ fix, prevention = '' }) =>
          listSilent([fix, prevention].map((prose) => renderProse(prose, facts))).length > 0,
      )
      .map(({ kind }) => kind);
    // The first one names the setting that 3.5 has. Only a later release logs the others.
    expect([...new Set(silent)].toSorted()).toEqual([
      'definitions_import_failed',
      'deprecated_environment',
      'deprecated_feature_denied',
      'global_qos',
      'khepri',
      'maintenance_mode',
      'metadata_timeout',
      'no_leader',
      'quorum_queue',
      'raft_metadata_damaged',
      'replica_behind',
      'replica_recreated',
      'segment_damaged',
      'stream',
      'stream_client',
      'stream_unavailable',
      'wal_damaged',
    ]);
  });

  test('every fix of a rule says what it needs', () => {
    const fixes = Object.values(RISK_RULES).map(
      ({ fix = '', fixNeeds = [] }) => fix + noteLacking('3.5.3', ...fixNeeds),
    );
    // That rule is about quorum queues that exist.
    expect(listSilent(fixes)).toEqual([expect.stringContaining('replace their replicas')]);
  });

  const text = write('3.5.3', {
    nodes: ['a', 'b', 'c'],
    net_ticktime: '4s',
    policies: [{ name: 'ha', pattern: '.', definition: { 'ha-mode': 'all' } }],
    workloads: [
      { name: 'p', publish: { routing_key: 'q', rate: '1/s', stop: '12s', confirms: true, via: ['a'] } },
      { name: 'w', consume: { queue: 'q', prefetch: 5, via: ['b'] } },
    ],
    chaos: [{ at: '1s', partition: ['a'], for: '9s' }],
  });

  test.each([
    ['run --answer=json', /"steps":.*the address of every node/],
    ['audit --json --budget=1', /\{rabbit, \[\{cluster_partition_handling, pause_minority/],
    ['upgrade --answer=json --to=4.2 --no-rehearsal', /3\.5 to 3\.7 needs a full stop/],
  ])('%s', async (command, expected) => {
    const { out } = await perform([...command.split(' '), fileWith('old.json', text)]);
    const advised: string[] = [];
    JSON.parse(out, (key, value: unknown) => {
      if (key === 'do_this' || key === 'fix')
        advised.push(...(JSON.stringify(value).match(/"(?:\\.|[^"\\])*"/g) ?? []));
      return value;
    });
    expect(out).toMatch(expected);
    expect(out).toMatch(/not compared with a real broker/);
    expect(out).toMatch(/3\.5\.3 may have \d+ known bugs/);
    expect(listSilent(advised)).toEqual([]);
  });

  test.each([
    'check',
    'find --budget=1',
    'export --format=csv',
    'capacity --consumers-away=1h --body=1kB --memory=1GB --disk=5GB',
  ])('%s adds nothing of a later release to the scenario', async (command) => {
    const { code, err } = await perform([...command.split(' '), fileWith('old.json', text)]);
    expect(err).not.toContain('lacks');
    expect(code).toBeLessThan(2);
  });

  test('init keeps the release, invents no quorum queue, and ignores rabbitmq.conf', async () => {
    const compose = fileWith('compose.yaml', 'services:\n  mq: { image: "rabbitmq:3.5.3" }\n');
    const conf = fileWith('rabbitmq.conf', 'heartbeat = 7\n');
    const definitions = fileWith('definitions.json', '{ "queues": [{ "name": "q" }] }');
    const scenario = await print(
      'init',
      '--conf',
      compose,
      '--conf',
      conf,
      '--definitions',
      definitions,
      '--nodes=mq',
    );
    expect(scenario).toMatch(/does not read it.*rabbitmq: "3\.5\.3"/);
    expect(scenario).not.toContain('heartbeat: 7');
    expect(await print('init', compose)).toMatch(/name: assumed-queue, durable: true(?!, arguments|, type)/);
  });
});

test.each([
  ['3.6.16', false],
  ['3.7.0', true],
])('RabbitMQ %s reads the rabbitmq.conf of a ConfigMap: %s', async (release, isRead) => {
  const manifest = `apiVersion: v1
kind: ConfigMap
metadata: { name: mq }
data:
  rabbitmq.conf: |
    cluster_partition_handling = pause_minority
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: mq }
spec:
  replicas: 3
  template:
    spec:
      containers:
        - { name: mq, image: "rabbitmq:${release}", volumeMounts: [{ name: conf, mountPath: /etc/rabbitmq }] }
      volumes: [{ name: conf, configMap: { name: mq } }]
`;
  const scenario = await print('init', fileWith('mq.yaml', manifest));
  expect(scenario.includes('cluster_partition_handling: pause_minority')).toBe(isRead);
  expect(scenario.includes('does not read it')).toBe(!isRead);
});
