import { expect, test } from 'vitest';
import { versions } from '../../../../sim/catalog/versions/versions.ts';
import type { FieldTable } from '../../../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { mergeDefinitions } from '../../../../sim/rabbitmq/broker/policies/operator-policies.ts';
import { validatePolicy } from '../../../../sim/rabbitmq/node/operator/policy-validation.ts';

test('CLU-31: the wider replication applies, whichever policy has it', () => {
  const widening: readonly FieldTable[] = [
    { 'ha-mode': 'nodes', 'ha-params': ['a'] },
    { 'ha-mode': 'nodes', 'ha-params': ['a', 'b', 'c'] },
    { 'ha-mode': 'exactly', 'ha-params': 2, 'target-group-size': 3 },
    { 'ha-mode': 'exactly', 'ha-params': 3, 'target-group-size': 5 },
    { 'ha-mode': 'all' },
  ];
  for (const [i, user] of widening.entries())
    for (const [j, operator] of widening.entries())
      expect(mergeDefinitions(user, operator)).toMatchObject(widening[Math.max(i, j)]!);
});

test("CLU-31: the operator's value applies for other keys, and between lists of the same length", () => {
  const user = { 'ha-sync-mode': 'automatic', 'queue-version': 1, overflow: 'drop-head', 'ha-params': ['a'] };
  const operator = {
    'ha-sync-mode': 'manual',
    'queue-version': 2,
    overflow: 'reject-publish',
    'ha-params': ['b'],
  };
  expect(mergeDefinitions(user, operator)).toEqual(operator);
});

test.each<[FieldTable, string | undefined]>([
  [{ 'max-length': 1 }, '3.10'],
  [{ 'ha-mode': 'all', 'ha-sync-mode': 'automatic' }, '3.11'],
  [{ 'queue-version': 2 }, '3.11'],
  [{ overflow: 'reject-publish' }, '3.12'],
  [{ 'target-group-size': 3 }, '3.13'],
  [{ 'ha-mode': 'all', 'ha-promote-on-failure': 'always' }, undefined],
])('CLU-31: the first series whose operators may set %j is %s', (definition, first) => {
  expect(versions.find((version) => validatePolicy('q', definition, true, version) === null)?.name).toBe(
    first,
  );
});
