/**
 * Identifies the events that both a record and a later conclusion can describe, so that "Why" states each only once.
 */
import { outageBegan, type OutageKind, queueDeleted, queuePromoted } from '../../../world/records/cluster.ts';
import { publishDropped, publishRefused } from '../../../world/records/messages.ts';
import { probeFailed } from '../../../world/records/pods.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord, RecordTexts } from '../../facts/cluster/record-log.ts';
import type { NodeOutage } from '../../result/outage.ts';

type DeletionKind = 'deletion' | 'deletion_with_node' | 'deletion_with_client' | 'expiry';

export interface ChainEvent {
  /** `requeue` and `consumer_timeout` mean that the setting with this key was at work. */
  readonly kind:
    | NodeOutage['how']
    | DeletionKind
    | `failed_${string}_probe`
    | 'promotion'
    | 'length_limit'
    | 'requeue'
    | 'consumer_timeout';
  readonly node?: string;
  readonly queue?: string;
}

const GONE_WITH_NODE: ReadonlySet<string> = new Set(['node_down', 'shutdown', 'vm_died']);

export function classifyDeletion(queue: string, why: string, history: History): DeletionKind {
  if (!history.queue(queue).durable && GONE_WITH_NODE.has(why)) return 'deletion_with_node';
  if (why === 'auto_delete' || why === 'exclusive_owner_down') return 'deletion_with_client';
  return why === 'expired' ? 'expiry' : 'deletion';
}

/** To a reader, it is all the same whether the node or only its application was stopped. */
export function toOutageEvent({ node, how }: NodeOutage): ChainEvent {
  return { kind: how === 'app_stopped' ? 'stopped' : how, node };
}

/** True if `event` is all that the record has to tell. */
export function isRecordOfEvent(record: LoggedRecord, event: ChainEvent, history: History): boolean {
  const recordedEvent = findEvent(record, history);
  return (
    recordedEvent?.kind === event.kind &&
    (recordedEvent.node === undefined || recordedEvent.node === event.node) &&
    (recordedEvent.queue === undefined || recordedEvent.queue === event.queue)
  );
}

function findEvent(record: LoggedRecord, history: History): ChainEvent | undefined {
  const { type, settings } = record;
  if (type === null) return undefined;
  const { node = '', queue = '', kind, why = '', probe }: RecordTexts = history.records.read(record);
  if (type === probeFailed) return { kind: `failed_${probe}_probe`, node };
  if (type === queuePromoted) return { kind: 'promotion', node, queue };
  if (type === queueDeleted) return { kind: classifyDeletion(queue, why, history), queue };
  if (type === publishRefused) return { kind: 'length_limit', queue };
  const limit = type === publishDropped ? settings.find(({ scope }) => scope === 'queue') : undefined;
  if (limit !== undefined) return { kind: 'length_limit', queue: limit.subject };
  if (type !== outageBegan) return undefined;
  // An act of the partition handling also tells why the strategy acted.
  const outage = history.behind(record.number, 'outage');
  if (outage !== null && (outage.how === 'paused' || history.partitions.findRound(outage))) return undefined;
  return toOutageEvent({ node, how: kind as OutageKind });
}
