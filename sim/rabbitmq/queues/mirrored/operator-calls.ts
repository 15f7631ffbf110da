/** Commands of `rabbitmqctl` for mirrored queues: `sync_queue` and `cancel_sync_queue` (MIR-28, MIR-29). */
import type { CallRequest } from '../../../world/erlang/message.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { askLeader } from '../classic/calls.ts';
import { SYNC_MIRRORS } from './mirror-set.ts';

export type SyncMirrors = CallRequest<'sync_mirrors', 'ok' | 'not_mirrored'>;
export type CancelSyncMirrors = CallRequest<'cancel_sync_mirrors', 'ok' | 'not_mirrored' | 'not_syncing'>;

/** Result of a command. `retry`: the leader is dead. */
type SyncCommandCallback = (outcome: 'ok' | 'not_mirrored' | 'not_syncing' | 'retry') => void;

/** Synchronises the mirrors of a queue. Calls `done` when the round is over, successful or not. */
export function syncQueue(caller: ErlangProcess, record: QueueRecord, done: SyncCommandCallback): void {
  askLeader(caller, record, SYNC_MIRRORS, done);
}

/** Stops a synchronisation. The outcome is `not_syncing` if there is none. */
export function cancelSyncQueue(caller: ErlangProcess, record: QueueRecord, done: SyncCommandCallback): void {
  askLeader(caller, record, { type: 'cancel_sync_mirrors' }, done);
}
