/** Each pass of the controller does what a control plane of Kubernetes 1.34.3 did, or what other versions document. */
import { expect, test } from 'vitest';
import { planControllerPass, type PassOptions, type PodView } from '../../sim/kubernetes/controller-pass.ts';
import type { SetObject } from '../../sim/kubernetes/objects.ts';
import { updateRules } from '../../sim/kubernetes/releases.ts';

const set: SetObject = {
  replicas: 3,
  podManagementPolicy: 'OrderedReady',
  minReadySeconds: 0,
  updateStrategy: { type: 'RollingUpdate', partition: 0, maxUnavailable: 1 },
  podDisruptionBudget: null,
  currentRevision: 1,
  updateRevision: 1,
};
const parallel: SetObject = { ...set, podManagementPolicy: 'Parallel' };
const now: PassOptions = { nowUs: 100_000_000, counts: 'above', waitsForAvailable: true };

/** Pods by a letter each: `r` ready, `u` unready, `t` terminating, `-` missing. Capitals are old. */
function pods(states: string): readonly PodView[] {
  return [...states].flatMap((state, ordinal) => {
    const letter = state.toLowerCase();
    if (letter === '-') return [];
    return [
      {
        ordinal,
        revision: letter === state ? 1 : 0,
        phase: 'Running',
        isReady: letter === 'r',
        readySinceUs: 0,
        deletion: letter === 't' ? { atUs: 0, graceSeconds: 30 } : null,
      } as const,
    ];
  });
}

function plan(setNow: SetObject, states: string, options = now): string {
  const { create, remove, waitsFor } = planControllerPass(setNow, pods(states), options);
  return [
    ...create.map(({ ordinal }) => `create ${ordinal}`),
    ...remove.map((ordinal) => `delete ${ordinal}`),
    ...(waitsFor === null ? [] : [`wait for ${waitsFor.ordinal} ${waitsFor.until}`]),
  ].join(', ');
}

test('OrderedReady creates one pod at a time, from the lowest ordinal on', () => {
  expect(plan(set, '---')).toBe('create 0');
  expect(plan(set, 'u--')).toBe('wait for 0 ready');
  expect(plan(set, 'r--')).toBe('create 1');
  expect(plan(set, 'ur-')).toBe('wait for 0 ready');
  expect(plan(set, 'rt-')).toBe('wait for 1 gone');
  expect(plan(set, '-ru')).toBe('create 0');
  expect(plan(set, 'rrr')).toBe('');
});

test('Parallel creates and deletes all pods at once', () => {
  expect(plan(parallel, '---')).toBe('create 0, create 1, create 2');
  expect(plan(parallel, 'u-t')).toBe('create 1');
  expect(plan({ ...parallel, replicas: 0 }, 'rrr')).toBe('delete 2, delete 1, delete 0');
});

test('surplus pods are deleted one after the other, and only if the pods below are ready', () => {
  expect(plan({ ...set, replicas: 1 }, 'rur')).toBe('delete 2');
  expect(plan({ ...set, replicas: 1 }, 'rut')).toBe('wait for 2 gone');
  expect(plan({ ...set, replicas: 1 }, 'urr')).toBe('wait for 0 ready');
  expect(plan({ ...set, replicas: 1 }, 'rtu')).toBe('wait for 1 gone');
  expect(plan({ ...set, replicas: 0 }, 'r--')).toBe('delete 0');
});

test('a rolling update waits for all other pods, with Parallel only for the pods above', () => {
  expect(plan(set, 'RRR')).toBe('delete 2');
  expect(plan(set, 'RRt')).toBe('wait for 2 gone');
  expect(plan(set, 'RRr')).toBe('delete 1');
  expect(plan(set, 'URR')).toBe('wait for 0 ready');
  expect(plan(parallel, 'URR')).toBe('delete 2');
  expect(plan({ ...set, updateStrategy: { ...set.updateStrategy, partition: 2 } }, 'RRr')).toBe('');
  expect(plan({ ...set, updateStrategy: { ...set.updateStrategy, type: 'OnDelete' } }, 'RRR')).toBe('');
});

test('a pod that never gets ready blocks an OrderedReady update, even with a corrected template', () => {
  expect(plan(set, 'rrU')).toBe('wait for 2 ready');
  expect(plan(parallel, 'rrU')).toBe('delete 2');
  expect(plan(parallel, 'rrU', { ...now, counts: 'all-but-stuck' })).toBe('wait for 2 ready');
  expect(plan(parallel, 'rrU', { ...now, counts: 'all' })).toBe('delete 2');
});

test('an unready pod anywhere blocks a Parallel update if all pods count', () => {
  expect(plan(parallel, 'uRR', { ...now, counts: 'all' })).toBe('wait for 0 ready');
  expect(plan(parallel, 'RRR', { ...now, counts: 'all' })).toBe('delete 2');
});

test('an update of a parallel set does not count surplus pods that are about to go', () => {
  expect(plan({ ...parallel, replicas: 2 }, 'RRt', { ...now, counts: 'all' })).toBe('delete 1');
});

test('minReadySeconds delays the next pod, but no update of a parallel set before Kubernetes 1.34', () => {
  expect(plan({ ...set, minReadySeconds: 200 }, 'RRr')).toBe('wait for 0 available');
  const slow = { ...parallel, minReadySeconds: 200 };
  expect(plan(slow, 'RRr')).toBe('wait for 2 available');
  expect(plan(slow, 'RRr', { ...now, ...updateRules('1.33') })).toBe('delete 1');
  expect(plan(slow, 'RRr', { ...now, ...updateRules('1.34') })).toBe('wait for 2 available');
});
