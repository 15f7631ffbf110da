import { expect, test } from 'vitest';
import type { StatefulSet } from '../../sim/kubernetes/stateful-set.ts';
import { loadText } from '../simulation.ts';

function loadSet(lines: string): StatefulSet {
  const text = `name: pods\nnodes:\n  kind: StatefulSet\n${lines}`;
  const [scenario] = loadText('pods.yaml', text);
  return scenario!.statefulSet!;
}

test('a StatefulSet without settings has the defaults of Kubernetes', () => {
  const { name, replicas, podManagementPolicy, template, publishNotReadyAddresses, machines } = loadSet('');
  expect({ name, replicas, podManagementPolicy, publishNotReadyAddresses }).toEqual({
    name: 'rabbitmq',
    replicas: 3,
    podManagementPolicy: 'OrderedReady',
    publishNotReadyAddresses: false,
  });
  expect(machines).toHaveLength(3);
  expect(template).toMatchObject({ readinessProbe: null, preStop: null, terminationGracePeriodSeconds: 30 });
});

test('a StatefulSet with an operator version has the defaults of that operator', () => {
  expect(loadSet('  operator: "1.5"').podManagementPolicy).toBe('OrderedReady');
  const { podManagementPolicy, podDisruptionBudget, template } = loadSet(
    '  operator: "2.21"\n  terminationGracePeriodSeconds: 60',
  );
  expect({ podManagementPolicy, podDisruptionBudget }).toEqual({
    podManagementPolicy: 'Parallel',
    podDisruptionBudget: null,
  });
  expect(template.terminationGracePeriodSeconds).toBe(60);
  expect(template.startupProbe?.check.kind).toBe('exec');
  expect(loadSet('  operator: "2.22.1"').template.startupProbe?.check.kind).toBe('httpGet');
  expect(loadSet('  operator: "2.22.1"\n  startupProbe: null').template.startupProbe).toBeNull();
});

test('a probe of a StatefulSet keeps each command of its script', () => {
  const { livenessProbe } = loadSet(
    '  livenessProbe: { exec: { command: [sh, -c, "rabbitmq-diagnostics -q ping && rabbitmq-diagnostics status"] } }',
  ).template;
  expect(livenessProbe).toMatchObject({
    check: {
      script: [
        { words: ['rabbitmq-diagnostics', '-q', 'ping'], when: 'always' },
        { words: ['rabbitmq-diagnostics', 'status'], when: 'passed' },
      ],
    },
    timeoutSeconds: 1,
    failureThreshold: 3,
  });
});

test('a percentage in a PodDisruptionBudget is rounded up to whole pods', () => {
  expect(loadSet('  podDisruptionBudget: { minAvailable: 50% }').podDisruptionBudget?.minAvailable).toBe(2);
});
