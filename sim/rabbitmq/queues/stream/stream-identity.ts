/** The identity of a stream in its queue's record. A stream that is declared again gets another id (S4-16). */
import type { RaftSupervisorCall } from '../../../world/raft/member-supervisor.ts';
import { defineName } from '../../../world/erlang/message.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { StreamSupervisorCall } from './log-messages.ts';

export interface StreamIdentity {
  readonly id: string;
  readonly nodes: readonly string[];
}

export function isStream({ type }: QueueRecord): boolean {
  return type === 'stream';
}

export function getStreamIdentity({ typeState }: QueueRecord): StreamIdentity {
  return typeState as StreamIdentity;
}

/** The supervisor of writers, replicas and their readers. */
export const LOG_SUPERVISOR = defineName<never, StreamSupervisorCall>('osiris_server_sup');
/** The Raft group that decides which member writes; also the name of the group's member on each node. */
export const COORDINATOR_GROUP = 'rabbit_stream_coordinator';
export const COORDINATOR_SUPERVISOR = defineName<never, RaftSupervisorCall>('ra_stream_coordinator_sup');
