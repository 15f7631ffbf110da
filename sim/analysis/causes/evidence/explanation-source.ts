/** What an explanation says, as data. The output phrases it for the place in which it appears. */
import type { LinkSaturation } from '../../../world/records/link-saturation.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { NodeOutage } from '../../result/outage.ts';
import type { ChainEvent } from './chain-event.ts';
import { findStatedEvent, type ReasonStatement } from './reasons/reason-table.ts';
import type { RecordReading } from './records/record-traits.ts';
import type { FateCauseKind, CauseVariant } from './cause-kinds.ts';
import type { CauseNames } from './cause-names.ts';
import type { ChainFinding } from './chain-finding.ts';

/** A fault that made the handlers of a workload fail. */
export interface FailingHandlers {
  readonly workload: string;
  readonly retries: boolean;
  readonly record: LoggedRecord;
}

export interface SaturationSource {
  readonly type: 'saturation';
  readonly saturation: LinkSaturation;
  /** The queue that sent its messages to a mirror over this link, if there is one. */
  readonly synchronised: string | undefined;
  /** The node that declared its peer down because of packet loss, if any did. */
  readonly timeout?: { readonly node: string; readonly peer: string } | undefined;
}

/** What other records show about the messages of a record. */
export type RecordSequel =
  /** The error queue of these consumers was down. */
  | { readonly kind: 'unstored'; readonly consumers: readonly string[] }
  | { readonly kind: 'dead_lettered_back'; readonly from: string; readonly queue: string }
  | { readonly kind: 'deleted_with_queue'; readonly queue: string };

/** Without a statement, the record speaks for itself. */
export interface RecordSource {
  readonly type: 'record';
  readonly record: LoggedRecord;
  readonly statement?: ReasonStatement | undefined;
  readonly sequel?: RecordSequel | undefined;
  /** What the record showed when it was cited. Causes that are inferred later can change that. */
  readonly reading?: RecordReading | null;
}

/** The sources that the search for the reason of a wait can return. */
export type ObstacleSource =
  | { readonly type: 'statement'; readonly statement: ReasonStatement }
  | RecordSource
  | SaturationSource
  /** `obstacle` is the failure that held up the work, and identifies the reason. `first` may be an earlier one. */
  | { readonly type: 'failing_handlers'; readonly first: FailingHandlers; readonly obstacle: LoggedRecord };

/** A row of the tables in `../messages/`, with the outage and the other earlier event that it mentions. */
export interface RowSource {
  readonly type: 'row';
  readonly row: FateCauseKind | CauseVariant;
  readonly names: CauseNames;
  /** The key of the cause that the row produced. */
  readonly key: string;
  readonly outage: NodeOutage | undefined;
  readonly event: ChainEvent | undefined;
}

export type ExplanationSource =
  | ObstacleSource
  | RowSource
  /** What `chain/` concludes from several records, or from the scenario. */
  | { readonly type: 'conclusion'; readonly finding: ChainFinding };

/** Something that qualifies an explanation. */
export type ExplanationRemark =
  /** All hosts of the client belong to this cluster, which was down. */
  | { readonly kind: 'only_cluster'; readonly cluster: string }
  | { readonly kind: 'all_hosts_away'; readonly havePaused: boolean }
  /** How long the client could not connect. */
  | { readonly kind: 'length'; readonly lengthUs: number }
  | { readonly kind: 'outputs_unconfirmed'; readonly service: string }
  /** The obstacle ended, although the wait never did. */
  | { readonly kind: 'ended'; readonly endedUs: number; readonly hasWaitGoneOn: boolean }
  | { readonly kind: 'partial' }
  /** The cause names only the first of these queues. */
  | { readonly kind: 'likewise'; readonly queues: readonly string[] }
  | { readonly kind: 'no_prefetch_limit'; readonly consumers: readonly string[] };

/** The outages of nodes with which the explanation begins, unless the reader knows of them. */
export function listOutages(source: ExplanationSource): readonly NodeOutage[] {
  if (source.type === 'row') return source.outage === undefined ? [] : [source.outage];
  return source.type === 'statement' && source.statement.kind === 'notStarted'
    ? source.statement.subjects.outages
    : [];
}

/** Finds the earlier event that the explanation mentions, apart from the outages that `listOutages` returns. */
export function findCoveredEvent(source: ExplanationSource): ChainEvent | undefined {
  if (source.type === 'statement') return findStatedEvent(source.statement);
  return source.type === 'row' ? source.event : undefined;
}
