/** The frames of STOMP, with destinations that are already parsed. A connection has at most one subscription. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { PluginLogin } from '../channel-plugin.ts';

export const STOMP_ACK_MODES = ['auto', 'client', 'client-individual'] as const;

export type StompAckMode = (typeof STOMP_ACK_MODES)[number];

/** `queue` is `/queue/NAME`, and `amq_queue` is `/amq/queue/NAME`. Both use the default exchange (SP-1). */
export interface StompDestination {
  readonly kind: 'queue' | 'amq_queue' | 'topic' | 'exchange';
  readonly exchange: string;
  readonly routingKey: string;
}

export interface StompSubscription {
  readonly destination: StompDestination;
  /** The queue of a destination that is a queue, or else the name that the subscription's own queue gets if it can. */
  readonly queue: string;
  readonly isDurable: boolean;
  readonly ack: StompAckMode;
  /** 0: no limit. */
  readonly prefetch: number;
}

export type FrameFromStompClient =
  | (PluginLogin & { readonly type: 'CONNECT'; readonly heartbeatUs: number })
  | {
      readonly type: 'SEND';
      readonly destination: StompDestination;
      readonly message: BasicMessage;
      readonly wantsReceipt: boolean;
    }
  | (StompSubscription & { readonly type: 'SUBSCRIBE' })
  | { readonly type: 'ACK'; readonly id: number }
  | { readonly type: 'NACK'; readonly id: number; readonly requeue: boolean }
  | { readonly type: 'DISCONNECT' };

export type FrameFromStompServer =
  | { readonly type: 'CONNECTED' }
  /** SENDs that want a receipt are numbered from 1. */
  | { readonly type: 'RECEIPT'; readonly id: number }
  /** The receipt of SUBSCRIBE. `queue` is for records only. */
  | { readonly type: 'SUBSCRIBED'; readonly queue: string }
  | {
      readonly type: 'MESSAGE';
      readonly message: BasicMessage;
      readonly id: number;
      readonly redelivered: boolean;
    }
  /** `code` is the reply code of the channel's error, or 0. `because` is for records only. */
  | { readonly type: 'ERROR'; readonly code: number; readonly text: string; readonly because: RecordNumber };

/** How the plugin declares the queue of a destination; null if it declares none (SP-1). */
export function describeStompQueue(
  { kind }: StompDestination,
  isDurable: boolean,
  topicQueuesAreExclusive: boolean,
) {
  if (kind === 'amq_queue') return null;
  const durable = kind === 'queue' || isDurable;
  const exclusive = !durable && (kind === 'exchange' || topicQueuesAreExclusive);
  return { durable, exclusive, autoDelete: !durable, arguments: {} };
}
