/** Promise: reply texts are exactly the texts that applications compare. */
import { expect, test } from 'vitest';
import { endsConnection, formatReplyText } from '../../../../sim/rabbitmq/broker/amqp/reply-codes.ts';

test('a reply text has the name of its code, then the explanation, and at most 255 characters', () => {
  expect(formatReplyText(404, "no queue 'q' in vhost '/'")).toBe("NOT_FOUND - no queue 'q' in vhost '/'");
  expect(formatReplyText(312)).toBe('NO_ROUTE');
  const long = formatReplyText(405, 'x'.repeat(300));
  expect(long).toHaveLength(255);
  expect(long.endsWith('...')).toBe(true);
});

test('errors of a channel leave its connection alone', () => {
  expect([403, 404, 405, 406].filter(endsConnection)).toEqual([]);
  expect([320, 503, 504, 530, 540, 541].every(endsConnection)).toBe(true);
});
