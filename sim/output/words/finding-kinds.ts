/**
 * The names under which `find` and `audit` publish a problem. A run that loses messages of a publisher without confirms
 * has a problem `{ kind: 'lost', confirmed: false }`. JSON and stored files call that `lost_unnoticed`, and the
 * terminal "Silently lost". Nothing is decided by these names.
 */
import { type ProblemTraits, toTraitsKey } from '../../analysis/problems/problem-traits.ts';

export type FindingName = (typeof FINDING_KINDS)[number]['name'];

export interface FindingKind {
  readonly name: FindingName;
  /** It stands for all problems that are like this one. */
  readonly traits: ProblemTraits;
  readonly label: string;
  /** What happens, as a clause that "when ..." can follow. */
  readonly clause: string;
}

const FINDING_KINDS = [
  {
    name: 'confirmed_lost',
    traits: { kind: 'lost', confirmed: true },
    label: 'Lost',
    clause: 'Confirmed messages are lost',
  },
  {
    name: 'lost_unnoticed',
    traits: { kind: 'lost', confirmed: false },
    label: 'Silently lost',
    clause: 'Fire-and-forget messages are lost',
  },
  {
    name: 'dead_letter_lost',
    traits: { kind: 'lost', isOfDeadLetters: true },
    label: 'Dead letters lost',
    clause: 'Dead letters are lost',
  },
  {
    name: 'lost_unprocessed',
    traits: { kind: 'lost' },
    label: 'Lost',
    clause: 'Messages are lost before they are processed',
  },
  {
    name: 'dropped',
    traits: { kind: 'dropped' },
    label: 'Dropped',
    clause: 'Messages are dropped unprocessed',
  },
  {
    name: 'queue_down',
    traits: { kind: 'queue_down' },
    label: 'Queue down',
    clause: 'A queue stays unavailable',
  },
  {
    name: 'cluster_split',
    traits: { kind: 'partitioned' },
    label: 'Not recovered',
    clause: 'The cluster does not recover',
  },
  { name: 'unfinished', traits: { kind: 'stuck' }, label: 'Stuck', clause: 'Messages are never processed' },
  {
    name: 'consumer_starved',
    traits: { kind: 'not_recovered', waiter: 'consumer' },
    label: 'Consumers stalled',
    clause: 'Consumers stop receiving messages',
  },
  {
    name: 'publisher_stuck',
    traits: { kind: 'not_recovered', waiter: 'publisher' },
    label: 'Publishers stalled',
    clause: 'Publishers stop receiving confirms',
  },
  {
    name: 'parked',
    traits: { kind: 'parked' },
    label: 'Parked',
    clause: 'Healthy messages are parked unprocessed',
  },
  { name: 'outage', traits: { kind: 'wait' }, label: 'Outage', clause: 'Clients wait longer than allowed' },
  {
    name: 'expectation',
    traits: { kind: 'expectation' },
    label: 'Expectation failed',
    clause: 'An expectation fails',
  },
  {
    name: 'duplicated',
    traits: { kind: 'duplicates' },
    label: 'Duplicates',
    clause: 'Messages are processed more than once',
  },
] as const;

export const findingKinds: readonly FindingKind[] = FINDING_KINDS;

export function getFindingKind(problem: ProblemTraits): FindingKind {
  return findingKinds.find(({ traits }) => toTraitsKey(traits) === toTraitsKey(problem))!;
}

/** Reads a name back, as from a stored file. Undefined for any other name, such as that of a rule. */
export function readFindingKind(name: string): FindingKind | undefined {
  return findingKinds.find((each) => each.name === name);
}
