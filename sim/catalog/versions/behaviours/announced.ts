/** What the release notes and the manual of 4.4 announce, and earlier releases lack. */
import { defineRow, documented, read } from './cell.ts';

export const announced = {
  /** True: a shovel returns a refused message as a failed delivery. False: it returns it with `basic.nack`. */
  shovelsFailRefusedMessages: defineRow({
    rules: ['V44-1'],
    source: 'rabbit_amqp091_shovel:nack',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
      '4.4': documented(true, 'release notes of 4.4.0, #17794'),
    },
  }),
  /** True: a shovel drops a message that is too large for its destination. False: it restarts, and tries again. */
  shovelsDropOversizedMessages: defineRow({
    rules: ['V44-3'],
    source: 'rabbit_amqp091_shovel:handle_dest',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
      '4.4': documented(false, 'release notes of 4.4.1, #18279', { since: { patch: 1, value: true } }),
    },
  }),
  /** True: a node tag can spread the members of a new quorum queue over zones. */
  placesMembersByTag: defineRow({
    rules: ['V44-2'],
    source: 'rabbit_queue_location:select_leader_and_followers',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
      '4.4': documented(true, 'announcement and manual of 4.4'),
    },
  }),
};
