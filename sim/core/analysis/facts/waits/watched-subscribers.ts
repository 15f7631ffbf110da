/** Who shares a wait: the consumers that compete for a queue. Each reader of a stream waits alone. */
import type { Workload } from '../../../scenario/model.ts';
import { extendSpans, type Span } from '../cluster/spans.ts';
import { type QueueAccount, SHORT_WAIT_US } from '../messages/accounts.ts';
import type { PossibleConsumer } from '../messages/stays.ts';
import { DeliveryGaps } from './delivery-gaps.ts';
import { LateRetries } from './late-retries.ts';
import { UnsentOutputs } from './unsent-outputs.ts';

export interface WatchedSubscriber {
  readonly queue: WatchedQueue;
  readonly clients: readonly PossibleConsumer[];
  readonly consumers: readonly Workload[];
  /** The client, if it is one of several readers of a stream. */
  readonly reader?: string;
  readonly gaps: DeliveryGaps;
  /** When messages were due that went to another cluster, or only to another RPC server. They are no lost jobs. */
  readonly servedElsewhere: Span[];
  readonly unsentOutputs: UnsentOutputs;
  readonly lateRetries: LateRetries;
}

export class WatchedQueue {
  readonly name: string;
  readonly consumers: readonly Workload[];
  /** When messages were due that the queue dropped or dead-lettered before any delivery. */
  readonly dropped: Span[] = [];
  private all: readonly WatchedSubscriber[];
  private byReader: ReadonlyMap<string, readonly WatchedSubscriber[]> | undefined;

  constructor(
    readonly account: QueueAccount,
    private readonly clients: readonly PossibleConsumer[],
  ) {
    this.name = account.name;
    this.all = [this.createSubscriber(clients)];
    this.consumers = this.all[0]!.consumers;
  }

  /** This can change, because a queue can be declared again with another type. */
  get hasSeveralReaders(): boolean {
    return this.account.isStream && this.clients.length > 1;
  }

  get subscribers(): readonly WatchedSubscriber[] {
    if (this.hasSeveralReaders) this.byReader ??= this.separateReaders();
    return this.all;
  }

  /** The subscribers that a delivery to this client serves. */
  select(client: string): readonly WatchedSubscriber[] {
    const { subscribers } = this;
    return this.hasSeveralReaders ? (this.byReader!.get(client) ?? []) : subscribers;
  }

  /** A call is one job, but on a stream it is due for every server. */
  shareCall(server: WatchedSubscriber, dueUs: number, isFirst: boolean): void {
    const own = server.servedElsewhere;
    // The others were only a moment ahead.
    if ((own.at(-1)?.fromUs ?? -Infinity) > dueUs - SHORT_WAIT_US) own.pop();
    if (!isFirst) return;
    for (const other of this.all)
      if (other !== server)
        extendSpans(other.servedElsewhere, { fromUs: dueUs, untilUs: dueUs }, SHORT_WAIT_US);
  }

  private separateReaders(): ReadonlyMap<string, readonly WatchedSubscriber[]> {
    const shared = this.all[0]!.gaps;
    this.all = this.clients.map((each) => ({ ...this.createSubscriber([each]), reader: each.client }));
    for (const { gaps } of this.all) gaps.continueFrom(shared);
    return new Map(this.all.map((each) => [each.reader!, [each]]));
  }

  private createSubscriber(clients: readonly PossibleConsumer[]): WatchedSubscriber {
    const consumers = [...new Set(clients.map(({ workload }) => workload))];
    const gaps = new DeliveryGaps(consumers, clients.length);
    return {
      queue: this,
      clients,
      consumers,
      gaps,
      servedElsewhere: [],
      unsentOutputs: new UnsentOutputs(),
      lateRetries: new LateRetries(),
    };
  }
}
