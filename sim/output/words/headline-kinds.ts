/**
 * The names under which a run's worst problem is published. `{ kind: 'lost', confirmed: true }` is `confirmed_lost` in
 * JSON and stored files, "Lost" in the terminal, and "3 of 5 seeds lost confirmed messages" in a summary. Nothing is
 * decided by these names.
 */
import { compareSummaries, type ProblemSummary } from '../../analysis/result/problem-summary.ts';
import type { HeadlineName } from '../../analysis/result/json-result.ts';

export interface HeadlineWords {
  readonly name: HeadlineName;
  /** It stands for all problems that rank like this one. A stored name is read back as this. */
  readonly problem: ProblemSummary;
  /** One or two words for people. Several kinds can share a label. */
  readonly label: string;
  /** Ends a sentence about runs. */
  readonly predicate: string;
  /** Absent if the colour, or the sign for narrow places, is that of the problem's rating. */
  readonly tone?: 'lost' | 'unconfirmed' | 'stalled' | 'duplicated';
  readonly mark?: string;
}

/** Worst first. */
export const headlineKinds: readonly HeadlineWords[] = [
  {
    name: 'confirmed_lost',
    problem: { kind: 'lost', confirmed: true },
    label: 'Lost',
    predicate: 'lost confirmed messages',
    tone: 'lost',
  },
  {
    name: 'lost_from_queue',
    problem: { kind: 'lost', isInOneQueue: true },
    label: 'Lost',
    predicate: 'lost messages from one of several queues',
    tone: 'lost',
  },
  {
    name: 'unconfirmed_lost',
    problem: { kind: 'lost', confirmed: false },
    label: 'Lost',
    predicate: 'lost unconfirmed messages',
    tone: 'unconfirmed',
  },
  {
    name: 'dropped',
    problem: { kind: 'dropped' },
    label: 'Dropped',
    predicate: 'dropped messages unprocessed',
    tone: 'lost',
  },
  {
    name: 'missed',
    problem: { kind: 'dropped', reason: 'skipped' },
    label: 'Dropped',
    predicate: 'had a stream consumer skip messages',
  },
  {
    name: 'confirmed_unreachable',
    problem: { kind: 'stuck', reason: 'unreachable', confirmed: true },
    label: 'Outage',
    predicate: 'left confirmed messages unreachable',
    tone: 'stalled',
  },
  {
    name: 'cluster_down',
    problem: { kind: 'cluster_down', waitCause: 'cluster_down' },
    label: 'Outage',
    predicate: 'left the cluster down',
    tone: 'stalled',
  },
  {
    name: 'queue_down',
    problem: { kind: 'queue_down', waitCause: 'queue_down' },
    label: 'Outage',
    predicate: 'left a queue down',
    tone: 'stalled',
  },
  {
    name: 'cluster_split',
    problem: { kind: 'partitioned', waitCause: 'cluster_split' },
    label: 'Split-brain',
    predicate: 'stranded data on one side of a split-brain',
  },
  {
    name: 'held_back',
    problem: { kind: 'stuck', isHeldBack: true },
    label: 'Stuck',
    predicate: 'left messages stuck in a running queue',
    tone: 'stalled',
  },
  {
    name: 'not_consumed',
    problem: { kind: 'stuck', waitCause: 'not_consumed' },
    label: 'Stuck',
    predicate: 'left messages unprocessed',
    tone: 'stalled',
  },
  {
    name: 'left_behind',
    problem: { kind: 'stuck', waitCause: 'left_behind' },
    label: 'Stuck',
    predicate: 'left messages in the old cluster',
    tone: 'stalled',
  },
  {
    name: 'not_published',
    problem: { kind: 'wait', waitCause: 'not_published' },
    label: 'Stalled',
    predicate: 'left publishers unable to send',
    tone: 'stalled',
  },
  {
    name: 'node_down',
    problem: { kind: 'node_down', waitCause: 'node_down' },
    label: 'Outage',
    predicate: 'left a node down',
  },
  {
    name: 'partitioned',
    problem: { kind: 'partitioned', waitCause: 'partitioned' },
    label: 'Partitioned',
    predicate: 'left the cluster partitioned',
  },
  {
    name: 'undecided',
    problem: { kind: 'incomplete' },
    label: 'Inconclusive',
    predicate: 'hit a limit before finishing',
    mark: '?',
  },
  { name: 'parked', problem: { kind: 'parked' }, label: 'Parked', predicate: 'parked messages unprocessed' },
  {
    name: 'long_wait',
    problem: { kind: 'wait', waitCause: 'long_wait' },
    label: 'Stalled',
    predicate: 'stalled clients',
    tone: 'stalled',
  },
  {
    name: 'refused',
    problem: { kind: 'nacked' },
    label: 'Undelivered',
    predicate: 'had messages or calls that did not get through',
    tone: 'unconfirmed',
  },
  {
    name: 'unroutable',
    problem: { kind: 'unroutable' },
    label: 'Dropped',
    predicate: 'discarded unroutable messages',
    tone: 'lost',
  },
  {
    name: 'duplicated',
    problem: { kind: 'duplicates' },
    label: 'Duplicates',
    predicate: 'lost nothing but processed duplicates',
    tone: 'duplicated',
    mark: '2×',
  },
  {
    name: 'out_of_order',
    problem: { kind: 'none', isOutOfOrder: true },
    label: 'Nothing lost',
    predicate: 'lost nothing',
  },
  { name: 'nothing_lost', problem: { kind: 'none' }, label: 'Nothing lost', predicate: 'lost nothing' },
  {
    name: 'nothing_published',
    problem: { kind: 'none', isEmpty: true },
    label: 'No messages',
    predicate: 'published nothing',
    mark: '–',
  },
];

export const headlineNames = headlineKinds.map(({ name }) => name);

export function getHeadlineWords(problem: ProblemSummary): HeadlineWords {
  return headlineKinds.find((each) => compareSummaries(each.problem, problem) === 0)!;
}

/** The `headline.kind` of a result in JSON. */
export function nameHeadline({ problem }: { readonly problem: ProblemSummary }): HeadlineName {
  return getHeadlineWords(problem).name;
}

/** Reads the `headline.kind` of a stored result or report. */
export function readHeadlineName(name: HeadlineName): ProblemSummary {
  return headlineKinds.find((each) => each.name === name)!.problem;
}
