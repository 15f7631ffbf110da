/** What the journal says about clients of other protocols than AMQP 0-9-1, and about their sessions. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { consumerStarted } from '../../../world/records/cluster.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import * as records from '../../../world/records/protocols.ts';
import type { DecisionMoment } from './fact.ts';

export interface ClientProtocol {
  readonly name: records.ProtocolName;
  /** It neither gets nor sends acknowledgements, as with QoS 0. */
  readonly isAtMostOnce: boolean;
}

export interface QueueSession {
  readonly client: string;
  readonly kind: records.SessionKind;
}

export interface DiscardMoment extends DecisionMoment {
  readonly record: RecordNumber;
}

export class ProtocolHistory {
  private readonly byClient = new Map<string, ClientProtocol>();
  private readonly sessions = new Map<string, QueueSession>();
  private readonly discards = new Map<string, DiscardMoment[]>();
  private readonly retained = new Map<string, Set<number>>();
  private readonly consumers = new Map<string, Set<string>>();

  constructor(journal: Journal) {
    const text = (id: number): string => journal.text(id);
    journal.on(records.protocolChosen, ({ workload, client, protocol, autoAck }) => {
      const clientProtocol = { name: text(protocol) as records.ProtocolName, isAtMostOnce: autoAck };
      for (const name of [workload, client]) this.byClient.set(text(name), clientProtocol);
    });
    journal.on(records.sessionBegan, ({ queue, client, kind }) => {
      this.sessions.set(text(queue), { client: text(client), kind: text(kind) as records.SessionKind });
    });
    journal.on(records.publishesDiscarded, ({ timeUs, number, client, because }) => {
      getOrInsert(this.discards, text(client), () => []).push({ timeUs, because, record: number });
    });
    journal.on(records.retainedSent, ({ queue, publisher, sequence }) => {
      getOrInsert(this.retained, `${text(queue)} ${text(publisher)}`, () => new Set()).add(sequence);
    });
    journal.on(consumerStarted, ({ workload, queue }) => {
      if (this.byClient.size > 0)
        getOrInsert(this.consumers, text(queue), () => new Set()).add(text(workload));
    });
  }

  /** True if any client speaks another protocol than AMQP 0-9-1. */
  get isUsed(): boolean {
    return this.byClient.size > 0;
  }

  /** The protocol of a client or workload; undefined for AMQP 0-9-1. */
  of(client: string): ClientProtocol | undefined {
    return this.byClient.get(client);
  }

  /** The MQTT session that a queue holds, or held last. */
  findSession(queue: string | undefined): QueueSession | undefined {
    return this.sessions.get(queue ?? '');
  }

  /** The moment nearest to this time at which the client's library discarded messages (MJ-4). */
  findDiscard(client: string, timeUs: number): DiscardMoment | undefined {
    const distance = (discard: DiscardMoment): number => Math.abs(discard.timeUs - timeUs);
    return this.discards.get(client)?.toSorted((a, b) => distance(a) - distance(b))[0];
  }

  /** True if the subscriber of a queue was sent this message as a retained one. */
  gotRetained(queue: string, publisher: string, sequence: number): boolean {
    return this.retained.size > 0 && this.retained.get(`${queue} ${publisher}`)?.has(sequence) === true;
  }

  /** The protocols of the workloads that have consumed from a queue. Empty if all clients speak AMQP 0-9-1. */
  listConsumers(queue: string): readonly (ClientProtocol | undefined)[] {
    return [...(this.consumers.get(queue) ?? [])].map((workload) => this.of(workload));
  }
}
