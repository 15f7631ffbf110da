import { expect, test } from 'vitest';
import { listExperimentShortfalls } from '../../../sim/commands/test/weakened-experiment.ts';

const toSettings = (steps: readonly string[]) => ({
  nodes: '[mq1, mq2, mq3]',
  ...Object.fromEntries(steps.map((step, nth) => [`chaos: { at: ${nth}s, ${step} }`, ''])),
});

test.each<[readonly string[], readonly string[], boolean]>([
  [['kill: mq1'], [], true],
  [['kill: mq1'], ['freeze: mq1'], true],
  [['kill: mq1', 'kill: mq1'], ['kill: mq1'], true],
  [['kill: mq1, repeat: 3, every: 9s'], ['kill: mq1, repeat: 2, every: 9s'], true],
  [['partition: [[mq1], [mq2, mq3]]'], ['partition: [[mq2], [mq1, mq3]]'], true],
  [['rabbitmqctl: stop_app, on: mq1'], ['rabbitmqctl: stop_app, on: mq2'], true],
  [['kill: mq1, for: 5s'], ['freeze: mq2', 'for: 9s, kill: mq1'], false],
  [['delay: { between: all, latency: 5ms }'], ['delay: { between: all, latency: 1.5s }'], false],
  [['start: mq1', 'rabbitmqctl: list_queues', 'freeze_client: shop, staging: true'], [], false],
])('from %j to %j, a fault is gone: %s', (before, after, isGone) => {
  expect(listExperimentShortfalls(toSettings(before), toSettings(after))).toHaveLength(Number(isGone));
});
