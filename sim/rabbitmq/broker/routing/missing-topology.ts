/**
 * Facts that the cluster itself does not keep, but that records report: bindings that an import of definitions did not
 * create or that were deleted under a running queue, former routes, and closed channels to which direct replies still
 * come. Used for records only.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BindingRecord } from './binding.ts';
import type { ExchangeRecord, ExchangeType } from './exchange.ts';
import { FormerRoutes } from './former-routes.ts';

export interface MissingBinding {
  readonly binding: BindingRecord;
  readonly exchangeType: ExchangeType;
}

interface RememberedExchange extends Pick<ExchangeRecord, 'durable' | 'autoDelete'> {
  lastBoundQueue?: string;
  /** The record of why it is gone, or `NO_RECORD` if a workload deleted it. Absent until it is missed. */
  goneBy?: RecordNumber;
}

export class MissingTopology {
  /** The record of the cause for each closed channel, by the channel's reply address. */
  readonly channelsGone = new Map<string, RecordNumber>();
  readonly formerRoutes = new FormerRoutes();
  readonly exchanges = new Map<string, RememberedExchange>();
  private readonly byExchange = new Map<string, MissingBinding[]>();

  missBinding(unmade: MissingBinding): void {
    getOrInsert(this.byExchange, unmade.binding.source, () => []).push(unmade);
  }

  /**
   * The queue to which the missing bindings of an exchange would have led, or null. For exchanges other than direct
   * ones, the first missing binding is taken, whatever its routing key.
   */
  queueFor(exchange: string, routingKey: string): string | null {
    const found = this.byExchange
      .get(exchange)
      ?.find(({ binding, exchangeType }) => exchangeType !== 'direct' || binding.routingKey === routingKey);
    return found?.binding.destination ?? null;
  }
}
