/** What channels and queues know of the delayed message plugin. `node/delays/` has the plugin itself. */
import type { DeathReason } from '../../../world/records/messages.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { BasicMessage, FieldTable } from '../amqp/basic-message.ts';
import { type ChannelError, preconditionFailed } from '../errors.ts';
import { DELAYED_MESSAGE, DELAYED_TYPE, isExchangeType } from './exchange.ts';

export const DELAY_HEADER = 'x-delay';
/** The longest time of an Erlang timer. */
const DELAY_MAX_MS = 0xff_ff_ff_ff;

/** The queue from which a message came: as a dead letter if there is a `reason`, and otherwise over a link. */
export interface DelaySource {
  readonly from: QueueId;
  readonly reason?: DeathReason;
}

export interface DelayPluginPort {
  /** False if the node does not know the plugin's exchange type. */
  readonly isLoaded: boolean;
  /**
   * Passes a message to the plugin's exchanges on its route, each of which keeps it if it has a delay. `headers` are
   * those by which it is routed. Returns the error with which the routing fails, or null.
   */
  take(
    exchanges: readonly string[],
    message: BasicMessage,
    headers: FieldTable | undefined,
    source: DelaySource | null,
  ): ChannelError | null;
}

/** The delay that the headers ask for; 0 if the message is routed at once (DM-1). */
export function readDelayMs(headers: FieldTable | undefined): number {
  const value = headers?.[DELAY_HEADER];
  const isNumeric = typeof value === 'number' || (typeof value === 'string' && !hasUnreadableDelay(headers));
  const delayMs = isNumeric ? Math.trunc(Number(value)) : 0;
  return delayMs > 0 && delayMs <= DELAY_MAX_MS ? delayMs : 0;
}

/** True if the plugin crashes on the delay, which is a string but no integer (DM-1). */
export function hasUnreadableDelay(headers: FieldTable | undefined): boolean {
  const value = headers?.[DELAY_HEADER];
  return typeof value === 'string' && !/^[+-]?\d+$/.test(value);
}

/** Checks the arguments with which an exchange of type `x-delayed-message` is declared. */
export function checkDelayedType({ [DELAYED_TYPE]: type }: FieldTable): ChannelError | null {
  if (typeof type !== 'string')
    return preconditionFailed(`Invalid argument, '${DELAYED_TYPE}' must be an existing exchange type`);
  if (type === DELAYED_MESSAGE)
    return preconditionFailed(`Invalid argument, '${type}' can't be used for '${DELAYED_TYPE}'`);
  return isExchangeType(type) ? null : preconditionFailed(`invalid exchange type '${type}'`);
}
