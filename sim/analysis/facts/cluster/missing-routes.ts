/** Finds what removed the route of an unroutable publish, dead letter or reply. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, pickLaterRecord, type RecordNumber } from '../../../kernel/record-values.ts';
import { consumerStarted } from '../../../world/records/cluster.ts';
import {
  deadLetterHeld,
  deadLetterRouted,
  deadLetterUnrouted,
  unroutable,
} from '../../../world/records/messages.ts';
import type { HeardRecord } from '../../../world/records/record.ts';
import type { QueueHistories } from './queue-histories.ts';
import type { LoggedRecord, RecordLog } from './record-log.ts';
import type { Removals } from './removals.ts';

/** A queue to which a client has subscribed, and the record by which it is gone. */
interface LostSubscription {
  readonly client: string;
  readonly queue: string;
  readonly loss: LoggedRecord;
}

export class MissingRoutes {
  /** The records of the dead letters that still wait for a route, by their queue and then by message. */
  private readonly held = new Map<string, Map<string, LoggedRecord | null>>();
  /** The non-durable queues of each client, such as its reply queues. All names are interned. */
  private readonly temporary = new Map<number, Set<number>>();

  constructor(
    private readonly journal: Journal,
    private readonly records: RecordLog,
    private readonly queues: QueueHistories,
    private readonly removals: Removals,
  ) {
    for (const type of [deadLetterUnrouted, deadLetterHeld, unroutable])
      journal.on<HeardRecord<'exchange queue'>>(type, ({ number, exchange, queue }) =>
        records.inferCause(number, this.findLoss(exchange, queue)),
      );
    journal.on(deadLetterHeld, ({ number, from, publisher, sequence }) => {
      const letters = getOrInsert(
        this.held,
        journal.text(from),
        () => new Map<string, LoggedRecord | null>(),
      );
      letters.set(`${publisher} ${sequence}`, records.get(number));
    });
    journal.on(deadLetterRouted, ({ from, publisher, sequence }) => {
      this.held.get(journal.text(from))?.delete(`${publisher} ${sequence}`);
    });
    journal.on(consumerStarted, ({ workload, queue }) => {
      if (!queues.get(journal.text(queue)).durable)
        getOrInsert(this.temporary, workload, () => new Set()).add(queue);
    });
  }

  /**
   * The number of the record since which the exchange does not lead to the queue; `NO_RECORD` if there is none. Both
   * are interned names. `wasBound` is false if the node may only not have heard of the binding yet.
   */
  findLoss(exchange: number, queue: number, wasBound = true): RecordNumber {
    const { journal, queues, removals } = this;
    // A queue that is declared again does not get back the bindings that were deleted with it.
    const hadBinding = wasBound && journal.text(exchange) !== '' && journal.text(queue) !== '';
    const deletion = hadBinding ? queues.get(journal.text(queue)).findDeletion(Infinity) : undefined;
    return (
      queues.findGoneRecord(queue) ||
      pickLaterRecord(removals.findUnbinding(exchange, queue), deletion?.number ?? NO_RECORD)
    );
  }

  /** The records of the dead letters for which the queue has still found no route. */
  listHeld(queue: string): readonly LoggedRecord[] {
    return [...new Set(this.held.get(queue)?.values())].filter((record) => record !== null);
  }

  /** The temporary queues of clients that the default exchange no longer reaches, as replies have to. */
  listLostSubscriptions(): readonly LostSubscription[] {
    const { journal, records } = this;
    return [...this.temporary].flatMap(([client, queues]) =>
      [...queues].flatMap((queue) => {
        const loss = records.get(this.findLoss(journal.intern(''), queue));
        return loss === null ? [] : { client: journal.text(client), queue: journal.text(queue), loss };
      }),
    );
  }
}
