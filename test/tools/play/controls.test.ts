import { expect, test } from 'vitest';
import { buildControls } from '../../../sim/tools/play/state/controls.ts';
import { loadText } from '../../simulation.ts';

test.each([
  ['3.5', false],
  ['3.6.10', false],
  ['3.7', false],
  ['3.8.9', true],
  ['3.9', true],
  ['3.10', true],
])('the controls keep release %s, and offer only its queue types', (release, hasQuorumQueues) => {
  const text = `name: old\nrabbitmq: "${release}"\nnodes: [a, b, c]\nqueues: [{ name: q }]`;
  const [version, ...others] = buildControls(loadText('old.yaml', text)[0]!);
  expect(version!.choices.filter(({ isPresent }) => isPresent)).toEqual([
    { label: release, set: [['rabbitmq', release]], isPresent: true },
  ]);
  expect(others.some(({ name }) => name === 'queues')).toBe(hasQuorumQueues);
});
