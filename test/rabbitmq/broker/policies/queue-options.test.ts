// Promise: queue types take and refuse the arguments and policy keys that they do in the real version (BRK-12, CLU-26).
import { expect, test } from 'vitest';
import { listUnsupportedKeys } from '../../../../sim/rabbitmq/broker/policies/policies.ts';
import {
  checkArguments,
  consumeComplaint,
} from '../../../../sim/rabbitmq/broker/policies/queue-arguments.ts';
import type { QueueTypeName } from '../../../../sim/world/records/queue-types.ts';
import { getVersion } from '../../../../sim/catalog/versions/versions.ts';
import { getDefaultConfig } from '../test-context.ts';

const OTHER_TYPE = / of queue type rabbit_\w+_queue$/;

test.each<
  [version: string, type: QueueTypeName, argument: string, value: string | number, error: RegExp | null]
>([
  // Classic queues have the leader locator since 4.0.
  ['3.13', 'classic', 'x-queue-leader-locator', 'balanced', OTHER_TYPE],
  ['4.0', 'classic', 'x-queue-leader-locator', 'balanced', null],
  ['4.3', 'classic', 'x-queue-leader-locator', 'min-masters', null],
  ['3.10', 'quorum', 'x-queue-leader-locator', 'foo', /: invalid_queue_locator_arg$/],
  // Timeouts and delays belong to quorum queues of 4.3. Older versions do not know these arguments and ignore them.
  ['4.3', 'classic', 'x-consumer-timeout', 60_000, OTHER_TYPE],
  ['4.3', 'stream', 'x-consumer-disconnected-timeout', 60_000, OTHER_TYPE],
  ['4.3', 'classic', 'x-delayed-retry-type', 'all', OTHER_TYPE],
  ['4.3', 'quorum', 'x-consumer-timeout', 60_000, null],
  ['4.2', 'classic', 'x-consumer-timeout', 60_000, null],
  ['4.3', 'classic', 'x-stream-filter-size-bytes', 20, OTHER_TYPE],
  ['4.0', 'quorum', 'x-stream-filter-size-bytes', 20, null],
  // The delivery limit is never checked, and the queue mode no longer.
  ['3.10', 'quorum', 'x-delivery-limit', -1, null],
  ['3.13', 'classic', 'x-queue-mode', 'foo', /unsupported queue mode 'foo'/],
  ['4.3', 'classic', 'x-queue-mode', 'foo', null],
  ['4.3', 'classic', 'x-queue-version', 1, /unsupported queue version '1'/],
])(
  'RabbitMQ %s: declaring a %s queue with %s = %s gives the error %s',
  (version, type, argument, value, error) => {
    const complaint = checkArguments('q', type, { [argument]: value }, getDefaultConfig(version));
    if (error === null) expect(complaint).toBeNull();
    else expect(complaint).toMatchObject({ code: 406, text: expect.stringMatching(error) as string });
  },
);

test.each<[version: string, type: QueueTypeName, argument: string, isRefused: boolean]>([
  ['3.13', 'quorum', 'x-cancel-on-ha-failover', true],
  ['4.0', 'quorum', 'x-cancel-on-ha-failover', false],
  ['4.0', 'classic', 'x-stream-offset', true],
  ['4.3', 'classic', 'x-consumer-timeout', true],
  ['4.2', 'classic', 'x-consumer-timeout', false],
])('RabbitMQ %s: a consumer of a %s queue with %s is refused: %s', (version, type, argument, isRefused) => {
  const value = { 'x-stream-offset': 'first', 'x-consumer-timeout': 1_000 }[argument] ?? true;
  const complaint = consumeComplaint('q', type, { [argument]: value }, getDefaultConfig(version));
  expect(complaint !== null).toBe(isRefused);
});

test('a policy with a leader locator applies to classic queues since 4.0', () => {
  const definition = { 'queue-leader-locator': 'balanced', 'max-length': 10 };
  const refusedIn = (version: string): readonly string[] =>
    listUnsupportedKeys('classic', definition, getVersion(version).defaults.queueOptions);
  expect(refusedIn('3.13')).toEqual(['queue-leader-locator']);
  expect(refusedIn('4.0')).toEqual([]);
});
