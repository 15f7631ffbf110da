/**
 * The AMQP 0-9-1 methods that clients and brokers send each other as payloads of a TCP connection. `type` is the name
 * of the method. Each method is also an Erlang message and can stand in a mailbox unchanged. A method with content is
 * one payload, with its header and body.
 *
 * Not modelled: frames, `no-wait`, `immediate`, `basic.recover` and credentials (every login succeeds).
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BasicMessage, FieldTable } from './basic-message.ts';
import type { BasicAck, BasicDeliver, BasicNack, BasicPublish } from './message-methods.ts';

// --- connection -------------------------------------------------------------------------------------------

/** Methods without fields, one for each name. */
type FieldlessMethod<Type extends string> = Type extends string ? { readonly type: Type } : never;

/** The client's answer to `connection.start`, with the extensions of AMQP that the client supports. */
interface ConnectionStartOk {
  readonly type: 'connection.start-ok';
  /** The client wants `basic.cancel` from the server (MIR-44). */
  readonly consumerCancelNotify: boolean;
  /** The name of the user. Absent: the connection sets an experiment up or clears it away, and may do everything. */
  readonly user?: string | undefined;
  /** The client wants `connection.blocked` and `connection.unblocked`. */
  readonly connectionBlocked: boolean;
  /** The client runs in the node itself and has no socket. */
  readonly isDirect?: true;
}
/** The server's proposal for the connection. A heartbeat of 0 means no heartbeats. */
interface ConnectionTune {
  readonly type: 'connection.tune';
  readonly channelMax: number;
  readonly heartbeatUs: number;
}
/** The client's answer to `connection.tune`. The server uses the client's values unchanged (BRK-48). */
interface ConnectionTuneOk {
  readonly type: 'connection.tune-ok';
  readonly channelMax: number;
  readonly heartbeatUs: number;
  /** The largest frame in bytes. Absent: the server's limit. */
  readonly frameMaxBytes?: number | undefined;
}
export interface ConnectionOpen {
  readonly type: 'connection.open';
  /** The virtual host. Absent: the default virtual host. */
  readonly virtualHost?: string | undefined;
}
/** Closes the connection. Client or server can send it, and the receiver answers `connection.close-ok`. */
interface ConnectionClose {
  readonly type: 'connection.close';
  readonly code: number;
  readonly text: string;
  /** True if RabbitMQ only logs the reason, and closes the socket without notifying the client. */
  readonly isUnsaid?: boolean;
  /** As in `ChannelClose`. */
  readonly during?: string | undefined;
  /** The record of the cause, which also reaches a client behind a proxy. Not part of AMQP. */
  readonly because?: RecordNumber;
}
interface ConnectionBlocked {
  readonly type: 'connection.blocked';
  /** The record of the cause. Not part of AMQP. */
  readonly because?: RecordNumber;
  readonly reason: string;
}

// --- channel ----------------------------------------------------------------------------------------------

/** A method of a channel. The numbers of channels begin with 1. */
interface MethodBase<Type extends string> {
  readonly type: Type;
  readonly channel: number;
}
/** Methods of a channel without other fields, one for each name. */
type PlainOnChannel<Type extends string> = Type extends string ? MethodBase<Type> : never;

/** Closes the channel, from either side. The sender then ignores everything on it except `channel.close-ok`. */
interface ChannelClose extends MethodBase<'channel.close'> {
  readonly code: number;
  readonly text: string;
  /** The record of the cause. Not part of AMQP. */
  readonly because?: RecordNumber;
  /** The type of the message that the server's channel was handling, which need not be a method. */
  readonly during?: string;
}

// --- exchanges and queues -----------------------------------------------------------------------------------

export interface ExchangeDeclare extends MethodBase<'exchange.declare'> {
  readonly exchange: string;
  readonly exchangeType: string;
  readonly passive: boolean;
  readonly durable: boolean;
  readonly autoDelete: boolean;
  readonly internal: boolean;
  readonly arguments: FieldTable;
}
export interface ExchangeDelete extends MethodBase<'exchange.delete'> {
  readonly exchange: string;
  readonly ifUnused: boolean;
}
/** Creates or removes the binding of the exchange `destination` to `source`. */
interface ExchangeBinding<Type extends string> extends MethodBase<Type> {
  readonly destination: string;
  readonly source: string;
  readonly routingKey: string;
  readonly arguments: FieldTable;
}
export type ExchangeBind = ExchangeBinding<'exchange.bind'>;
export type ExchangeUnbind = ExchangeBinding<'exchange.unbind'>;
/** Declares a queue. If the name is empty, the server invents one and returns it in `queue.declare-ok`. */
export interface QueueDeclare extends MethodBase<'queue.declare'> {
  readonly queue: string;
  readonly passive: boolean;
  readonly durable: boolean;
  readonly exclusive: boolean;
  readonly autoDelete: boolean;
  readonly arguments: FieldTable;
  /** Set for an import of definitions, which may use reserved names and to which limits do not apply. */
  readonly isImport?: true;
}
export interface QueueDeclareOk extends MethodBase<'queue.declare-ok'> {
  readonly queue: string;
  readonly messageCount: number;
  readonly consumerCount: number;
}
export interface QueueDelete extends MethodBase<'queue.delete'> {
  readonly queue: string;
  readonly ifUnused: boolean;
  readonly ifEmpty: boolean;
  /** True if no user has asked for the deletion (see `DeleteOptions`). It is not part of the protocol. */
  readonly isUnwanted?: true;
  /** Not on the wire: the record of why the client deletes the queue. */
  readonly because?: RecordNumber;
}
interface QueueBindingMethod<Type extends string> extends MethodBase<Type> {
  readonly queue: string;
  readonly exchange: string;
  readonly routingKey: string;
  readonly arguments: FieldTable;
}
export type QueueBind = QueueBindingMethod<'queue.bind'>;
export type QueueUnbind = QueueBindingMethod<'queue.unbind'>;
export interface QueuePurge extends MethodBase<'queue.purge'> {
  readonly queue: string;
}
interface MessagesGone<Type extends string> extends MethodBase<Type> {
  readonly messageCount: number;
}

// --- consumers ----------------------------------------------------------------------------------------------

/** Limits the unacknowledged messages of each consumer that starts later on this channel. 0: no limit (BRK-28). */
export interface BasicQos extends MethodBase<'basic.qos'> {
  readonly prefetchCount: number;
  /** If true, the limit is shared by all consumers of the channel, existing ones included (BRK-29). */
  readonly global?: boolean;
}
/** Starts a consumer. If the tag is empty, the server invents one and returns it in `basic.consume-ok`. */
export interface BasicConsume extends MethodBase<'basic.consume'> {
  readonly queue: string;
  readonly consumerTag: string;
  readonly noAck: boolean;
  readonly exclusive: boolean;
  readonly arguments: FieldTable;
  /** The consumer of an AMQP 1.0 link, which starts without credit. In RabbitMQ, the argument `x-credit`. */
  readonly isCredited?: true;
}
interface OfConsumer<Type extends string> extends MethodBase<Type> {
  readonly consumerTag: string;
}
export interface BasicConsumeOk extends OfConsumer<'basic.consume-ok'> {
  /** For records only: the queue, where the broker has chosen it for a subscription of another protocol. */
  readonly queue?: string;
}
/** Ends a consumer. Client or server can send it (MIR-44). The server's `basic.cancel` needs no answer. */
export interface BasicCancel extends OfConsumer<'basic.cancel'> {
  /** The record of the event that kept the client from answering and so caused the cancel. For records only. */
  readonly because?: RecordNumber;
}
export interface BasicGet extends MethodBase<'basic.get'> {
  readonly queue: string;
  readonly noAck: boolean;
}
export interface BasicGetOk extends MethodBase<'basic.get-ok'> {
  readonly deliveryTag: number;
  readonly redelivered: boolean;
  /** The number of messages left in the queue. */
  readonly messageCount: number;
  readonly message: BasicMessage;
}
interface BasicReject extends MethodBase<'basic.reject'> {
  readonly deliveryTag: number;
  readonly requeue: boolean;
  /** The redeliveries of the message that were computed in bulk. Used for metrics only. */
  readonly computedRounds?: number;
}
/** Returns a mandatory message that was routed to no queue (BRK-9). The return comes before the confirm. */
export interface BasicReturn extends MethodBase<'basic.return'> {
  readonly code: number;
  readonly text: string;
  readonly message: BasicMessage;
}

// --- by direction -------------------------------------------------------------------------------------------

type ConnectionMethodFromClient =
  | FieldlessMethod<'protocol-header' | 'connection.close-ok'>
  | ConnectionStartOk
  | ConnectionTuneOk
  | ConnectionOpen
  | ConnectionClose;

/** A method with an option that RabbitMQ does not implement, such as `immediate=true`. */
interface UnimplementedMethod {
  readonly type: 'unimplemented';
  readonly channel: number;
  readonly method: string;
  readonly option: string;
}

export type ChannelMethodFromClient =
  | PlainOnChannel<'channel.open' | 'channel.close-ok' | 'confirm.select'>
  | PlainOnChannel<'tx.select' | 'tx.commit' | 'tx.rollback' | 'basic.recover'>
  | ChannelClose
  | ExchangeDeclare
  | ExchangeDelete
  | ExchangeBind
  | ExchangeUnbind
  | QueueDeclare
  | QueueDelete
  | QueueBind
  | QueueUnbind
  | QueuePurge
  | BasicQos
  | BasicConsume
  | BasicCancel
  | OfConsumer<'basic.cancel-ok'>
  | BasicGet
  | BasicPublish
  | BasicAck
  | BasicNack
  | BasicReject
  | UnimplementedMethod;

export type ClientMethod = ConnectionMethodFromClient | ChannelMethodFromClient;

export type ConnectionMethodFromServer =
  | FieldlessMethod<
      'connection.start' | 'connection.open-ok' | 'connection.close-ok' | 'connection.unblocked'
    >
  | ConnectionTune
  | ConnectionClose
  | ConnectionBlocked;

export type ChannelMethodFromServer =
  | PlainOnChannel<'channel.open-ok' | 'channel.close-ok' | 'confirm.select-ok'>
  | PlainOnChannel<'tx.select-ok' | 'tx.commit-ok' | 'tx.rollback-ok'>
  | PlainOnChannel<'exchange.declare-ok' | 'exchange.delete-ok' | 'exchange.bind-ok' | 'exchange.unbind-ok'>
  | PlainOnChannel<
      'queue.bind-ok' | 'queue.unbind-ok' | 'basic.qos-ok' | 'basic.get-empty' | 'basic.recover-ok'
    >
  | ChannelClose
  | QueueDeclareOk
  | MessagesGone<'queue.delete-ok'>
  | MessagesGone<'queue.purge-ok'>
  | BasicConsumeOk
  | BasicCancel
  | OfConsumer<'basic.cancel-ok'>
  | BasicGetOk
  | BasicReturn
  | BasicDeliver
  | BasicAck
  | BasicNack;

export type ServerMethod = ConnectionMethodFromServer | ChannelMethodFromServer;

// --- values ---------------------------------------------------------------------------------------------------

/** Reply code 200: a call succeeded. Brokers never send it. */
export const REPLY_SUCCESS = 200;
/** The pseudo-queue for direct replies. A client that consumes from it gets replies on its own channel. */
export const DIRECT_REPLY_TO = 'amq.rabbitmq.reply-to';

// --- sizes ----------------------------------------------------------------------------------------------------

export const AMQP_PORT = 5672;
/** Estimated bytes of a method that has no content and only short names. */
export const METHOD_BYTES = 40;
/** Estimated bytes of `connection.start` and `connection.start-ok`, with the properties of server and client. */
const START_BYTES = 500;
const CONTENT_OVERHEAD_BYTES = 160;

/** Estimated bytes of a method on the wire, with framing. */
export function estimateWireBytes(method: ClientMethod | ServerMethod): number {
  switch (method.type) {
    case 'basic.publish':
      return method.bodyBytes + CONTENT_OVERHEAD_BYTES;
    case 'basic.deliver':
    case 'basic.get-ok':
    case 'basic.return':
      return method.message.wireBytes;
    case 'connection.start':
    case 'connection.start-ok':
      return START_BYTES;
    case 'connection.close':
    case 'channel.close':
      return METHOD_BYTES + method.text.length;
    default:
      return METHOD_BYTES;
  }
}
