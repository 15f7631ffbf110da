/** Options of clients that connect to the broker of a test. Tests change the options that matter to them. */
import type { ClientOptions } from '../../sim/clients/client-process.ts';
import type { ConsumerOptions } from '../../sim/clients/consumer.ts';
import type { PublishOptions } from '../../sim/clients/workload-options.ts';
import { SECOND } from './fake-broker.ts';

export function clientOptions(name: string, changes: Partial<ClientOptions> = {}): ClientOptions {
  return {
    name,
    workload: name,
    via: ['rabbit1'],
    startUs: 0,
    stopUs: null,
    reconnectUs: SECOND,
    heartbeatUs: 60 * SECOND,
    ...changes,
  };
}

/** Options of a consumer that acknowledges each message at once. */
export const consuming: ConsumerOptions = {
  queue: 'q',
  prefetch: 10,
  ack: 'manual',
  handle: () => ({ durationUs: 0 }),
  fail: 0,
  requeue: false,
  arguments: {},
  exclusive: false,
  declare: null,
  dedupe: false,
  resubscribe: true,
};

/** Options of a publisher that sends ten messages each second and wants confirms. */
export const publishing: PublishOptions = {
  exchange: '',
  routingKeys: ['q'],
  ratePerSecond: 10,
  messages: null,
  confirms: true,
  persistent: true,
  mandatory: false,
  bodyBytes: 100,
  headers: [],
  priorities: [],
  expirationUs: null,
  confirmTimeoutUs: null,
  republishUnconfirmed: false,
  maxInFlight: null,
};
