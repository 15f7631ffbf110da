/**
 * Declares `Explanation`, the common type for the cause of an outcome, the reason for a wait, and the end of a causal
 * chain.
 */
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import type { LinkRole } from '../../result/chain.ts';
import type { Shortage } from '../../facts/cluster/fact.ts';
import type { MessageSet } from '../../facts/cluster/message-set.ts';
import type { LoggedRecord, SettingCitation } from '../../facts/cluster/record-log.ts';
import type { ExplanationRemark, ExplanationSource } from './explanation-source.ts';
import type { RecordReading } from './records/record-traits.ts';

/** What a chain adds to the records of a cause. */
export interface PlaceInChain {
  /** What the queue's consumers did before, to which the broker's record has no link. */
  readonly follows?: 'rejections' | 'channel_loss' | 'absence' | 'backlog';
  /** A state that it presupposes, and that `chain/conditions.ts` looks for. */
  readonly condition?: 'lost_quorum' | 'earlier_lost_quorum' | 'empty_mirror' | 'lost_leader' | 'bottleneck';
  /** A setting that no record cites. The consumers' `prefetch` only sizes a burst. */
  readonly dependsOn?:
    | 'prefetch'
    | 'ack'
    | 'via'
    | 'confirm_timeout'
    | 'persistent'
    | 'ha-promote-on-shutdown';
  /** True if a connection that an alarm had blocked leaves these messages unread. */
  readonly mayFollowAlarm?: true;
  /**
   * Marks an explanation that only says that the run ended, or that an alarm was raised. The chain prefers its cause.
   */
  readonly onlySays?: 'run_ended' | 'alarm';
}

/** Something that happened, and the records behind it. A chain can end with any explanation. */
export interface Explanation {
  /** The kind of a cause or a reason, or else the type of the record, such as `alarm_set`. */
  readonly kind: string;
  readonly source: ExplanationSource;
  readonly remarks?: readonly ExplanationRemark[] | undefined;
  /** The rule, such as `PAR-26`; empty if none is known. */
  readonly rule: string;
  readonly timeUs: number;
  /** For a wait without end: the time up to which this explains it, if it does not explain the rest. */
  readonly endedUs?: number;
  /** The node, client, queue or link that acted; empty if unknown. */
  readonly actor: string;
  /** The record that the sentence is about; null if there is none. */
  readonly record: LoggedRecord | null;
  /** The records that caused it, the main one first. If absent, the causes of `record` apply, which may still grow. */
  readonly causes?: readonly LoggedRecord[];
  /** The causes that the messages' own record names. Absent if the analysis inferred the explanation. */
  readonly recordedCauses?: readonly LoggedRecord[];
  /** Settings that explain it without a record. Those that the scenario does not set are left out. */
  readonly written?: readonly SettingCitation[];
  /** Like `written`, but cited with these values if the scenario does not set them. */
  readonly defaults?: readonly SettingCitation[];
  /** Like `written`, for settings that only decide how large the problem is. */
  readonly sizedBy?: readonly SettingCitation[];
  /** The key of a setting that the record cites, but that had no part in this problem. */
  readonly despite?: string;
  /** A state that it presupposes, and that the clauses of its causes leave out. */
  readonly condition?: Explanation;
  readonly role?: LinkRole;
  readonly chain?: PlaceInChain;
  /** True if the chain has links for all outages with which the source begins. */
  readonly areOutagesLinked?: boolean;
  /** The messages that it is about, if they are known. */
  readonly affected?: MessageSet | undefined;
}

/** An explanation under which problems are grouped and reported. */
export interface Reason extends Explanation {
  /** The record behind it, which a reader needs if there is no chain. */
  readonly lead?: RecordReading | undefined;
  /** The hazard, such as `HAZ-62`; empty if the registry has none. */
  readonly hazard: CitedHazard;
  /** The kind and the names that identify it. Reasons with the same key are grouped. */
  readonly key: string;
  /** The key without the name of the queue, if the reason is the same for other queues. */
  readonly ofAnyQueue: string;
  /** The memory or disk shortage that the reason goes back to, if any. */
  readonly shortage?: Shortage;
  /** For a wait: the queue for which the clients waited, if it is known. */
  readonly queue?: string;
  /** For a wait: true if the reason is that the queue was unavailable. */
  readonly isUnavailable?: true;
  /** For a wait: what explains the parts that this reason does not cover. */
  readonly further?: readonly Reason[];
  /** For a wait: true if neither the clients nor their queue recorded it, but something further along the path. */
  readonly isIndirect?: true;
}

export function getCauses({
  causes,
  record,
}: Pick<Explanation, 'causes' | 'record'>): readonly LoggedRecord[] {
  return causes ?? record?.causes ?? [];
}

/** The record, if there is one, and the causes. */
export function listRecords(explanation: Pick<Explanation, 'causes' | 'record'>): readonly LoggedRecord[] {
  const causes = getCauses(explanation);
  return explanation.record === null ? causes : [explanation.record, ...causes];
}

/** The records by which another chain continues with this explanation. */
export function listEntryRecords(
  explanation: Pick<Explanation, 'causes' | 'record'> | null | undefined,
): readonly LoggedRecord[] {
  if (!explanation) return [];
  return explanation.record === null ? getCauses(explanation) : [explanation.record];
}
