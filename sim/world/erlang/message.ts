/**
 * Messages between Erlang processes, and names of processes across nodes. This file has only the types that the VM
 * itself uses. Other messages are defined beside the process that sends or receives them.
 *
 * The type of a process, of its pid and of its registered name has two unions: `Mailbox`, the messages that the process
 * handles, and `Request`, the calls that it answers. Both default to `never`, so a plain `Pid` can be monitored and
 * compared, but accepts nothing. The pid of a process can stand for any pid that accepts less.
 */
import type { ProcessExecution } from '../../kernel/process-execution.ts';
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { NodeName } from '../records/names.ts';
import type { ErlangProcess } from './erlang-process.ts';

/** A term with a tag. The sender defines its fields. Messages are never changed after sending. */
export interface Message<Type extends string = string> {
  readonly type: Type;
  /** Real nodes that were frozen have been seen to handle this message, although its connection was reset meanwhile. */
  readonly outlastsReset?: true;
}

/** Keys of fields that only the type checker sees. */
declare const answer: unique symbol;
declare const asked: unique symbol;

/** The request of a call, with the type of its answer. */
export interface CallRequest<Type extends string, Answer> extends Message<Type> {
  readonly [answer]?: Answer;
}

/** The answers to the requests of these types. */
export type CallAnswer<Request extends Message, Type extends string = string> =
  Request extends CallRequest<infer Own, infer Answer>
    ? [Own & Type] extends [never]
      ? never
      : Answer
    : never;

/** What a pid or a name accepts. The field exists only for the type checker. */
interface Accepting<in Mailbox, in Request> {
  readonly accepts: (message: Mailbox, request: Request) => void;
}

/**
 * The identity of a process. Every process has its own pid object, so a pid from an earlier incarnation of a node never
 * equals a later one (CLU-27). Only the process's own VM may check whether the process is alive.
 */
export class Pid<in Mailbox extends Message = never, in Request extends Message = never> {
  declare readonly accepts: Accepting<Mailbox, Request>['accepts'];
  /** Scheduling state of the process. A message can be delivered with it, whatever the type of the process. */
  readonly execution: ProcessExecution;

  constructor(
    readonly node: NodeName,
    /** Number of the node's incarnation to which the process belongs. */
    readonly creation: number,
    readonly process: ErlangProcess,
  ) {
    this.execution = process.execution;
  }

  toString(): string {
    return `<${this.process.name}@${this.node}/${this.creation}>`;
  }
}

/**
 * Gives a pid back the type that it lost in a place that holds pids of several kinds, such as a queue's record. Nothing
 * checks this, so the caller must know the kind of the process.
 */
export function assumePid<Known extends Pid = never>(pid: Pid): NoInfer<Known> {
  return pid as Known;
}

/** A name under which only a process with this mailbox can be registered. A plain string accepts no message. */
export type ProcessName<Mailbox extends Message = never, Request extends Message = never> = string &
  Accepting<Mailbox, Request>;

export function defineName<Mailbox extends Message = never, Request extends Message = never>(
  name: string,
): ProcessName<Mailbox, Request> {
  return name as ProcessName<Mailbox, Request>;
}

export type NamedProcess<Name extends string> =
  Name extends Accepting<infer Mailbox extends Message, infer Request extends Message>
    ? ErlangProcess<Mailbox, Request>
    : ErlangProcess;

export interface RegisteredName {
  readonly node: string;
  readonly name: string;
}

/** Any process, as the target of a monitor or a signal. */
export type Destination = Pid | RegisteredName;

export interface NamedRecipient<
  Mailbox extends Message = never,
  Request extends Message = never,
> extends RegisteredName {
  readonly name: ProcessName<Mailbox, Request>;
}

/** A process that accepts these messages and calls. */
export type Recipient<Mailbox extends Message = never, Request extends Message = never> =
  | Pid<Mailbox, Request>
  | NamedRecipient<Mailbox, Request>;

/** Reason for the end of a process: Erlang's terms as text (`normal`, `shutdown`, `noconnection`, `killed` ...). */
export type ExitReason = string;

/** A monitor, held by the watching process. The object itself is the reference. */
export class MonitorRef {
  active = true;

  constructor(
    readonly watcher: ErlangProcess,
    readonly target: Destination,
  ) {}
}

/** `Target` is what the receiver may monitor. */
export interface DownMessage<Target extends Destination = Pid> extends Message {
  readonly type: 'DOWN';
  readonly ref: MonitorRef;
  readonly target: Target;
  readonly reason: ExitReason;
}

export type ExitMessage = Readonly<{ type: 'EXIT'; from: Pid; reason: ExitReason }>;

export interface NodeMessage extends Message {
  readonly type: 'nodeup' | 'nodedown';
  readonly node: string;
  /** Reason of a nodedown (`net_tick_timeout`, `connection_closed`, `disconnect` ...); empty for a nodeup. */
  readonly reason: string;
  /** Record of the event behind a nodedown. Absent in a nodeup. */
  readonly because?: RecordNumber;
  /** Number of the new connection of a nodeup. Absent in a nodedown. */
  readonly connection?: number;
}

/** A caller that waits for the answer to one of these requests. */
export interface CallFrom<in Request extends Message = never> {
  readonly pid: Pid;
  readonly ref: object;
  readonly [asked]?: (request: Request) => void;
}

export type CallMessage<Request extends Message> = Readonly<{
  type: '$call';
  from: CallFrom<Message>;
  request: Request;
}>;

export type ReplyMessage = Readonly<{ type: '$reply'; ref: object; value: unknown }>;

/** All that can wait in a mailbox: messages, calls in their envelopes, and replies that came too late. */
export type Incoming<Mailbox extends Message, Request extends Message = never> =
  | Mailbox
  | CallMessage<Request>
  | ReplyMessage;

/** Bytes of a small control message on the wire. The estimate only matters on links with little bandwidth. */
export const SMALL_MESSAGE_BYTES = 120;
