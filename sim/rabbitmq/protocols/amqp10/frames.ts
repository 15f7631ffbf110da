/**
 * The frames of AMQP 1.0. A simulated client has one session with one link at a time, so ATTACH also begins the
 * session, and frames need no channel or handle. Deliveries are numbered from 1 on each link.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { BasicMessage } from '../../broker/amqp/basic-message.ts';
import type { LinkCredit } from '../../broker/queue-type.ts';
import type { PluginLogin } from '../channel-plugin.ts';

/** The outcomes of a delivery that has failed. `modified` has `delivery-failed`. */
export const FAILURE_OUTCOMES = ['rejected', 'released', 'modified'] as const;

export type Amqp10Outcome = 'accepted' | (typeof FAILURE_OUTCOMES)[number];

export interface Amqp10Open extends PluginLogin {
  readonly type: 'OPEN';
  /** 0: the client does not watch the connection. */
  readonly idleTimeoutUs: number;
}

export interface Amqp10Attach {
  readonly type: 'ATTACH';
  readonly role: 'sender' | 'receiver';
  /** The exchange of the address. Empty if the address is a queue. */
  readonly exchange: string;
  /** The queue of the address. Empty if the address is an exchange. */
  readonly queue: string;
  readonly isSettled: boolean;
  /** True for an address of the plugin, such as `/amq/queue/NAME`. */
  readonly hasAddressV1: boolean;
}

export interface Amqp10Transfer {
  readonly type: 'TRANSFER';
  readonly id: number;
  readonly message: BasicMessage;
  /** The opposite of `first-acquirer`. */
  readonly redelivered?: boolean;
}

export interface Amqp10Disposition {
  readonly type: 'DISPOSITION';
  readonly id: number;
  readonly outcome: Amqp10Outcome;
  /** For records only: the cause of a rejection, and its queue. */
  readonly because?: RecordNumber;
  readonly queueId?: QueueId | undefined;
}

export interface Amqp10Flow extends LinkCredit {
  readonly type: 'FLOW';
  /** A receiver's session window: the last delivery for which it has room. Absent: any. */
  readonly windowEnd?: number;
}

/** The end of the link, its session or the connection. `code` is the nearest reply code; 0 for a lost queue. */
export interface Amqp10Error {
  readonly type: 'DETACH' | 'END' | 'CLOSE';
  readonly code: number;
  readonly text: string;
  /** For records only. */
  readonly because: RecordNumber;
}

export type FrameFromAmqp10Client =
  | Amqp10Open
  | Amqp10Attach
  | Amqp10Transfer
  | Amqp10Disposition
  | Amqp10Flow
  | { readonly type: 'CLOSE' };

export type FrameFromAmqp10Server =
  | { readonly type: 'OPEN' | 'ATTACH' }
  | Amqp10Transfer
  | Amqp10Disposition
  | Amqp10Flow
  | Amqp10Error;

const CONDITIONS: Readonly<Record<number, string>> = {
  311: 'amqp:link:message-size-exceeded',
  402: 'amqp:invalid-field',
  403: 'amqp:unauthorized-access',
  404: 'amqp:not-found',
  405: 'amqp:resource-locked',
  406: 'amqp:precondition-failed',
};

/** The text of an error, with the condition that stands for a reply code of AMQP 0-9-1. */
export function formatCondition(code: number, description: string): string {
  return `${CONDITIONS[code] ?? 'amqp:internal-error'}: ${description}`;
}

/** The longest silence of a healthy connection. Each side sends within half of what the other announces (A1-13). */
export function computeChatterUs(idleTimeoutUs: number, brokerHeartbeatUs: number): number {
  const intervalsUs = [idleTimeoutUs / 2, brokerHeartbeatUs / 4].filter((us) => us > 0);
  return intervalsUs.length === 0 ? 0 : Math.floor(Math.min(...intervalsUs));
}
