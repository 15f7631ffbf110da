/**
 * Tracks who last asked to remove the messages or the bindings of a queue. Names are the journal's interned numbers.
 */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, pickLaterRecord, type RecordNumber } from '../../../kernel/record-values.ts';
import { bindingRemoved, purgeRequested } from '../../../world/records/cluster.ts';
import { linkUnbinding } from '../../../world/records/links.ts';
import type { LoggedRecord, RecordLog } from './record-log.ts';

const UNBINDINGS_MAX = 1_000;

interface Unbinding {
  readonly exchange: string;
  readonly queue: string;
  readonly record: LoggedRecord;
}

export class Removals {
  /** The bindings of queues that steps have removed. These names are texts. */
  readonly unbindings: Unbinding[] = [];
  private readonly purges = new Map<number, LoggedRecord | null>();
  private readonly unbindingsOfQueues = new Map<number, RecordNumber>();
  private readonly unbindingsOfExchanges = new Map<number, RecordNumber>();

  constructor(journal: Journal, records: RecordLog) {
    journal.on(purgeRequested, ({ queue, because }) => this.purges.set(queue, records.get(because)));
    const keep = (latest: Map<number, RecordNumber>, name: number, timeUs: number): void => {
      latest.set(name, records.pin(timeUs, NO_RECORD));
    };
    journal.on(linkUnbinding, ({ timeUs, queue }) => keep(this.unbindingsOfQueues, queue, timeUs));
    journal.on(bindingRemoved, ({ number, timeUs, exchange, queue, because }) => {
      if (because !== NO_RECORD && this.unbindings.length < UNBINDINGS_MAX)
        this.unbindings.push({
          exchange: journal.text(exchange),
          queue: journal.text(queue),
          record: records.get(number)!,
        });
      const [latest, name] =
        journal.text(queue) === ''
          ? [this.unbindingsOfExchanges, exchange]
          : [this.unbindingsOfQueues, queue];
      if (because === NO_RECORD) latest.delete(name);
      else keep(latest, name, timeUs);
    });
  }

  noteLostExchange(exchange: number, record: RecordNumber): void {
    this.unbindingsOfExchanges.set(exchange, record);
  }

  /** The reason for the latest request to purge or delete the queue; null if a workload made it. */
  findPurgeCause(queue: number): LoggedRecord | null {
    return this.purges.get(queue) ?? null;
  }

  /**
   * The number of the latest record that took a route from the exchange to the queue away; `NO_RECORD` if there is
   * none.
   */
  findUnbinding(exchange: number, queue: number): RecordNumber {
    return pickLaterRecord(
      this.unbindingsOfQueues.get(queue) ?? NO_RECORD,
      this.unbindingsOfExchanges.get(exchange) ?? NO_RECORD,
    );
  }
}
