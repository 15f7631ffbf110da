/** The words for each kind of headline. */
import type { HeadlineKind } from '../../analysis/result/result.ts';

interface HeadlineWords {
  /** One or two words for people. Several kinds can share a label. */
  readonly label: string;
  /** Ends a sentence about runs. */
  readonly predicate: string;
}

const headlines: Readonly<Record<HeadlineKind, HeadlineWords>> = {
  confirmed_lost: { label: 'Lost', predicate: 'lost confirmed messages' },
  lost_from_queue: { label: 'Lost', predicate: 'lost messages from one of several queues' },
  unconfirmed_lost: { label: 'Lost', predicate: 'lost unconfirmed messages' },
  dropped: { label: 'Dropped', predicate: 'dropped messages unprocessed' },
  missed: { label: 'Dropped', predicate: 'had a stream consumer skip messages' },
  unroutable: { label: 'Dropped', predicate: 'discarded unroutable messages' },
  confirmed_unreachable: { label: 'Outage', predicate: 'left confirmed messages unreachable' },
  cluster_down: { label: 'Outage', predicate: 'left the cluster down' },
  queue_down: { label: 'Outage', predicate: 'left a queue down' },
  cluster_split: { label: 'Split-brain', predicate: 'stranded data on one side of a split-brain' },
  held_back: { label: 'Stuck', predicate: 'left messages stuck in a running queue' },
  not_consumed: { label: 'Stuck', predicate: 'left messages unprocessed' },
  left_behind: { label: 'Stuck', predicate: 'left messages in the old cluster' },
  not_published: { label: 'Stalled', predicate: 'left publishers unable to send' },
  parked: { label: 'Parked', predicate: 'parked messages unprocessed' },
  refused: { label: 'Undelivered', predicate: 'had messages or calls that did not get through' },
  undecided: { label: 'Inconclusive', predicate: 'hit a limit before finishing' },
  node_down: { label: 'Outage', predicate: 'left a node down' },
  partitioned: { label: 'Partitioned', predicate: 'left the cluster partitioned' },
  long_wait: { label: 'Stalled', predicate: 'stalled clients' },
  duplicated: { label: 'Duplicates', predicate: 'lost nothing but processed duplicates' },
  out_of_order: { label: 'Nothing lost', predicate: 'lost nothing' },
  nothing_lost: { label: 'Nothing lost', predicate: 'lost nothing' },
  nothing_published: { label: 'No messages', predicate: 'published nothing' },
};

/** Labels that replace that of the kind where a single run shows more. The manual lists both tables. */
export const SPECIFIC_LABELS = {
  outage: 'Outage',
  notRecovered: 'Not recovered',
  unfinished: 'Unfinished',
  blocked: 'Blocked',
  backlog: 'Backlog',
  unconfirmed: 'Unconfirmed',
  neverSent: 'Never sent',
  returned: 'Returned',
  timedOut: 'Timed out',
  callsFailed: 'Calls failed',
  unroutable: 'Unroutable',
  contained: 'Contained',
  recovered: 'Recovered',
  atRisk: 'At risk',
  inconclusive: 'Inconclusive',
};

/** The headline kind in one or two words, for people. */
export function getHeadlineLabel(kind: HeadlineKind): string {
  return headlines[kind].label;
}

/** What runs of this kind did, such as `lost confirmed messages`. */
export function getHeadlinePredicate(kind: HeadlineKind): string {
  return headlines[kind].predicate;
}
