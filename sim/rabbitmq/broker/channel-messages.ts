/** The messages that connections and channels receive. */
import type { RecordNumber } from '../../kernel/record-values.ts';
import type { Resource } from '../../world/records/resources.ts';
import type { BasicMessage } from './amqp/basic-message.ts';
import type { ChannelMethodFromClient } from './amqp/methods.ts';
import type { ChannelError } from './errors.ts';
import type { DownMessage, Message } from '../../world/erlang/message.ts';
import type { FromQueue, LinkCredit } from './queue-type.ts';

export type ChannelMailbox =
  | ChannelMethodFromClient
  | FromQueue
  | DirectReply
  | GrantCredit
  | Message<'tick' | 'ready_for_close' | 'terminate'>;

export type ConnectionMailbox = ChannelCredit | ChannelExit | ConserveResources | DownMessage;

/** Message to a connection: `conserve` says whether any known node has an alarm for the resource. */
export interface ConserveResources extends Message {
  readonly type: 'conserve_resources';
  readonly resource: Resource;
  readonly conserve: boolean;
}

/** Message to the channel that sent a request with direct reply-to. */
export interface DirectReply extends Message {
  readonly type: 'direct_reply';
  readonly message: BasicMessage;
}

/** Message from the plugin of AMQP 1.0 to its channel: a receiver has sent FLOW (`basic.credit`). */
interface GrantCredit extends Message<'grant_credit'> {
  readonly consumerTag: string;
  readonly link: LinkCredit;
}

/** Message from connection to channel: end after the messages in the mailbox. */
export const TERMINATE: Message<'terminate'> = { type: 'terminate' };

/** Message from channel to connection: an error that ends the connection. Tools close connections with it, too. */
export interface ChannelExit extends Message {
  readonly type: 'channel_exit';
  readonly error: ChannelError;
  /** The record of the step in which a tool closes the connection. Used for records only. */
  readonly because?: RecordNumber;
}

/** Message from channel to connection: the channel has processed `MORE_CREDIT_AFTER` more publishes (BRK-46). */
export interface ChannelCredit extends Message {
  readonly type: 'bump_credit';
  readonly channel: number;
}

/**
 * The credit of a new channel: the number of publishes that its connection may hand over before the channel has
 * processed any. After every `MORE_CREDIT_AFTER` publishes the channel returns that much credit.
 */
export const INITIAL_CREDIT = 400;
export const MORE_CREDIT_AFTER = 200;
