/** All reasons for waits, by kind. `reason-row.ts` shows what a row says, and how a detector states it. */
import type { CitedHazard } from '../../../../catalog/rules/hazard-id.ts';
import type { Statement } from '../../../result/statement.ts';
import type { ChainEvent } from '../chain-event.ts';
import { reasonsOfConsumers } from './of-consumers.ts';
import { reasonsOfDeadLetters } from './of-dead-letters.ts';
import { reasonsOfNodes } from './of-nodes.ts';
import { reasonsOfPartitions } from './of-partitions.ts';
import { reasonsOfPeers } from './of-peers.ts';
import { reasonsOfPublishers } from './of-publishers.ts';
import { reasonsOfQueues } from './of-queues.ts';
import { NO_CITATION, type WaitReasonRow } from './reason-row.ts';

const rows = {
  ...reasonsOfNodes,
  ...reasonsOfPartitions,
  ...reasonsOfQueues,
  ...reasonsOfPublishers,
  ...reasonsOfConsumers,
  ...reasonsOfDeadLetters,
  ...reasonsOfPeers,
};

export type ReasonKind = keyof typeof rows;

type ReasonSubjects = { [Kind in ReasonKind]: Parameters<(typeof rows)[Kind]['say']>[0] };

export const waitReasons: { readonly [Kind in ReasonKind]: WaitReasonRow<ReasonSubjects[Kind]> } = rows;

/** A reason that a detector has found in a run, as data. */
export type ReasonStatement<Kinds extends ReasonKind = ReasonKind> = Statement<ReasonSubjects, Kinds>;

export function state<Kind extends ReasonKind>(
  kind: Kind,
  subjects: ReasonSubjects[Kind],
): ReasonStatement<Kind> {
  return { kind, subjects };
}

export function citeStatement<Kind extends ReasonKind>({
  kind,
  subjects,
}: ReasonStatement<Kind>): { readonly hazard: CitedHazard; readonly rule: string } {
  const { cites = NO_CITATION } = waitReasons[kind];
  const [hazard, rule] = typeof cites === 'function' ? cites(subjects) : cites;
  return { hazard, rule };
}

/** Returns a key that is equal for statements of the same reason. */
export function identifyStatement<Kind extends ReasonKind>({
  kind,
  subjects,
}: ReasonStatement<Kind>): string {
  // Two detectors may list the subjects in different orders.
  const identity =
    waitReasons[kind].identity?.(subjects) ??
    Object.entries(subjects).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return `${kind} ${JSON.stringify(identity)}`;
}

export function findStatedEvent<Kind extends ReasonKind>({
  kind,
  subjects,
}: ReasonStatement<Kind>): ChainEvent | undefined {
  return waitReasons[kind].covers?.(subjects);
}
