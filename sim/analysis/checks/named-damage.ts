/** Finds the damaged messages that no expectation mentions. These fail a run by default (see `passing-rule.ts`). */
import type { ExpectBlock, OutcomeLimit } from '../../scenario/expect-model.ts';
import type { MessageOutcome } from '../../scenario/results.ts';
import { DEAD_LETTER_PROBE } from '../../scenario/workload-roles.ts';
import type { CountColumn } from '../result/scorecard-columns.ts';
import type { JobGroup, JobReason } from '../result/work.ts';
import { findGroupColumn } from '../scorecard/scorecard.ts';
import type { RunEvidence } from './evidence.ts';
import { listMatchingCauses } from './expect-causes.ts';
import { isOfSubject } from './expect-outcomes.ts';

type GroupTest = (group: JobGroup, column: CountColumn) => boolean;

/** Up to `most` messages of `subject` that pass the test are named. */
interface NamedMessages {
  readonly subject: OutcomeLimit['subject'];
  readonly covers: GroupTest;
  readonly most: number;
}

export interface UnnamedMessages {
  readonly count: number;
  readonly groups: readonly JobGroup[];
  /** True if other groups of the column are named. */
  readonly isPart: boolean;
}

const hasReason =
  (...reasons: readonly JobReason[]): GroupTest =>
  ({ reason }) =>
    reasons.includes(reason);
const isIn =
  (...columns: readonly string[]): GroupTest =>
  (_, column) =>
    columns.includes(column);
const isMissing: GroupTest = ({ reason }, column) =>
  column === 'lost' || column === 'unconfirmed' || reason === 'unreachable';

/** The damaged messages that each counter of the broker counts. */
const COUNTED: Readonly<Record<string, GroupTest | undefined>> = {
  confirmed_lost: (group, column) => group.confirmed && isMissing(group, column),
  unconfirmed_lost: (group, column) => !group.confirmed && isMissing(group, column),
  lost_from_queue: isIn('lost'),
  unreachable: hasReason('unreachable'),
  held_back: hasReason('stalled'),
  drained: isIn('stuck', 'parked'),
  unroutable: hasReason('unroutable'),
  expired: hasReason('expired'),
  dead_lettered: hasReason('set_aside'),
  dropped_by_limit: hasReason('dropped_by_limit'),
  dropped_by_delivery_limit: hasReason('dropped_by_delivery_limit'),
  dropped_in_circles: hasReason('dead_letter_cycle'),
  dropped_after_return: hasReason('expired', 'dropped_by_limit'),
  rejected: hasReason('rejected'),
  purged: hasReason('purged'),
  missed: hasReason('skipped'),
  returned: hasReason('returned'),
  nacked: hasReason('nacked'),
};

const OF_CAUSES: Readonly<Partial<Record<MessageOutcome, GroupTest>>> = {
  lost: isIn('lost', 'unconfirmed'),
  stuck: isIn('stuck'),
  missed: hasReason('skipped'),
};

const isUnprocessed: GroupTest = (_, column) => column !== 'duplicates';

/** True for a counter of the broker whose bound names the damaged messages that it counts. */
export function countsDamage(metric: string): boolean {
  return Object.hasOwn(COUNTED, metric);
}

/** The way of a poison message, or of a probe of `survives`, ends in its dead-letter queue. */
export function isMeantToBeParked({ state, poison, publishers }: JobGroup): boolean {
  const isProbe = publishers.length > 0 && publishers.every((name) => name.startsWith(DEAD_LETTER_PROBE));
  return state === 'parked' && (poison || isProbe);
}

/** The limits on the outcomes of a queue or a workload. */
export function listNamedOutcomes({ outcomes = [] }: ExpectBlock): readonly NamedMessages[] {
  return outcomes
    .filter(({ sums }) => sums === undefined)
    .map(({ subject, figure }) => ({
      subject,
      covers: figure === 'unprocessed' ? isUnprocessed : isIn(figure),
      most: Infinity,
    }));
}

/** The other bounds of a block. Each names the messages that it counts, and no others. */
export function listCountedMessages(block: ExpectBlock, evidence: RunEvidence): readonly NamedMessages[] {
  const { outcomes = [], services = [], causes = [], scorecard = [], openColumns = [] } = block;
  const ofCounters = [
    { subject: null, figures: block.messages, seen: evidence.messages },
    ...(['queue', 'workload'] as const).flatMap((of) =>
      block[`${of}s`].map(({ name, figures }) => ({
        subject: { of, name },
        figures,
        seen: (of === 'queue' ? evidence.byQueue : evidence.byWorkload).get(name),
      })),
    ),
  ].flatMap(({ subject, figures, seen }) =>
    figures.flatMap(({ figure }) => {
      const covers = COUNTED[figure];
      return covers ? { subject, covers, most: seen?.[figure] ?? 0 } : [];
    }),
  );
  const ofSums = outcomes.flatMap(({ subject, figure, sums }) =>
    sums && figure !== 'processed_once'
      ? { subject, covers: isIn(...Object.keys(sums[figure]!)), most: Infinity }
      : [],
  );
  const ofServices = services
    .filter(({ measure }) => measure === 'unprocessed')
    .map(({ workload: name }) => ({
      subject: { of: 'workload', name } as const,
      covers: isUnprocessed,
      most: Infinity,
    }));
  const ofCauses = causes
    .flatMap((row) => listMatchingCauses(row, evidence.causes))
    .flatMap(({ outcome, messages }) => {
      const covers = OF_CAUSES[outcome];
      return covers ? { subject: null, covers, most: messages } : [];
    });
  // A limit on `unroutable` also counts the messages that are dropped because their route is plainly a mistake.
  const ofMisrouted = [...scorecard.map(({ column }) => column), ...openColumns]
    .filter((column) => column === 'unroutable')
    .map((): NamedMessages => ({
      subject: null,
      covers: ({ reason }, column) => reason === 'unroutable' && column === 'dropped',
      most: Infinity,
    }));
  return [...ofCounters, ...ofSums, ...ofServices, ...ofCauses, ...ofMisrouted];
}

/**
 * The messages of a column that are not named, and that `isDamage` selects. With fan-out, a message is only named if it
 * is for each subscriber that missed it.
 */
export function findUnnamed(
  column: CountColumn,
  allowances: readonly NamedMessages[],
  evidence: RunEvidence,
  isDamage: (group: JobGroup, evidence: RunEvidence) => boolean = () => true,
): UnnamedMessages {
  const routing = { unroutable: evidence.messages['unroutable'] ?? 0 };
  const groups = evidence.work.groups.filter((group) => findGroupColumn(group, routing) === column);
  const left = new Map(allowances.map((allowance) => [allowance, allowance.most]));
  const unnamed: JobGroup[] = [];
  let [named, ofOtherSubscribers] = [0, 0];
  for (const group of groups) {
    let rest = isDamage(group, evidence) ? group.messages : 0;
    let isNamed = !isDamage(group, evidence);
    const covering = allowances.filter(({ covers, most }) => most > 0 && covers(group, column));
    for (const allowance of covering.filter(({ subject }) => isOwn(group, subject, covering, evidence))) {
      const taken = Math.min(rest, left.get(allowance)!);
      left.set(allowance, left.get(allowance)! - taken);
      rest -= taken;
      isNamed = true;
    }
    named += group.messages - rest;
    if (!isNamed || rest > 0) unnamed.push(group);
    if (!isNamed) ofOtherSubscribers = Math.max(ofOtherSubscribers, group.jobs);
  }
  const total = evidence.scorecard[column];
  const count = Math.max(total - named, Math.min(total, ofOtherSubscribers));
  return { count, groups: unnamed, isPart: unnamed.length < groups.length };
}

/**
 * True if the group belongs to the subject of a limit. A group does not distinguish its publishers, so a limit on one
 * of them only covers it if all of them have a limit.
 */
function isOwn(
  group: JobGroup,
  subject: NamedMessages['subject'],
  allowances: readonly NamedMessages[],
  evidence: RunEvidence,
): boolean {
  if (!isOfSubject(group, subject, evidence)) return false;
  if (subject?.of !== 'workload' || group.consumers.includes(subject.name)) return true;
  return group.publishers.every((name) => allowances.some((each) => each.subject?.name === name));
}
