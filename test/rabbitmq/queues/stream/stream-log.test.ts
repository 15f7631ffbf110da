// The log of a stream's member on its disk, and the election of the next writer.
import { describe, expect, test } from 'vitest';
import { Chunk, StreamLog, type Tail } from '../../../../sim/rabbitmq/queues/stream/stream-log.ts';
import type { MemberRecord, StreamRecord } from '../../../../sim/rabbitmq/queues/stream/coordinator-state.ts';
import type { StreamRetention } from '../../../../sim/rabbitmq/queues/stream/retention.ts';
import { elect, type CoordinatorMoment } from '../../../../sim/rabbitmq/queues/stream/stream-changes.ts';

const everything: StreamRetention = { maxBytes: null, maxAgeUs: null, segmentBytes: 1_000_000 };

/** A log that has a chunk with one message for each given epoch. */
function buildLog(...epochs: number[]): StreamLog {
  const log = new StreamLog('q');
  for (const epoch of epochs) {
    const entry = { sender: null, sequence: 0, message: { bodyBytes: 100 } };
    log.append(new Chunk(log.nextOffset, epoch, 0, [entry as never]), everything, 0);
  }
  return log;
}

describe('a replica that follows another writer (S4-7)', () => {
  test('a replica keeps the chunks that the new writer has, too, and cuts off its own', () => {
    const replica = buildLog(1, 1, 1, 1);
    const gone = replica.follow(buildLog(1, 1, 2, 2).overview());
    expect(gone.map(({ id }) => id)).toEqual([2, 3]);
    expect(replica.nextOffset).toBe(2);
  });

  test('a replica that is only behind cuts nothing off', () => {
    const replica = buildLog(1, 1);
    expect(replica.follow(buildLog(1, 1, 1, 2).overview())).toEqual([]);
    expect(replica.nextOffset).toBe(2);
  });
});

describe('the next writer (S4-5)', () => {
  const member = (tail: Tail): MemberRecord => ({
    state: { kind: 'stopped', epoch: 3, tail },
    isWriter: false,
    roleEpoch: 3,
    isPreferred: false,
    current: null,
    target: 'running',
    retention: everything,
  });
  const moment: CoordinatorMoment = { vm: { markRule: () => {} } as never, timeUs: 0, index: 0 };

  function writer(...members: (readonly [string, MemberRecord])[]): string | undefined {
    const stream: StreamRecord = {
      id: 'q_1',
      queue: 'q',
      epoch: 3,
      nodes: ['rabbit1', 'rabbit2', 'rabbit3'],
      members: new Map(members),
      listeners: [],
      replyTo: null,
      recorded: { epoch: 3, isBeingWritten: false },
      isDeleted: false,
      retention: everything,
    };
    return [...elect(moment, stream, true).members].find(([, { isWriter }]) => isWriter)?.[0];
  }

  test('the member with the latest epoch and the longest log becomes the next writer', () => {
    const short = ['rabbit1', member({ epoch: 2, id: 9 })] as const;
    expect(writer(short, ['rabbit2', member({ epoch: 2, id: 10 })])).toBe('rabbit2');
    expect(writer(short, ['rabbit2', member({ epoch: 3, id: 4 })])).toBe('rabbit2');
    expect(writer(short, ['rabbit2', member(null)])).toBe('rabbit1');
  });

  test('a stream gets no new writer until a majority of the members has stopped', () => {
    expect(writer(['rabbit1', member({ epoch: 2, id: 9 })])).toBeUndefined();
  });
});
