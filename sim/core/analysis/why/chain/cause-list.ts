/** Words the causes of a run: a sentence for each cause that affects messages, and for each reason of a stall. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import type { CauseShare } from '../message-fates/cause-index.ts';
import { compareByImpact, type CauseGroup } from '../message-fates/cause-tally.ts';
import { countUnconfirmed } from '../message-fates/unconfirmed.ts';
import type { Shortage } from '../../facts/cluster/fact.ts';
import type { Explanation, Reason } from '../evidence/explanation.ts';
import { addRemark } from '../evidence/wait-reason.ts';
import { describeRemark } from '../../../output/clauses/describe-reason.ts';
import type { FoundStall } from '../stalls/stalls.ts';
import { type Cause, type CauseDecision, UNEXPLAINED } from '../message-fates/cause.ts';
import { compareKinds } from '../../result/headlines.ts';
import type { HeadlineKind, MessageOutcome, Stall, StallKind } from '../../result/result.ts';
import { FATE_NAMES } from '../../../output/words/fate-names.ts';
import {
  formatCounted,
  formatNumber,
  QUEUES_NAMED_MAX,
  formatTenths,
} from '../../../output/words/phrases.ts';
import { describeUnconfirmed } from '../../../output/words/unconfirmed.ts';
import type { JobGroup } from '../../result/work.ts';
import type { CitedHazard } from '../../../../model/catalog/rules/hazard-id.ts';
import { listGroupBursts } from '../message-fates/group-bursts.ts';
import { formatBurstTimes } from '../../../output/words/burst-times.ts';

/** The `outcome` of a cause that explains a stall instead of the fate of messages. */
const STALL_OUTCOME = 'stood_still';

/** A cause as the user reads it, with the queues and clients concerned. */
export interface DescribedCause {
  /** The kind of the cause, such as `autoheal`, or of the reason of a stall, such as `alarm`. */
  readonly kind: string;
  /** `key` identifies the cause within a run. `ofAnyQueue` is also equal for the same cause in another queue. */
  readonly key: string;
  readonly ofAnyQueue?: string | undefined;
  /** The cause, its impact and its references: `Autoheal restarted rabbit1: 3 confirmed messages lost (HAZ-8, …).` */
  readonly sentence: string;
  /** The sentence without its reference, for places where nobody can look up a code. */
  readonly plainSentence: string;
  /** The cause alone, without numbers, references and full stop: `Autoheal restarted rabbit1`. */
  readonly text: string;
  /** The hazard, such as `HAZ-8`; empty if the registry has none for the cause. */
  readonly hazard: CitedHazard;
  /** The rule, such as `PAR-26`; empty if none is known. */
  readonly rule: string;
  /** The line and the time of the step in `chaos` behind the cause; null if no step is known. */
  readonly fault: { readonly line: number; readonly timeUs: number } | null;
  /** The moment and the node of the decision, and the numbers of its record and of the record behind it. */
  readonly decision?: CauseDecision;
  /** Absent unless the cause goes back to a node that ran short of memory or disk. */
  readonly shortage?: Shortage;
  readonly outcome: MessageOutcome | typeof STALL_OUTCOME;
  /** The kind of the stall; absent for impact on messages. */
  readonly standstill?: StallKind;
  /** The kind of headline that this cause explains. */
  readonly effect: HeadlineKind;
  readonly messages: number;
  readonly queues: readonly string[];
  /** The clients that published the first messages of the cause, or the clients that had to wait. */
  readonly publishers: readonly string[];
  /** If this entry joins the same cause in many queues, the entries that it stands for. */
  readonly parts?: readonly DescribedCause[];
}

/** A cause that is still linked to its records, and so cannot leave the process. */
export interface TracedCause extends DescribedCause {
  /** Absent for the reason of a stall, which is explained with the stall. */
  readonly explanation?: Explanation;
}

export function stripExplanation({ explanation: _explanation, ...cause }: TracedCause): DescribedCause {
  return cause;
}

/**
 * The causes of a run, worst first. `groups` are the affected messages from `Outcomes`. Many queues with the same
 * cause make one entry. `jobs` are the groups of the run's work, which distinguish a refusal from a loss.
 */
export function describeCauses(
  groups: readonly CauseGroup[],
  stalls: readonly FoundStall[] = [],
  jobs?: readonly JobGroup[],
): TracedCause[] {
  const ofMessages = joinAcrossQueues(groups);
  const known = new Set(ofMessages.map(({ cause }) => cause.key));
  const causes = ofMessages.map(traceGroup);
  for (const stall of stalls) {
    const { reason } = stall;
    if (reason === null || known.has(reason.key)) continue;
    known.add(reason.key);
    causes.push(describeStallCause(stall, reason));
  }
  // Unconfirmed messages rank as a loss only if their publishers were not notified. Otherwise they were refused.
  const areRefused = jobs?.some(({ state, confirmed }) => state === 'gone' && !confirmed) === false;
  const rankAs = ({ effect }: DescribedCause): HeadlineKind =>
    effect === 'unconfirmed_lost' && areRefused ? 'refused' : effect;
  return causes.toSorted((a, b) => compareKinds(rankAs(a), rankAs(b)));
}

/** The cause of these shares, the largest first. They differ only in their queues. */
export function describeShares(shares: readonly CauseShare[], { confirmed, first }: JobGroup): TracedCause {
  const groups = [...groupBy(shares, ({ queue }) => queue).values()].map((own): CauseGroup => {
    const { cause, queue } = own[0]!;
    const messages = own.reduce((sum, each) => sum + each.messages, 0);
    const counts = { messages, confirmed: confirmed ? messages : 0, nacked: 0, unread: 0 };
    return { cause, queue, ...counts, timeUs: cause.timeUs, first, dated: [], ranges: [], laterRanges: [] };
  });
  return traceGroup(joinGroups(groups));
}

export function listCauseSentences(...facts: Parameters<typeof describeCauses>): string[] {
  return describeCauses(...facts).map(({ sentence }) => sentence);
}

function traceGroup(group: CauseAcrossQueues): TracedCause {
  return { ...describeGroup(group), explanation: widenToQueues(group.cause, group.queues) };
}

/** The cause, which names only the first of these queues, for all of them. */
export function widenToQueues(cause: Cause, queues: readonly string[]): Explanation {
  return addRemark(cause, { kind: 'likewise', queues });
}

function describeGroup(group: CauseAcrossQueues): DescribedCause {
  const { kind, key, ofAnyQueue, hazard, rule, outcome, decision } = group.cause;
  const sentence = group.cause.sentence + describeRemark({ kind: 'likewise', queues: group.queues });
  const times = formatBurstTimes(listGroupBursts(group), formatCitedTime);
  const withImpact = `${sentence}: ${describeImpact(group)}`;
  return {
    kind,
    key,
    ofAnyQueue,
    sentence: `${withImpact} ${formatCitation(hazard === UNEXPLAINED ? 'no known hazard' : hazard, rule, times)}.`,
    plainSentence: `${withImpact}.`,
    text: sentence,
    hazard,
    rule,
    fault: group.cause.fault,
    decision,
    ...(group.cause.shortage && { shortage: group.cause.shortage }),
    outcome,
    effect: toHeadlineKind(group),
    messages: group.messages,
    queues: group.queues,
    publishers: [...new Set(group.ranges.map(({ publisher }) => publisher.name))],
    ...(group.parts.length > 1 && { parts: group.parts.map((part) => describeGroup(joinGroups([part]))) }),
  };
}

export function describeStallCause(stall: Stall, reason: Reason): DescribedCause {
  const { kind, cause, hazard, rule, from, fault, messages, queues, clients } = stall;
  return {
    kind: reason.kind,
    key: reason.key,
    sentence: `${cause} ${formatCitation(hazard, rule, `at ${formatCitedTime(reason.timeUs || from * 1_000_000)}`)}.`,
    plainSentence: `${cause}.`,
    text: cause,
    hazard,
    rule,
    fault: fault === undefined ? null : { line: fault.line, timeUs: Math.round(fault.time * 1_000_000) },
    ...(reason.shortage && { shortage: reason.shortage }),
    outcome: STALL_OUTCOME,
    standstill: kind,
    effect: kind,
    messages,
    queues,
    publishers: clients,
  };
}

/** The impact of a group, such as `257 confirmed messages lost`. */
function describeImpact(group: CauseGroup): string {
  const { messages, confirmed, nacked, unread, cause } = group;
  if (confirmed === 0 && nacked + unread > 0)
    return describeUnconfirmed(countUnconfirmed([group], messages), cause.words);
  const fate = cause.outcome === 'missed' ? 'skipped' : cause.outcome;
  if (fate === 'duplicated') return `${formatCounted(messages, 'message')} ${FATE_NAMES.duplicated}`;
  if (confirmed === messages) return `${formatCounted(messages, 'confirmed message')} ${fate}`;
  if (confirmed === 0 && fate === 'lost')
    return `${formatCounted(messages, 'unconfirmed message')} ${FATE_NAMES.lost}`;
  const impact = `${formatCounted(messages, 'message')} ${fate}`;
  return confirmed === 0 ? impact : `${impact}, ${formatNumber(confirmed)} of them confirmed`;
}

function formatCitedTime(us: number): string {
  return `${formatTenths(us)} s`;
}

/** The reference behind a sentence, such as `(HAZ-8, PAR-26, at 55.0 s)`. */
function formatCitation(hazard: string, rule: string, times: string): string {
  return `(${[hazard, rule, times].filter((name) => name !== '').join(', ')})`;
}

/** The kind of headline that matches the impact of a group. Causes are ordered by it. */
function toHeadlineKind({ cause, confirmed }: CauseGroup): HeadlineKind {
  switch (cause.outcome) {
    case 'lost':
      return confirmed > 0 ? 'confirmed_lost' : 'unconfirmed_lost';
    case 'stuck':
      return confirmed > 0 ? 'confirmed_unreachable' : 'unconfirmed_lost';
    case 'missed':
      return 'missed';
    case 'duplicated':
      return 'duplicated';
    case 'reordered':
      return 'out_of_order';
  }
}

// --- many queues with the same cause ------------------------------------------------------------------------

/** A group of messages with the same cause, in one queue or in several. */
interface CauseAcrossQueues extends CauseGroup {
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
    .toSorted(compareByImpact);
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
