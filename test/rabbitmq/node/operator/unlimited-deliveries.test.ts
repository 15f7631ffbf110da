// `set_policy` accepts a negative delivery limit in the releases in which it means unlimited.
import { expect, test } from 'vitest';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { validatePolicy } from '../../../../sim/rabbitmq/node/operator/policy-validation.ts';

test.each([
  ['3.13', false],
  ['4.0', true],
])('RabbitMQ %s accepts a delivery limit of -1: %s', (version, isAccepted) => {
  const problem = validatePolicy('^orders$', { 'delivery-limit': -1 }, false, getVersion(version));
  expect(problem === null).toBe(isAccepted);
});
