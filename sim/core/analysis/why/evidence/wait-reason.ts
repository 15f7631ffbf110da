/** Why work had to wait, as data. `clauses/describe-reason.ts` words it. */
import type { CitedHazard } from '../../../../model/catalog/rules/hazard-id.ts';
import type { LinkSaturation } from '../../../../model/world/records/link-saturation.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { Reason } from './explanation.ts';
import type { ReasonKind, ReasonStatement } from './reason-statement.ts';
import { findRecords, nameKind } from './trace.ts';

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
}

/** What a reason says. */
export type ReasonSource =
  | { readonly type: 'statement'; readonly statement: ReasonStatement }
  /** Without a statement, the record speaks for itself. */
  | {
      readonly type: 'record';
      readonly record: LoggedRecord;
      readonly statement: ReasonStatement | undefined;
    }
  /** A row of the tables in `message-fates/`. */
  | { readonly type: 'cause'; readonly cause: Reason }
  | SaturationSource
  /** `obstacle` is the failure that held up the work, and identifies the reason. `first` may be an earlier one. */
  | { readonly type: 'failing_handlers'; readonly first: FailingHandlers; readonly obstacle: LoggedRecord };

/** Something that qualifies a reason. */
export type ReasonRemark =
  /** All hosts of the client belong to this cluster, which was down. */
  | { readonly kind: 'only_cluster'; readonly cluster: string }
  | { readonly kind: 'all_hosts_away'; readonly havePaused: boolean }
  /** How long the client could not connect. */
  | { readonly kind: 'length'; readonly lengthUs: number }
  | { readonly kind: 'outputs_unconfirmed'; readonly service: string }
  /** The obstacle ended, although the wait never did. */
  | { readonly kind: 'ended'; readonly endedUs: number; readonly hasWaitGoneOn: boolean }
  | { readonly kind: 'partial' };

/** The fields that it shares with its wording. */
type SharedField =
  | 'kind'
  | 'timeUs'
  | 'endedUs'
  | 'record'
  | 'causes'
  | 'shortage'
  | 'written'
  | 'despite'
  | 'queue'
  | 'isUnavailable'
  | 'isIndirect';

export interface WaitReason extends Pick<Reason, SharedField> {
  readonly source: ReasonSource;
  /** Replaces the hazard of the source. */
  readonly hazard?: CitedHazard;
  readonly remarks?: readonly ReasonRemark[];
  /** What explains the parts of the wait that this reason does not cover. */
  readonly further?: readonly WaitReason[];
  /** This reason and the further ones, in the order in which they held. */
  readonly course?: readonly WaitReason[];
}

/** The moment of a reason, as a fact or a span has it. */
export interface ReasonMoment {
  readonly timeUs?: number;
  readonly fromUs?: number;
  readonly number?: number;
  readonly because?: number;
}

const UNAVAILABLE_QUEUE: ReadonlySet<ReasonKind> = new Set(['noLeader', 'homeDown', 'lostQuorum']);

/** The reason with this statement, which follows from the fact `at` and from the records `further`. */
export function createReason(
  history: History,
  statement: ReasonStatement,
  at: ReasonMoment,
  further: readonly number[] = [],
): WaitReason {
  const shortage = history.behind(at.because ?? 0, 'shortage');
  return {
    source: { type: 'statement', statement },
    kind: statement.kind,
    timeUs: at.timeUs ?? at.fromUs ?? 0,
    record: null,
    causes: findRecords(history, at.number ?? at.because, ...further),
    ...(shortage && { shortage }),
    ...(UNAVAILABLE_QUEUE.has(statement.kind) && { isUnavailable: true }),
  };
}

/** The reason that a record gives, by itself or as `statement` interprets it. */
export function citeRecord(history: History, record: LoggedRecord, statement?: ReasonStatement): WaitReason {
  const shortage = history.behind(record.number, 'shortage');
  return {
    source: { type: 'record', record, statement },
    kind: statement?.kind ?? nameKind(record, history),
    timeUs: record.timeUs,
    record,
    ...(shortage && { shortage }),
    ...(statement && UNAVAILABLE_QUEUE.has(statement.kind) && { isUnavailable: true }),
  };
}

/** The cause of what happened to messages or nodes, as the reason for a wait. */
export function citeCause(cause: Reason): WaitReason {
  const { kind, timeUs, record, causes, shortage } = cause;
  return {
    source: { type: 'cause', cause },
    kind,
    timeUs,
    record,
    ...(causes && { causes }),
    ...(shortage && { shortage }),
  };
}

export function addRemark(reason: WaitReason, remark: ReasonRemark): WaitReason {
  return { ...reason, remarks: [...(reason.remarks ?? []), remark] };
}
