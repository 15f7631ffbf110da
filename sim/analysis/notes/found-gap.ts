/**
 * Declares gaps, as data: what a run did not test, such as a fault that met no traffic. sim/output has the sentences.
 */
import type { Note } from './note.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { GraphBinding } from '../../scenario/queries/binding-graph.ts';
import { defineStatements, type Statement } from '../result/statement.ts';
import type { UnsettledEnd } from '../../world/records/pending-change.ts';
import type { ProofGap } from '../result/proof.ts';
import type { KnownGap } from './known-gap.ts';

export interface GapSubjects {
  noted: [note: Note];
  knownGap: [gap: KnownGap];
  nothingPublished: [];
  silentPublisher: [publisher: string];
  nothingConsumed: [];
  unproductiveConsumer: [consumer: string];
  faultWithoutMessages: [];
  emptyQueue: [queue: string];
  unsettled: [end: UnsettledEnd, durationUs: number];
  nothingExpected: [];
  nothingAccepted: [];
  idleExpectation: [warning: NonNullable<Scenario['warnings']>[number]];
  noVersion: [assumed: Scenario['rabbitmq']];
  /** The name of a queue is empty if the broker chooses it. */
  idleConsumer: [consumer: string, queues: readonly string[]];
  refusedDefinition: [warning: NonNullable<Scenario['warnings']>[number]];
  /** `keys` were published to its exchange, and did not reach its destination. */
  idleBinding: [binding: GraphBinding, keys: readonly string[]];
}

export const makeGapStatement = defineStatements<GapSubjects>();

/** A gap with a statement in place of its sentence. */
export type FoundGap<Gap = ProofGap> = Omit<Gap, 'sentence'> & { readonly statement: Statement<GapSubjects> };
