/** Streams, by release. */
import { assumed, defineRow, read, recorded } from './cell.ts';

export const streams = {
  /** True: the error for a stream consumer without a prefetch limit puts the queue in quotes. */
  quotesStreamInError: defineRow({
    rules: ['S4-9'],
    source: 'rabbit_stream_queue:consume',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: an invalid `x-stream-offset` closes the channel. False: it crashes the channel. */
  checksStreamOffsets: defineRow({
    rules: ['S4-10'],
    in: {
      '3.10': recorded(false, 'S4-10 invalid offset'),
      '3.11': assumed(false, '3.10'),
      '3.12': recorded(false, 'S4-10 invalid offset'),
      '3.13': recorded(false, 'S4-10 invalid offset'),
      '4.0': assumed(false, '3.13'),
      '4.1': recorded(false, 'S4-10 invalid offset'),
      '4.2': recorded(false, 'S4-10 invalid offset'),
      '4.3': recorded(true, 'S4-10 invalid offset'),
    },
  }),
  /** True: a stream consumer gets the rest of a chunk beyond its prefetch limit. */
  streamsSendWholeChunks: defineRow({
    rules: ['S4-23'],
    in: {
      '3.10': recorded(true, 'S4-23 commit'),
      '3.11': assumed(true, '3.10'),
      '3.12': recorded(true, 'S4-23 commit'),
      '3.13': recorded(true, 'S4-23 commit'),
      '4.0': assumed(false, '4.1'),
      '4.1': recorded(false, 'S4-23 commit'),
      '4.2': recorded(false, 'S4-23 commit'),
      '4.3': recorded(false, 'S4-23 commit'),
    },
  }),
  /** True: any answer to a stream's delivery other than an acknowledgement closes the connection. */
  streamsOnlyTakeAcks: defineRow({
    rules: ['S4-24'],
    source: 'rabbit_stream_queue:settle',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: a stream ignores a message that is dead-lettered to it at most once. */
  streamsIgnoreDeadLetters: defineRow({
    rules: ['S4-25'],
    in: {
      '3.10': recorded(true, 'S4-25 from a classic queue'),
      '3.11': assumed(true, '3.10'),
      '3.12': recorded(false, 'S4-25 from a classic queue'),
      '3.13': assumed(false, '3.12'),
      '4.0': assumed(false, '3.12'),
      '4.1': assumed(false, '3.12'),
      '4.2': assumed(false, '3.12'),
      '4.3': assumed(false, '3.12'),
    },
  }),
  /** True: a redeclaration may give a stream's `x-max-age` in another unit. Null: in no patch of this series. */
  comparesAgesAsDurations: defineRow<boolean | null>({
    rules: ['BRK-81'],
    in: {
      '3.10': assumed(null, '4.2'),
      '3.11': assumed(null, '4.2'),
      '3.12': assumed(null, '4.2'),
      '3.13': assumed(null, '4.2'),
      '4.0': assumed(null, '4.2'),
      '4.1': assumed(null, '4.2'),
      '4.2': recorded(null, 'BRK-81: the same age in another unit, and another age'),
      '4.3': recorded(true, 'BRK-81: the same age in another unit, and another age', {
        before: { patch: 6, value: false, bug: 'BRK-81' },
      }),
    },
  }),
};
