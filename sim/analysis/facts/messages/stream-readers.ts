/**
 * Messages that consumers of streams have read. Each consumer reads all messages of a stream. A repeat is a message
 * that one consumer gets twice. A gap is a range of messages that one consumer skipped: it got later messages of the
 * same publisher, but not these.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { streamJumped } from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Accounts, CopyAccount } from './accounts.ts';
import { NO_DECISION } from './decisions.ts';
import { hasFlag } from './flags.ts';
import { type Progression, StateTable } from './state-table.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';

const { S4_10, S4_15 } = rulesByName;

/** The state of one message for one consumer, as bits. */
const Read = { had: 1, acked: 2 } as const;

/** Messages of one publisher that one consumer has read. */
class ReadAccount {
  highest = -1;
  /** The value of `StreamReader.jumps` when the consumer last received a message of this publisher. */
  jumps = 0;

  constructor(readonly flags: StateTable) {}
}

/** The state of one consumer of one stream. A jump is a change to another offset than the next one. */
class StreamReader {
  readonly accounts = new Map<CopyAccount, ReadAccount>();
  /** The decision behind the last jump; `NO_DECISION` if the consumer never jumped. */
  jump = NO_DECISION;
  jumps = 0;
}

/** Messages [from, to) that a consumer skipped by the jump `decision`, as far as the stream had them. */
export interface SkippedRange {
  readonly copies: CopyAccount;
  /** True if the consumer has read the message by now. */
  readonly isRead: (sequence: number) => boolean;
  readonly client: number;
  readonly from: number;
  readonly to: number;
  /** The decision, or the moment of a resumption that no later message has followed. */
  readonly decision: number | { readonly timeUs: number; readonly because: RecordNumber };
}

/** Compares a delivery with the earlier deliveries to the same consumer. */
export interface ReadAgain {
  readonly isRepeat: boolean;
  readonly isAfterAck: boolean;
  readonly isLate: boolean;
  /** The jump back that made the consumer read the message again; `NO_DECISION` if the stream has the message twice. */
  readonly decision: number;
}

export class StreamReaders {
  readonly gaps: SkippedRange[] = [];
  /** By the interned names of the stream and the client. */
  private readonly readers = new Map<number, Map<number, StreamReader>>();

  constructor(
    journal: Journal,
    private readonly accounts: Accounts,
  ) {
    journal.on(streamJumped, ({ timeUs, workload, queue, node, expected, offset, asked, because }) => {
      // The consumer went on, or asked for an offset, and got a later offset: retention has removed the messages
      // between them.
      const isForgotten = offset > expected && isOffset(journal.text(asked));
      const decidedBy = isForgotten ? S4_15 : S4_10;
      const reader = this.reader(workload, queue);
      reader.jumps += 1;
      reader.jump = accounts.decisions.add('jumped', {
        timeUs,
        node,
        queue,
        rule: decidedBy.index,
        because,
        details: { consumer: workload, offset: asked },
        state: offset > expected ? 1 : 0,
      });
    });
  }

  private reader(client: number, queue: number): StreamReader {
    const ofStream = getOrInsert(this.readers, queue, () => new Map<number, StreamReader>());
    return getOrInsert(ofStream, client, () => new StreamReader());
  }

  private read(client: number, copies: CopyAccount): { reader: StreamReader; read: ReadAccount } {
    const reader = this.reader(client, copies.queue.nameId);
    const read = getOrInsert(
      reader.accounts,
      copies,
      () => new ReadAccount(new StateTable(this.accounts.pool)),
    );
    return { reader, read };
  }

  delivered(client: number, copies: CopyAccount, sequence: number): ReadAgain {
    const { reader, read } = this.read(client, copies);
    const readFlags = read.flags.get(sequence);
    const isRepeat = hasFlag(readFlags, Read.had);
    if (!isRepeat) read.flags.set(sequence, readFlags | Read.had);
    if (read.jumps !== reader.jumps) {
      read.jumps = reader.jumps;
      if (read.highest >= 0 && sequence > read.highest + 1)
        this.gaps.push({
          copies,
          isRead: (missed) => hasFlag(read.flags.get(missed), Read.had),
          client,
          from: read.highest + 1,
          to: sequence,
          decision: reader.jump,
        });
    }
    const isLate = !isRepeat && sequence < read.highest;
    if (sequence > read.highest) read.highest = sequence;
    const jump = this.accounts.decisions.at(reader.jump);
    const decision = isRepeat && jump?.state === 0 ? reader.jump : NO_DECISION;
    return { isRepeat, isAfterAck: hasFlag(readFlags, Read.acked), isLate, decision };
  }

  /** Notes messages that a consumer has read and acknowledged, right after its earlier ones. */
  readInBulk(client: number, copies: CopyAccount, range: Progression): void {
    const { read } = this.read(client, copies);
    read.flags.addBits(range, Read.had | Read.acked);
    read.highest = Math.max(read.highest, range.sequence + (range.messages - 1) * range.stride);
  }

  acked(client: number, copies: CopyAccount, sequence: number): void {
    const { flags } = this.read(client, copies).read;
    flags.set(sequence, flags.get(sequence) | Read.acked);
  }
}

/** True if the consumer asked for an offset, or did not ask again since the message before (empty text). */
function isOffset(asked: string): boolean {
  return asked === '' || /^\d+$/.test(asked);
}
