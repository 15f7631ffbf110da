/** What a channel needs from its connection. */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { TcpEnd } from '../../../world/network/tcp.ts';
import type { Access } from '../access/access.ts';
import type { BasicDeliver } from '../amqp/message-methods.ts';
import type { BasicGetOk, ChannelMethodFromServer } from '../amqp/methods.ts';
import type { ConnectionMailbox } from '../channel-messages.ts';
import type { TopicAccess } from '../access/topic-access.ts';

/** `Connection` implements and describes these members. */
export interface ChannelOwner extends ErlangProcess<ConnectionMailbox> {
  readonly vhost: string;
  readonly access: Access | null;
  readonly topics: TopicAccess | null;
  readonly consumerCancelNotify: boolean;
  readonly clientSocket: TcpEnd;
  readonly isFull: boolean;
  write(method: ChannelMethodFromServer, bytes: number): void;
  writeAutoAcked(method: BasicDeliver | BasicGetOk, queue: string): void;
  own(queue: string): void;
  released(channel: number): void;
  consumerRestarted?(queue: string, because: RecordNumber): void;
}
