import { expect, test } from 'vitest';
import { complaintsAbout } from '../language/one-run.ts';

test("the error for an invalid argument names the queue's own vhost", () => {
  const complaints = complaintsAbout(`nodes: [a]
vhosts: [{ name: shop }]
queues: [{ name: q, vhost: shop, arguments: { x-message-ttl: -1 } }]
`);
  expect(complaints).toEqual([expect.stringContaining("queue 'q' in vhost 'shop'")]);
});
