// Promise: a plan fits the cluster's own files, and claims no more than its rehearsals show.
import { describe, expect, test } from 'vitest';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import type { ModelledCluster } from '../../../sim/tools/rules/index.ts';
import { buildAnswer, isSafe } from '../../../sim/tools/upgrade/answer.ts';
import { NO_GAPS } from '../../../sim/tools/upgrade/caveats.ts';
import { planUpgrade } from '../../../sim/tools/upgrade/plan.ts';
import { prepareRehearsal } from '../../../sim/tools/upgrade/rehearsal.ts';
import { isBlueGreen } from '../../../sim/tools/upgrade/strategies.ts';
import { upgrade } from '../../../sim/tools/upgrade/upgrade.ts';
import { loadText } from '../../simulation.ts';
import { fileWith } from '../../app/cli/captured.ts';
import { kinds, upgraded } from './every-kind.ts';
import { followPlan } from './follow-plan.ts';

async function planFrom(manifest: string, from: string, to: string) {
  const { data } = await upgrade({ cluster: fileWith('pods.yaml', manifest), from, to, rehearse: false });
  return { obstacles: data.before, commands: data.way.flatMap(({ commands }) => commands) };
}

const describeWorkload = (
  image: string,
  { kind = 'StatefulSet', spec = '', container = '' } = {},
): string => `
apiVersion: apps/v1
kind: ${kind}
metadata: { name: post, namespace: sorting }
spec:
  replicas: 1
  ${spec}
  template: { spec: { containers: [{ name: agent, image: "envoy:1.30" }, { name: mq, image: "${image}", ${container} }] } }
`;

describe('the commands for pods', () => {
  test.each([
    ['hub.test:5000/infra/rabbitmq:4.1.2-alpine', 'hub.test:5000/infra/rabbitmq:4.2-alpine'],
    ['rabbitmq:4.1-management@sha256:0a1b', 'rabbitmq:4.2-management'],
    ['rabbitmq:management', 'rabbitmq:4.2-management'],
    ['rabbitmq', 'rabbitmq:4.2'],
    ['bitnami/rabbitmq:4.1.3-debian-12-r1', 'bitnami/rabbitmq:4.2-debian-12'],
    ['hub.test/rabbitmq:build-77', 'hub.test/rabbitmq:TAG'],
  ])('turn %s into %s', async (image, next) => {
    const { commands } = await planFrom(describeWorkload(image), '4.1', '4.2');
    expect(commands).toContain(`kubectl set image statefulset/post mq=${next} -n sorting`);
    expect(commands.filter((line) => !/^#|^kubectl .* -n sorting\b/.test(line))).toEqual([]);
  });

  test('name a Deployment as one', async () => {
    const { commands } = await planFrom(
      describeWorkload('rabbitmq:4.1', { kind: 'Deployment' }),
      '4.1',
      '4.2',
    );
    expect(commands).toContain('kubectl set image deployment/post mq=rabbitmq:4.2 -n sorting');
  });

  test('keep the image of a RabbitmqCluster in every series, and do not guess its namespace', async () => {
    const manifest = `{ apiVersion: rabbitmq.com/v1beta1, kind: RabbitmqCluster, metadata: { name: post }, spec: { image: "hub.test/rabbitmq:4.1.2-management" } }`;
    const { commands } = await planFrom(manifest, '4.1', '4.3');
    expect(commands.filter((line) => line.startsWith('kubectl patch'))).toEqual(
      ['4.2', '4.3'].map(
        (to) =>
          `kubectl patch rabbitmqcluster post --type merge -p '{"spec":{"image":"hub.test/rabbitmq:${to}-management"}}' -n "\${NAMESPACE:?}"`,
      ),
    );
    expect(
      commands.flatMap((line) => /^kubectl (patch|wait|rollout)/.exec(line)?.[1] ?? []).slice(0, 3),
    ).toEqual(['patch', 'wait', 'rollout']);
  });
});

describe('a blue-green plan for pods', () => {
  const lines = `queues: [{ name: letters, type: quorum }]
workloads: [{ name: clerk, consume: { queue: letters, prefetch: 10 } }]`;
  const planBlueGreen = (nodes: string) =>
    upgraded(lines, '4.1', '4.2', [], nodes).plan.strategies.filter(isBlueGreen);
  const formatExec = (target: string): string => `kubectl exec ${target} -c rabbitmq -n "\${NAMESPACE:?}" --`;

  test.each([
    ['name: post', 'post-0', 'post-new-0'],
    ['name: post-server, operator: "2.9"', 'post-server-0', 'post-new-server-0'],
  ])('with %s types each command in its pod, and carries the definitions over', (keys, old, fresh) => {
    const strategies = planBlueGreen(`{ kind: StatefulSet, ${keys} }`);
    expect(strategies).toHaveLength(2);
    for (const { steps } of strategies) {
      const typed = steps.flatMap(({ commands }) => commands).filter((line) => !line.startsWith('#'));
      expect(typed.filter((line) => line.includes('.json'))).toEqual([
        `${formatExec(old)} rabbitmqctl export_definitions - > old.json`,
        'cp old.json new.json',
        `${formatExec(`-i ${fresh}`)} rabbitmqctl import_definitions < new.json`,
      ]);
      expect(typed.filter((line) => !/^(?:kubectl|cp) /.test(line) || line.includes('# on'))).toEqual([]);
      const listPods = (command: RegExp) =>
        new Set(typed.filter((line) => command.test(line)).map((line) => line.split(' ')[2]));
      expect(listPods(/ (?:add_user|set_permissions|list_\w+)\b/)).toEqual(new Set([old]));
      expect(listPods(/ (?:set|clear)_(?:parameter|policy) /)).toEqual(new Set([fresh]));
    }
  });

  test('reaches the old pod of a Deployment without its random name', async () => {
    const container = 'env: [{ name: RABBITMQ_FEATURE_FLAGS, value: khepri_db }]';
    const manifest = describeWorkload('rabbitmq:3.13', { kind: 'Deployment', container });
    const { commands } = await planFrom(manifest, '3.13', '4.2');
    expect(commands.filter((line) => line.includes('port_definitions'))).toEqual([
      'kubectl exec deployment/post -c mq -n sorting -- rabbitmqctl export_definitions - > old.json',
      'kubectl exec -i post-new-0 -c mq -n sorting -- rabbitmqctl import_definitions < new.json',
    ]);
  });
});

describe('the feature flags of plugins', () => {
  test('block the series that first requires them, if the API reports them as disabled', () => {
    const cluster = describeScenario(
      'post',
      loadText('post.yaml', 'name: post\nrabbitmq: "3.12"\nnodes: [a]')[0]!,
    );
    const runtime = { disabledFeatureFlags: ['rabbit_mqtt_qos0_queue', 'never_required'] };
    const { obstacles } = planUpgrade({ ...cluster, runtime } as unknown as ModelledCluster, '3.12', '4.2')!;
    expect(obstacles.filter(({ kind }) => kind === 'missing_feature_flag')).toMatchObject([
      { since: '4.2', subject: 'feature flag rabbit_mqtt_qos0_queue' },
    ]);
  });

  test('are disabled if the flags of the first boot leave them out', async () => {
    const container = 'env: [{ name: RABBITMQ_FEATURE_FLAGS, value: "stream_queue,drop_unroutable_metric" }]';
    const { obstacles } = await planFrom(describeWorkload('rabbitmq:3.11', { container }), '3.11', '3.12');
    const { subject } = obstacles.find(({ kind }) => kind === 'missing_feature_flag')!;
    expect(subject.match(/\w+_metric/g)).toEqual(['empty_basic_get_metric']);
  });
});

describe('mirrors with manual synchronisation', () => {
  const lines = `policies: [{ name: twin, pattern: ^letters, definition: { ha-mode: all, ha-promote-on-shutdown: always } }]
queues: [{ name: letters, backlog: 300 }]
workloads: [{ name: clerk, consume: { queue: letters, prefetch: 1, processing_time: 1s } }]`;

  test('keep their backlog in the rehearsal and with the printed commands, but not without sync_queue', () => {
    const { plan, steps, trial } = upgraded(lines, '3.12', '3.13');
    const countLost = (isTyped: (line: string) => boolean): number => {
      const typed = steps.map((step) => ({ ...step, commands: step.commands.filter(isTyped) }));
      return followPlan(plan.baseline, plan.baseline, typed).result.work.gone;
    };
    expect(trial).toMatchObject({ works: true, lost: 0 });
    expect(countLost(() => true)).toBe(0);
    expect(countLost((line) => !line.includes('sync'))).toBeGreaterThan(0);
  });

  test('become automatic on pods, whose update strategy has to replace them all', () => {
    const nodes = '{ kind: StatefulSet, operator: "2.9", updateStrategy: { type: OnDelete } }';
    const { plan, trial } = upgraded(lines, '3.12', '3.13', undefined, nodes);
    expect(plan.obstacles.map(({ kind }) => kind)).toEqual(['update_strategy', 'manual_sync']);
    expect(plan.baseline.statefulSet!.updateStrategy.type).toBe('RollingUpdate');
    expect(trial).toMatchObject({ works: true, lost: 0 });
  });
});

test('the rehearsal has the renamed limit of the WAL', () => {
  const { plan } = upgraded('config: { raft.wal_max_size_bytes: 64000000 }', '4.2', '4.3', []);
  expect(plan.baseline.nodes[0]!.config.wal).toMatchObject({ 'quorum_queue.wal_max_size_bytes': 64_000_000 });
});

describe('a retry loop that counts x-death', () => {
  const lines = `queues:
  - { name: letters }
  - { name: later, arguments: { x-message-ttl: 500, x-dead-letter-exchange: "", x-dead-letter-routing-key: letters } }
  - { name: returned }
workloads:
  - { name: box, publish: { routing_key: letters, rate: 1/s, confirms: true } }
  - { name: clerk, consume: { queue: letters, prefetch: 5, poison: 20%, retry: { queue: later, attempts: 3, counter: x-death }, error_queue: returned } }`;

  test('blocks only the upgrade that breaks it', () => {
    const findLoop = (from: string, to: string) =>
      upgraded(lines, from, to, []).plan.obstacles.find(({ kind }) => kind === 'own_x_death');
    expect(findLoop('3.13', '4.1')).toMatchObject({ weight: 'refused', client: 'clerk' });
    expect(findLoop('3.12', '3.13')).toBeUndefined();
  });

  test('is not taken for usual behaviour if it circles in a second cluster', () => {
    const { plan } = upgraded(lines, '3.13', '4.1', []);
    const { control } = prepareRehearsal(plan.baseline, plan.strategies.find(isBlueGreen)!);
    expect(control.nodes.map(({ name }) => name)).toEqual(['rabbit1', 'rabbit2', 'rabbit3']);
  });
});

describe('an answer', () => {
  const { plan, trials } = upgraded(kinds.quorum, '4.1', '4.2');

  test('does not pass if the input lacks the settings', () => {
    const open = buildAnswer(plan, trials, { gaps: { ...NO_GAPS, unknown: ['settings'] } });
    expect([isSafe(buildAnswer(plan, trials)), isSafe(open), isSafe(buildAnswer(plan, []))]).toEqual([
      true,
      false,
      false,
    ]);
  });

  test('counts the failing strategies that lose less than the recommended one', () => {
    const lossy = { ...trials[0]!, works: false, lost: 2 };
    const stalled = { ...lossy, kind: 'other', name: 'stalled', lost: 0, failed_step: 2 } as const;
    expect(buildAnswer(plan, [lossy, stalled]).answer.sentence).toContain('1 loses fewer messages');
  });

  test('says that the removal of a plugin was not rehearsed', () => {
    const exchange =
      'exchanges: [{ name: timer, type: x-delayed-message, arguments: { x-delayed-type: direct } }]';
    const delayed = upgraded(`metadata_store: mnesia\n${exchange}\n${kinds.quorum}`, '4.2', '4.3', []).plan;
    expect(buildAnswer(delayed, trials).answer.sentence).toContain('exchange "timer" was not rehearsed');
    expect(delayed.strategies[0]!.steps[0]!.commands[0]).toContain('move its publishers');
  });
});
