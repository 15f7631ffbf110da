/** Command lines of `kubectl`, and the answers of the eviction API. */
import { expect, test } from 'vitest';
import { mayEvict } from '../../sim/kubernetes/eviction.ts';
import { parseShellSeconds } from '../../sim/kubernetes/shell-seconds.ts';
import { readKubectl } from '../../sim/scenario/kubernetes/task.ts';

test.each([
  ['drain node/a --timeout=1m30s', { kind: 'drain', machine: 'a', timeoutSeconds: 90 }],
  ['drain a --timeout 0s', { kind: 'drain', machine: 'a', timeoutSeconds: null }],
  ['taint nodes a node.kubernetes.io/out-of-service=x:NoExecute', { kind: 'out_of_service', machine: 'a' }],
  [
    'set image sts/mq broker=registry.example:5000/rabbitmq:4.2.1-management',
    { kind: 'set_image', rabbitmq: '4.2', release: '4.2.1' },
  ],
  ['set env sts/mq A=b', { problem: 'only "set image" is modelled' }],
])('this command is read correctly: kubectl %s', (command, task) => {
  expect(readKubectl(command, 'mq').request).toMatchObject(task);
});

test.each([
  ['90', 90],
  ['1.5m', 90],
  ['1h 30m', 5_400],
  ['500ms', 0.5],
  ['', 0],
])('the duration %j is %d seconds', (text, seconds) => {
  expect(parseShellSeconds(text)).toBe(seconds);
});

test('a disruption budget lets an unready pod be evicted if enough other pods are ready', () => {
  const pod = (name: string, isReady: boolean) =>
    ({ name, isReady, phase: 'Running', deletion: null }) as const;
  const pods = [pod('a', false), pod('b', true)];
  const evicts = (minAvailable: number) =>
    mayEvict(
      {
        replicas: 2,
        podDisruptionBudget: {
          minAvailable,
          maxUnavailable: null,
          unhealthyPodEvictionPolicy: 'IfHealthyBudget',
        },
      },
      pods[0]!,
      pods,
    );
  expect([0, 1, 2].map(evicts)).toEqual([true, true, false]);
});
