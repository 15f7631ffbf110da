// Promise: findings are ranked by their damage, alike in `audit` and `check`.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { audit } from '../../../sim/tools/audit/audit.ts';
import { check } from '../../../sim/tools/check/check.ts';
import { judge } from '../../../sim/tools/audit/gate/gate.ts';
import { RISK_IMPACTS } from '../../../sim/tools/rules/catalog/define.ts';
import { RISK_RULES, type RiskRuleId } from '../../../sim/tools/rules/catalog/index.ts';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { temper } from '../../../sim/tools/rules/registry.ts';
import { loadText } from '../../simulation.ts';
import { observed, openGate, proven, sampleAudit } from '../audit/sample-audit.ts';
import { repository } from '../readers/project/repository.ts';

const IDS = Object.keys(RISK_RULES) as RiskRuleId[];
const listKinds = (findings: readonly { kind: string }[]) => findings.map(({ kind }) => kind);

test('all rules of one severity are ranked by their damage, whether or not they fail the audit', () => {
  const ranked = judge(
    IDS.toReversed().map((kind) => observed({ kind })),
    openGate,
  );
  const ranks = ranked.map(({ kind }) => RISK_IMPACTS.indexOf(RISK_RULES[kind as RiskRuleId].impact));
  expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));
  const known = ['refused_setting', 'volumes', 'auto_ack', 'no_reconnect', 'grace', 'end_of_life'];
  expect(listKinds(ranked).filter((kind) => known.includes(kind))).toEqual(known);
});

test('a rule stands for the loss of all data if and only if it empties nodes', () => {
  expect(IDS.filter((id) => RISK_RULES[id].impact === 'data_loss')).toEqual(
    IDS.filter((id) => RISK_RULES[id].emptiesNodes),
  );
});

test('a proven loss of confirmed messages outranks an outage, whatever its rule expects', () => {
  const findings = [observed({ kind: 'no_reconnect' }), proven({ kind: 'message_ttl', severity: 'warning' })];
  expect(listKinds(judge(findings, openGate))).toEqual(['message_ttl', 'no_reconnect']);
});

test.each([
  [true, ['no_reconnect', 'single_address']],
  [false, ['single_address', 'no_reconnect']],
])('a simulated failure that cites a finding is evidence if it did damage: %s', (harmful, expected) => {
  const tried = [{ failure: 'a node is killed', harmful, risks: ['no_reconnect'] }];
  const { findings } = sampleAudit({
    clusters: [{ ...sampleAudit().clusters[0]!, tried }],
    findings: [observed({ kind: 'single_address' }), observed({ kind: 'no_reconnect' })],
  });
  expect(listKinds(findings)).toEqual(expected);
});

test('the findings of production come first, and all notes last', () => {
  const findings = [
    observed({ kind: 'single_node', severity: 'info' }),
    observed({ kind: 'volumes', cluster: 'staging' }),
    observed({ kind: 'grace' }),
  ];
  const ranked = judge(findings, { ...openGate, exempt: new Set(['staging']) });
  expect(listKinds(ranked)).toEqual(['grace', 'volumes', 'single_node']);
});

describe('a critical finding', () => {
  const listCritical = (nodes: string, isProduction: boolean) => {
    const cluster = describeScenario('mill', loadText('mill.yaml', `name: mill\nnodes: ${nodes}\n`)[0]!);
    return IDS.filter(
      (kind) =>
        temper(
          { ...cluster, isProduction },
          { kind, severity: 'critical', feature: 'check', hazard: null },
        ) === 'critical',
    );
  };

  test('of any rule stays critical in a cluster', () => {
    expect(listCritical('[a, b, c]', false)).toEqual(IDS);
  });

  test('stays critical on a single node only if it takes no failure', () => {
    expect(listCritical('[a]', false)).toEqual(IDS.filter((id) => RISK_RULES[id].impact === 'malfunction'));
  });

  test('stays critical on a single node in production unless it takes peers', () => {
    const critical = listCritical('[a]', true);
    expect(IDS.filter((id) => RISK_RULES[id].severity === 'critical' && !critical.includes(id))).toEqual([
      'parallel',
      'readiness_probe_and_parallel',
      'hook',
      'hook_time',
      'zones',
      'clean_up',
      'names',
      'budget',
      'unsynchronised_mirrors',
      'unreplicated_queue',
      'single_replica',
      'two_replicas',
      'two_nodes',
      'partition_handling',
      'manual_synchronisation',
    ]);
  });
});

test.each([
  [1, 'warning'],
  [3, 'critical'],
])(
  'with %i pods, losing all data comes before the default probes in every command',
  async (count, severity) => {
    const root = repository({
      'install.sh': 'helm install mq bitnami/rabbitmq -f values.yaml\n',
      'values.yaml': `replicaCount: ${count}\nimage: { repository: bitnami/rabbitmq, tag: 4.1.3 }\npersistence: { enabled: false }\n`,
    });
    const audited = await audit({ sources: root, budget: { experiments: 0 }, diffs: false }, { jobs: 1 });
    const folder = await check({ files: [root] });
    const file = await check({ files: [path.join(root, 'values.yaml')] });
    for (const { findings } of [audited, folder, file]) {
      expect(findings[0]).toMatchObject({ kind: 'volumes', severity });
      expect(findings.find(({ kind }) => kind === 'readiness_probe')).toMatchObject({ severity });
    }
    expect(listKinds(folder.findings.filter(({ status }) => status === 'failed'))).toEqual(
      listKinds(audited.findings),
    );
  },
);

test.each([
  ['4.3.6', 'k8s', true],
  ['4.3.7', 'k8s', false],
  ['4.4.2', 'consul', false],
  ['4.4.2', 'classic_config', true],
])('node cleanup on %s with the backend %s is a risk: %s', async (tag, backend, isRisk) => {
  const conf = `cluster_formation.peer_discovery_backend = ${backend}
cluster_formation.node_cleanup.only_log_warning = false`;
  const service = { image: `rabbitmq:${tag}`, volumes: ['./mq.conf:/etc/rabbitmq/rabbitmq.conf'] };
  const folder = repository({
    'values.yaml': stringify({
      replicaCount: 3,
      image: { repository: 'bitnami/rabbitmq', tag },
      extraConfiguration: conf,
    }),
    'compose.yaml': stringify({ services: { mq1: service, mq2: service } }),
    'mq.conf': conf,
  });
  const listIn = async (file: string) =>
    listKinds((await check({ files: [path.join(folder, file)] })).findings);
  expect((await listIn('values.yaml')).includes('clean_up')).toBe(isRisk);
  expect((await listIn('compose.yaml')).includes('node_cleanup')).toBe(isRisk);
});

test.each([
  [1, []],
  [3, ['clean_up', 'probe_depends_on_peers']],
])('with %i pods, the risks that name another node are %j', async (count, expected) => {
  const values = {
    replicaCount: count,
    image: { repository: 'bitnami/rabbitmq', tag: '4.1.3' },
    extraConfiguration: 'cluster_formation.node_cleanup.only_log_warning = false',
    customLivenessProbe: { exec: { command: ['rabbitmq-queues', 'check_if_node_is_quorum_critical'] } },
  };
  const { findings } = await check({
    files: [path.join(repository({ 'values.yaml': stringify(values) }), 'values.yaml')],
  });
  expect(listKinds(findings).filter((kind) => ['clean_up', 'probe_depends_on_peers'].includes(kind))).toEqual(
    expected,
  );
});
