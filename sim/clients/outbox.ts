/**
 * The messages that a consumer publishes on one of its channels: outputs, replies, and copies for retries.
 *
 * With confirms, a delivery is settled when its messages are confirmed. If one is refused or returned, the delivery is
 * requeued, and the same message is published again when it comes back. Without confirms, it is settled at once. With
 * transactions, a commit covers both the publishes and the acknowledgement, as far as one broker can guarantee it.
 *
 * A target queue is declared before each publish, on the consuming channel. If the broker refuses the declaration, the
 * consumer goes down with the channel (CLI-22).
 */
import { rulesByName, type Rule } from '../catalog/rules/registry.ts';
import type { Simulation } from '../kernel/virtual-clock.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { BasicMessage, BasicProperties } from '../rabbitmq/broker/amqp/basic-message.ts';
import { BasicPublish } from '../rabbitmq/broker/amqp/message-methods.ts';
import type { ChannelMethodFromServer, ClientMethod } from '../rabbitmq/broker/amqp/methods.ts';
import { outputAddressed } from '../world/records/announcements.ts';
import { followed, republished } from '../world/records/applications.ts';
import { publishRepeated, returned } from '../world/records/messages.ts';
import type { ClientId, NodeId } from '../world/records/names.ts';
import { recordConfirmed, recordPublished } from '../world/records/message-path.ts';
import { ConfirmWindow } from './confirm-window.ts';
import type { Publication } from './handler.ts';
import { DUE, findOrigin, formatId, ORIGIN, passIdOn, readNumber, removeJobHeaders } from './job-headers.ts';
import { continueTrace } from './trace.ts';
import type { DueTime } from '../world/records/due-time.ts';
import { type NackCause, recordNack } from './record-nack.ts';

const { CLI_22 } = rulesByName;

/** What the outboxes of one client share. */
export interface OutboxContext {
  readonly simulation: Simulation;
  /** The journal's number for the client. */
  readonly nameId: ClientId;
  readonly mode: 'plain' | 'confirms' | 'transactions';
  /** True if outputs have the ID of their input. */
  readonly keepsId: boolean;
  /** The number of messages that the client has published. */
  published: number;
  /** Messages that no queue took, by their cause and their place among its publications. */
  readonly refused: Map<string, NumberedPublish>;
  nodeId(): NodeId;
  send(method: ClientMethod): void;
  markRule(rule: Rule): void;
}

/** A second connection that only publishes. Its channels can be lost while the consuming ones stay, and vice versa. */
export interface OwnRoute extends Pick<OutboxContext, 'nodeId' | 'send'> {
  /** False if a publish fails at once. `isOnlyCopy`: the input is acknowledged, so the broker will not redeliver it. */
  admit(isOnlyCopy: boolean): boolean;
  isWritable(): boolean;
  /** The record of why a publish fails. */
  findCause(): RecordNumber;
}

interface NumberedPublish {
  readonly sequence: number;
  readonly attempt: number;
  readonly due: DueTime | null;
}

/**
 * `unsent`: the channel was lost before all messages were written. `failed`: the same on a separate publishing
 * connection. `unconfirmed`: that connection's channel was lost before all were confirmed.
 */
export type PublishOutcome = 'sent' | 'refused' | 'unsent' | 'failed' | 'unconfirmed';

/** The publications that result from one delivery. */
interface Parcel {
  readonly cause: BasicMessage;
  readonly publications: readonly Publication[];
  /** When its outputs are due. */
  readonly due: DueTime | null;
  readonly done: (outcome: PublishOutcome) => void;
  /** Called when the client knows whether the broker has taken them. Without confirms, it assumes so at once. */
  readonly onAnswer: ((isTaken: boolean) => void) | undefined;
  /** Called before the first of them is written. */
  readonly onWrite: (() => void) | undefined;
  written: number;
  unconfirmed: number;
  isRefused: boolean;
}

export class Outbox {
  private readonly window = new ConfirmWindow();
  /** Parcels that are not written yet. The first one waits for the answer to a declaration or a commit. */
  private waiting: Parcel[] = [];
  private awaited: 'declaration' | 'commit' | null = null;
  private committing: Parcel | undefined;
  /** Unconfirmed messages by their sequence numbers. */
  private readonly open = new Map<
    number,
    NumberedPublish & { readonly parcel: Parcel; readonly place: number }
  >();
  private readonly returnedSequences = new Set<number>();
  /** The cause of the broker's latest `basic.nack`. */
  private nackCause: NackCause = { because: NO_RECORD };
  private readonly route: Pick<OutboxContext, 'nodeId' | 'send'>;

  constructor(
    private readonly sender: OutboxContext,
    private readonly channel: { readonly number: number },
    /** Absent if it publishes on the consuming channel. */
    readonly ownRoute?: OwnRoute,
  ) {
    this.route = ownRoute ?? sender;
  }

  get isIdle(): boolean {
    return this.waiting.length === 0 && this.open.size === 0;
  }

  /** Prepares a new channel. Returns true if the broker has to answer first. */
  prepare(): boolean {
    const { mode } = this.sender;
    this.window.restart();
    if (mode === 'plain') return false;
    const type = mode === 'confirms' ? 'confirm.select' : 'tx.select';
    this.route.send({ type, channel: this.channel.number });
    return true;
  }

  /** Drops everything with the channel. */
  reset(): void {
    const { waiting } = this;
    this.waiting = [];
    this.awaited = null;
    this.window.close();
    this.open.clear();
    this.returnedSequences.clear();
    for (const { done } of waiting) done('unsent');
  }

  /**
   * Empties the outbox after its publishing channel was lost. Returns a function that reports the failure to each
   * delivery.
   */
  takeAll(): () => void {
    const unwritten = this.waiting.splice(0);
    const parcels = new Set([...[...this.open.values()].map(({ parcel }) => parcel), ...unwritten]);
    this.reset();
    return () => {
      for (const { done, onAnswer, written, publications } of parcels) {
        onAnswer?.(false);
        done(written < publications.length ? 'failed' : 'unconfirmed');
      }
    };
  }

  /** Publishes the messages, and calls `done` when their cause can be settled. */
  send(
    cause: BasicMessage,
    publications: readonly Publication[],
    due: DueTime | null,
    done: Parcel['done'],
    onAnswer?: Parcel['onAnswer'],
    onWrite?: Parcel['onWrite'],
  ): void {
    this.waiting.push({
      cause,
      publications,
      due,
      done,
      onAnswer,
      onWrite,
      written: 0,
      unconfirmed: 0,
      isRefused: false,
    });
    this.flush();
  }

  /** Handles a method that answers the outbox. Returns false for any other method. */
  handle(method: ChannelMethodFromServer): boolean {
    switch (method.type) {
      case 'queue.declare-ok':
        if (this.awaited !== 'declaration') return false;
        this.write(this.waiting[0]!);
        this.resume();
        return true;
      case 'tx.commit-ok':
        this.window.settle(0, true, this.onConfirmed);
        this.committing?.onAnswer?.(true);
        this.resume();
        return true;
      case 'basic.ack':
        this.window.settle(method.deliveryTag, method.multiple, this.onConfirmed);
        return true;
      case 'basic.nack':
        this.nackCause = method;
        this.window.settle(method.deliveryTag, method.multiple, this.onNacked);
        return true;
      case 'basic.return': {
        const { simulation, nameId } = this.sender;
        const { sequence } = method.message;
        simulation.journal.record(returned, {
          workload: nameId,
          message: method.message,
          node: this.route.nodeId(),
          code: method.code,
        });
        if (this.open.has(sequence)) this.returnedSequences.add(sequence);
        return true;
      }
      default:
        return false;
    }
  }

  private resume(): void {
    this.awaited = null;
    this.flush();
  }

  /** Writes the waiting messages in order, until it has to wait for a reply or for the publishing connection. */
  flush(): void {
    const { mode } = this.sender;
    while (this.awaited === null && this.waiting.length > 0) {
      const parcel = this.waiting[0]!;
      const next = parcel.publications[parcel.written];
      if (next !== undefined && this.ownRoute?.isWritable() === false) return;
      if (next?.queueDeclaration !== undefined) this.declare(parcel, next);
      else if (next !== undefined) this.write(parcel);
      else {
        this.waiting.shift();
        if (mode === 'transactions') this.commit(parcel);
        else if (parcel.unconfirmed === 0) conclude(parcel);
      }
    }
  }

  private commit(parcel: Parcel): void {
    this.awaited = 'commit';
    this.committing = parcel;
    parcel.done('sent');
    this.route.send({ type: 'tx.commit', channel: this.channel.number });
  }

  private declare(parcel: Parcel, publication: Publication): void {
    const { sender } = this;
    const sequence = this.findRefused(parcel)?.sequence ?? sender.published + 1;
    this.awaited = 'declaration';
    sender.markRule(CLI_22);
    this.route.send({
      type: 'queue.declare',
      channel: this.channel.number,
      queue: pickInTurn(publication.routingKeys, sequence),
      passive: false,
      ...publication.queueDeclaration!,
    });
  }

  private findRefused(parcel: Parcel): NumberedPublish | undefined {
    const { refused } = this.sender;
    return refused.size === 0 ? undefined : refused.get(formatKey(parcel, parcel.written));
  }

  /** Publishes the next message of a parcel. A record links it to its cause. */
  private write(parcel: Parcel): void {
    const { sender } = this;
    const { nameId, simulation } = sender;
    const { journal } = simulation;
    const { cause, written: place } = parcel;
    if (place === 0) parcel.onWrite?.();
    const publication = parcel.publications[place]!;
    const earlier = this.findRefused(parcel);
    const attempt = (earlier?.attempt ?? 0) + 1;
    const sequence = earlier?.sequence ?? sender.published + 1;
    if (earlier === undefined) {
      sender.published = sequence;
      const message = { publisher: nameId, sequence };
      journal.record(publication.role === 'copy' ? republished : followed, {
        workload: nameId,
        message,
        cause,
      });
    } else {
      sender.refused.delete(formatKey(parcel, place));
      journal.record(publishRepeated, {
        message: { publisher: nameId, sequence },
        because: this.nackCause.because,
      });
    }
    recordPublished(journal, nameId, sequence, this.route.nodeId(), attempt);
    const { exchange, mandatory, bodyBytes } = publication;
    const routingKey = pickInTurn(publication.routingKeys, sequence);
    if (publication.isFromModule === true)
      journal.announce(outputAddressed, {
        message: { publisher: nameId, sequence },
        exchange,
        key: routingKey,
      });
    const own = completeProperties(publication, cause, nameId, sequence);
    const keepsId = publication.role === 'copy' ? cause.properties.keptId !== undefined : sender.keepsId;
    const properties = keepsId ? { ...own, keptId: passIdOn(cause) } : own;
    const channel = this.channel.number;
    const due = earlier?.due ?? planDueTime(parcel, publication);
    this.route.send(
      new BasicPublish(
        channel,
        exchange,
        routingKey,
        mandatory,
        nameId,
        sequence,
        properties,
        bodyBytes,
        due,
      ),
    );
    parcel.written += 1;
    if (sender.mode === 'plain') return;
    parcel.unconfirmed += 1;
    this.window.add(sequence, simulation.nowUs);
    this.open.set(sequence, { parcel, place, sequence, attempt, due });
  }

  private readonly onConfirmed = (sequence: number): void => {
    const { simulation, nameId } = this.sender;
    recordConfirmed(simulation.journal, nameId, sequence, this.route.nodeId());
    this.answered(sequence, !this.returnedSequences.delete(sequence));
  };

  private readonly onNacked = (sequence: number): void => {
    const { simulation, nameId } = this.sender;
    recordNack(simulation.journal, nameId, sequence, this.route.nodeId(), this.nackCause);
    this.answered(sequence, false);
  };

  private answered(sequence: number, isSafe: boolean): void {
    const message = this.open.get(sequence);
    this.open.delete(sequence);
    if (message === undefined || this.sender.mode === 'transactions') return;
    const { parcel, place, attempt, due } = message;
    if (!isSafe) {
      parcel.isRefused = true;
      this.sender.refused.set(formatKey(parcel, place), { sequence, attempt, due });
    }
    parcel.unconfirmed -= 1;
    if (parcel.unconfirmed === 0 && parcel !== this.waiting[0]) conclude(parcel);
  }
}

function conclude({ done, onAnswer, isRefused }: Parcel): void {
  onAnswer?.(!isRefused);
  done(isRefused ? 'refused' : 'sent');
}

function planDueTime({ cause, due }: Parcel, { role, properties }: Publication): DueTime | null {
  if (role !== 'copy' || due === null) return due;
  return (cause.due ?? due).postpone(Math.max(due.atUs, readNumber({ properties }, DUE)));
}

/** The next attempt may end otherwise, and a retry copy is not the output that was refused. */
function formatKey({ cause, publications }: Parcel, place: number): string {
  return `${formatId(cause)}/${place}/${publications[place]!.role}`;
}

function pickInTurn<Item>(items: readonly Item[], sequence: number): Item {
  return items[(sequence - 1) % items.length]!;
}

function completeProperties(
  { role, properties, addedHeaders }: Publication,
  cause: BasicMessage,
  publisher: number,
  sequence: number,
): BasicProperties {
  if (role === 'copy')
    return { ...properties, headers: { ...properties.headers, [ORIGIN]: formatId(findOrigin(cause)) } };
  const inherited = removeJobHeaders(properties.headers);
  const headers = addedHeaders ? { ...inherited, ...pickInTurn(addedHeaders, sequence) } : inherited;
  if (role === 'traced_output')
    return { ...properties, headers: continueTrace(headers, publisher, sequence) };
  return headers === undefined ? properties : { ...properties, headers };
}
