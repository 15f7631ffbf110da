/**
 * An operation of a channel that takes more than a moment. It asks queues, waits for the metadata, or sleeps and tries
 * again. The channel processes nothing else until the operation has called `finish` or `refuse`, so that a client's
 * methods take effect in the order in which they were sent.
 */
import type { ChannelError } from '../errors.ts';
import type { ChannelMethodFromServer } from '../amqp/methods.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import type { NodeContext } from '../node-context.ts';

export interface Operation {
  readonly context: NodeContext;
  /** The channel's process, which blocks during the operation. */
  readonly process: ErlangProcess;
  /** The virtual host with the channel's resources. */
  readonly owner: { readonly vhost: string };
  /** The connection, which owns exclusive queues. */
  readonly connection: Pid;
  /** The queue that an empty queue name means: the one declared last on this channel. Empty if there is none. */
  lastDeclared: string;
  readonly channel: number;
  inventName(prefix: string): string;
  /** Registers an exclusive queue, which the connection deletes before it ends. */
  own(queue: string): void;
  /** Ends the operation and sends the reply to the client. */
  finish(reply: ChannelMethodFromServer): void;
  /** Ends the operation and closes the channel or the connection with this error. */
  refuse(error: ChannelError): void;
  pause(durationUs: number, then: () => void): void;
}
