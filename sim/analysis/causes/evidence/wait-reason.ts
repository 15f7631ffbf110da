/** Declares the reason why a client had to wait, as data. `resolve-reason.ts` adds its identity and its hazard. */
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { LoggedRecord } from '../../facts/cluster/record-log.ts';
import type { ExplanationRemark, ObstacleSource } from './explanation-source.ts';
import type { Reason } from './explanation.ts';
import { type ReasonStatement, waitReasons } from './reasons/reason-table.ts';
import { findRecords, nameKind } from './trace.ts';

/** The fields that it shares with its resolved form. */
type SharedField =
  | 'kind'
  | 'remarks'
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
  /** A `cause` comes from the tables in `../messages/`. */
  readonly source: ObstacleSource | { readonly type: 'cause'; readonly cause: Reason };
  /** Replaces the hazard of the source. */
  readonly hazard?: CitedHazard;
  /** What explains the parts of the wait that this reason does not cover. */
  readonly further?: readonly WaitReason[];
  /** This reason and the further ones, in the order in which they held. */
  readonly course?: readonly WaitReason[];
}

/** The moment of a reason, as a fact or a span has it. */
export interface ReasonMoment {
  readonly timeUs?: number;
  readonly fromUs?: number;
  readonly number?: RecordNumber;
  readonly because?: RecordNumber;
}

/** The reason with this statement, which follows from the fact `at` and from the records `further`. */
export function createReason(
  history: History,
  statement: ReasonStatement,
  at: ReasonMoment,
  further: readonly RecordNumber[] = [],
): WaitReason {
  const shortage = history.behind(at.because, 'shortage');
  return {
    source: { type: 'statement', statement },
    kind: statement.kind,
    timeUs: at.timeUs ?? at.fromUs ?? 0,
    record: null,
    causes: findRecords(history, at.number ?? at.because, ...further),
    ...(shortage && { shortage }),
    ...(waitReasons[statement.kind].isUnavailable && { isUnavailable: true }),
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
    ...(statement && waitReasons[statement.kind].isUnavailable && { isUnavailable: true }),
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

export function addRemark<Given extends Pick<Reason, 'remarks'>>(
  reason: Given,
  remark: ExplanationRemark,
): Given {
  return { ...reason, remarks: [...(reason.remarks ?? []), remark] };
}
