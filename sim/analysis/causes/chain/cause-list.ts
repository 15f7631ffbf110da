/** Lists the causes of a run: each cause that affects messages, and each reason of a wait. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { listWaitingWorkloads, waitCauseKinds } from '../../result/wait-cause.ts';
import type { CauseShare } from '../messages/cause-index.ts';
import { compareCauseGroups, type CauseGroup } from '../messages/cause-tally.ts';
import type { Shortage } from '../../facts/cluster/fact.ts';
import type { Explanation, Reason } from '../evidence/explanation.ts';
import { addRemark } from '../evidence/wait-reason.ts';
import type { FoundWaitCause } from '../waits/wait-causes.ts';
import type { Cause, CauseDecision } from '../messages/cause.ts';
import type { MessageOutcome, WaitCauseKind } from '../../result/result.ts';
import type { JobGroup } from '../../result/work.ts';
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import { QUEUES_NAMED_MAX } from '../../result/substantial.ts';

/** The `outcome` of a cause that explains a wait instead of the outcome of messages. */
const WAIT_CAUSE_OUTCOME = 'stood_still';

/** A cause with the queues and clients concerned. */
export interface RecordedCause {
  /** The kind of the cause, such as `autoheal`, or of the reason of a wait, such as `alarm`. */
  readonly kind: string;
  /** `key` identifies the cause within a run. `ofAnyQueue` is also equal for the same cause in another queue. */
  readonly key: string;
  readonly ofAnyQueue?: string | undefined;

  /** The hazard, such as `HAZ-8`; empty if the registry has none for the cause. */
  readonly hazard: CitedHazard;
  /** The rule, such as `PAR-26`; empty if none is known. */
  readonly rule: string;
  /** The line and the time of the step in `chaos` behind the cause; null if no step is known. */
  readonly fault: { readonly line: number; readonly timeUs: number } | null;
  /** The moment and the node of the decision, and the numbers of its record and of the record behind it. */
  readonly decision?: CauseDecision;
  /** The memory or disk shortage that the cause goes back to, if any. */
  readonly shortage?: Shortage;
  readonly outcome: MessageOutcome | typeof WAIT_CAUSE_OUTCOME;
  /** The kind of the wait cause; absent for a cause that affects messages. */
  readonly disruption?: WaitCauseKind;
  /** True if the broker had confirmed any of its messages. False for the reason of a wait. */
  readonly isConfirmed: boolean;
  readonly messages: number;
  readonly queues: readonly string[];
  /** The clients that published the first messages of the cause, or the clients that had to wait. */
  readonly publishers: readonly string[];
  /** If this entry joins the same cause in many queues, the entries that it stands for. */
  readonly parts?: readonly RecordedCause[];
}

/** A cause as the user reads it. */
export interface DescribedCause extends RecordedCause {
  /** The cause, its problem and its references: `Autoheal restarted rabbit1: 3 confirmed messages lost (HAZ-8, …).` */
  readonly sentence: string;
  /** The sentence without its reference, for places where nobody can look up a code. */
  readonly plainSentence: string;
  /** The cause alone, without numbers, references and full stop: `Autoheal restarted rabbit1`. */
  readonly text: string;
  readonly parts?: readonly DescribedCause[];
}

/** A cause that is still linked to its records, and so cannot leave the process. */
export interface TracedCause extends RecordedCause {
  /** The messages that have it, or the wait cause that it explains. */
  readonly basis: CauseAcrossQueues | FoundWaitCause;
  readonly parts?: readonly TracedCause[];
  /** The explanation of the cause. Absent for the reason of a wait, because its wait cause carries the explanation. */
  readonly explanation?: Explanation;
}

/**
 * The causes of a run, worst first. `groups` are the affected messages from `Outcomes`. Many queues with the same
 * cause make one entry. `jobs` are the groups of the run's work, which distinguish a refusal from a loss.
 */
export function traceCauses(
  groups: readonly CauseGroup[],
  waitCauses: readonly FoundWaitCause[] = [],
  jobs?: readonly JobGroup[],
): TracedCause[] {
  const ofMessages = joinAcrossQueues(groups);
  const listedKeys = new Set(ofMessages.map(({ cause }) => cause.key));
  const causes = ofMessages.map(traceGroup);
  for (const waitCause of waitCauses) {
    const { reason } = waitCause;
    if (reason === null || listedKeys.has(reason.key)) continue;
    listedKeys.add(reason.key);
    causes.push(traceWaitCause(waitCause, reason));
  }
  // Unconfirmed messages rank as a loss only if their publishers were not notified. Otherwise they were refused.
  const areRefused = jobs?.some(({ state, confirmed }) => state === 'gone' && !confirmed) === false;
  return causes.toSorted((a, b) => rankCause(a, areRefused) - rankCause(b, areRefused));
}

/** Lower is worse. The reasons of waits lie between the messages that are missing and those that were refused. */
function rankCause({ outcome, isConfirmed, disruption }: RecordedCause, areRefused: boolean): number {
  switch (outcome) {
    case 'lost':
    case 'stuck':
      if (isConfirmed) return outcome === 'lost' ? 0 : 3;
      return areRefused ? 5 : 1;
    case 'missed':
      return 2;
    case WAIT_CAUSE_OUTCOME:
      return 4 + waitCauseKinds.indexOf(disruption!) / waitCauseKinds.length;
    case 'duplicated':
      return 6;
    case 'reordered':
      return 7;
  }
}

export function toRecordedCause({
  basis: _basis,
  explanation: _explanation,
  parts,
  ...cause
}: TracedCause): RecordedCause {
  return { ...cause, ...(parts && { parts: parts.map(toRecordedCause) }) };
}

/** The cause of these shares, the largest first. They differ only in their queues. */
export function traceShares(shares: readonly CauseShare[], { confirmed, first }: JobGroup): TracedCause {
  const groups = [...groupBy(shares, ({ queue }) => queue).values()].map((own): CauseGroup => {
    const { cause, queue } = own[0]!;
    const messages = own.reduce((sum, each) => sum + each.messages, 0);
    const counts = { messages, confirmed: confirmed ? messages : 0, nacked: 0, unread: 0 };
    return { cause, queue, ...counts, timeUs: cause.timeUs, first, dated: [], ranges: [], laterRanges: [] };
  });
  return traceGroup(joinGroups(groups));
}

/** The cause, which names only the first of these queues, for all of them. */
export function widenToQueues(cause: Cause, queues: readonly string[]): Explanation {
  return addRemark(cause, { kind: 'likewise', queues });
}

function traceGroup(group: CauseAcrossQueues): TracedCause {
  const { kind, key, ofAnyQueue, hazard, rule, outcome, decision } = group.cause;
  return {
    kind,
    key,
    ofAnyQueue,
    basis: group,
    explanation: widenToQueues(group.cause, group.queues),
    hazard,
    rule,
    fault: group.cause.fault,
    decision,
    ...(group.cause.shortage && { shortage: group.cause.shortage }),
    outcome,
    isConfirmed: group.confirmed > 0,
    messages: group.messages,
    queues: group.queues,
    publishers: [...new Set(group.ranges.map(({ publisher }) => publisher.name))],
    ...(group.parts.length > 1 && { parts: group.parts.map((part) => traceGroup(joinGroups([part]))) }),
  };
}

export function traceWaitCause(waitCause: FoundWaitCause, reason: Reason): TracedCause {
  const { kind, hazard, rule, fault, messages, queues } = waitCause;
  return {
    kind: reason.kind,
    key: reason.key,
    basis: waitCause,
    hazard,
    rule,
    fault: fault === undefined ? null : { line: fault.line, timeUs: Math.round(fault.time * 1_000_000) },
    ...(reason.shortage && { shortage: reason.shortage }),
    outcome: WAIT_CAUSE_OUTCOME,
    disruption: kind,
    isConfirmed: false,
    messages,
    queues,
    publishers: listWaitingWorkloads(waitCause),
  };
}

// --- many queues with the same cause ------------------------------------------------------------------------

/** A group of messages with the same cause, in one queue or in several. */
export interface CauseAcrossQueues extends CauseGroup {
  /** Names of the queues that lost, repeated or delayed the messages. */
  readonly queues: readonly string[];
  readonly parts: readonly CauseGroup[];
}

/**
 * The groups, worst first. Groups with the same cause in more than `QUEUES_NAMED_MAX` queues are joined into one.
 * The names of fewer queues say more than their number.
 */
function joinAcrossQueues(groups: readonly CauseGroup[]): readonly CauseAcrossQueues[] {
  const each = groups.map((group) => joinGroups([group]));
  return joinIfManyQueues(each, ({ outcome, rule, ofAnyQueue }) => `${outcome} ${rule} ${ofAnyQueue}`);
}

/** Joins groups whose causes have the same key, if there are more than `QUEUES_NAMED_MAX` such groups. */
function joinIfManyQueues(
  groups: readonly CauseAcrossQueues[],
  getKey: (cause: Cause) => string,
): readonly CauseAcrossQueues[] {
  return [...groupBy(groups, ({ cause }) => getKey(cause)).values()]
    .flatMap((alike) => (alike.length > QUEUES_NAMED_MAX ? [joinGroups(alike)] : alike))
    .toSorted(compareCauseGroups);
}

/** Joins at least one group into a single group, which keeps the cause of the first. */
function joinGroups(groups: readonly CauseGroup[]): CauseAcrossQueues {
  const first = groups[0]!;
  return {
    ...first,
    parts: groups,
    dated: groups.flatMap(({ dated }) => dated),
    queues: [...new Set(groups.map(({ queue }) => queue))],
    messages: groups.reduce((sum, { messages }) => sum + messages, 0),
    confirmed: groups.reduce((sum, { confirmed }) => sum + confirmed, 0),
    nacked: groups.reduce((sum, { nacked }) => sum + nacked, 0),
    unread: groups.reduce((sum, { unread }) => sum + unread, 0),
    timeUs: groups.reduce((least, { timeUs }) => Math.min(least, timeUs), first.timeUs),
  };
}
