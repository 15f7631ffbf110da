/**
 * A single AMQP method call with AMQP's defaults filled in. Calls come from the steps of a scenario and from the
 * declarations with which a scenario begins.
 */
import type { FieldTable } from './basic-message.ts';
import type { ChannelMethodFromClient, ExchangeDeclare } from './methods.ts';

type MethodOf<Name extends string> = Extract<ChannelMethodFromClient, { readonly type: Name }>;

/** The fields of these methods, with the name of the method in `method`. */
type AmqpCallOf<Name extends string> = Name extends string
  ? { readonly method: Name } & Omit<MethodOf<Name>, 'type' | 'channel'>
  : never;

export type AmqpCall =
  | AmqpCallOf<'queue.declare' | 'queue.delete' | 'queue.purge' | 'queue.bind' | 'queue.unbind'>
  | AmqpCallOf<'exchange.delete' | 'exchange.bind' | 'exchange.unbind'>
  | AmqpCallOf<'basic.get' | 'tx.select' | 'tx.commit' | 'tx.rollback'>
  /** On a channel in transaction mode. */
  | { readonly method: 'tx.commit' | 'tx.rollback'; readonly isSelected: true }
  | ({ readonly method: 'exchange.declare'; readonly type: string } & Omit<
      ExchangeDeclare,
      'type' | 'channel' | 'exchangeType'
    >)
  | {
      readonly method: 'basic.publish';
      readonly exchange: string;
      readonly routingKey: string;
      readonly mandatory: boolean;
      readonly persistent: boolean;
      readonly headers: FieldTable;
      readonly priority: number | null;
      readonly expirationUs: number | null;
      readonly bodyBytes: number;
      /** The end of the transaction in which the message is published. Absent: it is published with a confirm. */
      readonly transaction?: 'commit' | 'rollback';
    };

export type AmqpMethod = AmqpCall['method'];

export const AMQP_METHODS = Object.keys({
  'queue.declare': true,
  'queue.delete': true,
  'queue.bind': true,
  'queue.unbind': true,
  'queue.purge': true,
  'exchange.declare': true,
  'exchange.bind': true,
  'exchange.unbind': true,
  'exchange.delete': true,
  'basic.publish': true,
  'tx.select': true,
  'tx.commit': true,
  'tx.rollback': true,
  'basic.get': true,
} satisfies Record<AmqpMethod, true>);
