// Regression checks for the failures that a cluster must survive. To use them in your project, install Watership and
// Vitest, and copy this file and orders.yaml.
import { describe, expect, test } from 'vitest';
import { defineScenario } from 'watership';
import 'watership/vitest';

describe('orders', { timeout: 60_000 }, () => {
  test('survive a power failure', async () => {
    await expect('orders.yaml').toHold();
  });

  test('would be lost in a classic queue', async () => {
    await expect('orders.yaml').not.toLoseNoMessages({ set: { 'queues.orders.type': 'classic' }, seeds: 1 });
  });
});

describe('invoices', { timeout: 60_000 }, () => {
  const crash = (dedupe: boolean) =>
    defineScenario({
      name: 'invoices',
      rabbitmq: '4.3',
      nodes: ['rabbit1'],
      queues: [{ name: 'invoices', type: 'quorum' }],
      workloads: [
        {
          name: 'shop',
          publish: {
            routing_key: 'invoices',
            rate: '10/s',
            stop: '8s',
            confirms: true,
            republish_unconfirmed: true,
          },
        },
        { name: 'biller', consume: { queue: 'invoices', prefetch: 10, processing_time: '200ms', dedupe } },
      ],
      chaos: [
        { at: '2s', kill: 'rabbit1' },
        { at: '4s', start: 'rabbit1' },
      ],
    });

  test('may be billed twice after a broker crash', async () => {
    await expect(crash(false)).not.toProcessExactlyOnce({ seeds: 1 });
  });

  test('are billed once if the consumer deduplicates', async () => {
    await expect(crash(true)).toProcessExactlyOnce({ seeds: 2 });
  });
});
