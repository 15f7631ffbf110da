/** The defaults of settings that differ between releases. */
import { defineRow, read } from './cell.ts';

export const settings = {
  /** The default of `max_message_size`. */
  maxMessageSizeBytes: defineRow<number>({
    rules: ['BRK-47'],
    source: 'rabbit.app:max_message_size',
    in: {
      '3.10': read(134_217_728, 'v3.10.8'),
      '3.11': read(134_217_728, 'v3.11.28'),
      '3.12': read(134_217_728, 'v3.12.14'),
      '3.13': read(134_217_728, 'v3.13.7'),
      '4.0': read(16_777_216, 'v4.0.5'),
      '4.1': read(16_777_216, 'v4.1.8'),
      '4.2': read(16_777_216, 'v4.2.9'),
      '4.3': read(16_777_216, 'v4.3.5'),
    },
  }),
  /** The default of `vm_memory_high_watermark`. */
  vmMemoryHighWatermark: defineRow<{ readonly kind: 'relative'; readonly share: number }>({
    rules: ['BRK-44'],
    source: 'rabbit.app:vm_memory_high_watermark',
    in: {
      '3.10': read({ kind: 'relative', share: 0.4 }, 'v3.10.8'),
      '3.11': read({ kind: 'relative', share: 0.4 }, 'v3.11.28'),
      '3.12': read({ kind: 'relative', share: 0.4 }, 'v3.12.14'),
      '3.13': read({ kind: 'relative', share: 0.4 }, 'v3.13.7'),
      '4.0': read({ kind: 'relative', share: 0.6 }, 'v4.0.5'),
      '4.1': read({ kind: 'relative', share: 0.6 }, 'v4.1.8'),
      '4.2': read({ kind: 'relative', share: 0.6 }, 'v4.2.9'),
      '4.3': read({ kind: 'relative', share: 0.6 }, 'v4.3.5'),
    },
  }),
  /** The smallest frame size that a client may ask for; other clients are refused. Null: the minimum of AMQP. */
  frameMinBytes: defineRow<number | null>({
    rules: ['C4-26'],
    source: 'rabbit_reader:FRAME_MIN_SIZE',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read(null, 'v3.12.14'),
      '3.13': read(null, 'v3.13.7'),
      '4.0': read(null, 'v4.0.5'),
      '4.1': read(8_192, 'v4.1.8'),
      '4.2': read(8_192, 'v4.2.9'),
      '4.3': read(8_192, 'v4.3.5'),
    },
  }),
  /**
   * The type of queues that are declared without a type, where the queue can have this type. Null: such queues are
   * classic, and no argument is added to them.
   */
  defaultQueueType: defineRow<'classic' | null>({
    rules: ['C4-20'],
    source: 'rabbit_queue_type:default',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read('classic', 'v3.12.14'),
      '3.13': read('classic', 'v3.13.7'),
      '4.0': read('classic', 'v4.0.5'),
      '4.1': read('classic', 'v4.1.8'),
      '4.2': read('classic', 'v4.2.9'),
      '4.3': read('classic', 'v4.3.5'),
    },
  }),
  /**
   * The time for which consumers of quorum queues keep their messages after the queue has lost contact with the
   * consumer's node. Null: no time at all.
   */
  consumerDisconnectedTimeoutUs: defineRow<number | null>({
    rules: ['Q4-32'],
    step: 'consume',
    source: 'rabbit_quorum_queue:get_consumer_disconnected_timeout',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read(null, 'v3.12.14'),
      '3.13': read(null, 'v3.13.7'),
      '4.0': read(null, 'v4.0.5'),
      '4.1': read(null, 'v4.1.8'),
      '4.2': read(null, 'v4.2.9'),
      '4.3': read(60_000_000, 'v4.3.5'),
    },
  }),
  /** The default of `channel_max`. Its row in `settings/rows.ts` has that of 4.4.0. */
  channelMax: defineRow<number>({
    rules: ['V44-4'],
    source: 'rabbit.app:channel_max',
    in: {
      '3.10': read(2_047, 'v3.10.8'),
      '3.11': read(2_047, 'v3.11.28'),
      '3.12': read(2_047, 'v3.12.14'),
      '3.13': read(2_047, 'v3.13.7'),
      '4.0': read(2_047, 'v4.0.5'),
      '4.1': read(2_047, 'v4.1.8'),
      '4.2': read(2_047, 'v4.2.9'),
      '4.3': read(2_047, 'v4.3.9'),
      '4.4': read(256, 'v4.4.2'),
    },
  }),
};
