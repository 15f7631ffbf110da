/** Says why the search has refused a change, as a kind with its subjects. */
import { type Statement, defineStatements } from '../../analysis/result/statement.ts';
import type { Edits } from '../edits/edit.ts';

export interface ObjectionSubjects {
  // Those of the safety gate.
  finding: [title: string];
  thinnedQueue: [queue: string];
  lostPolicyKeys: [keys: readonly string[], policy: string, queue: string];
  /** `staysAlone`: a node with an empty disk does not find its cluster again. */
  partitioned: [staysAlone: boolean];

  /** The change lessens the problem, but causes a more serious one. */
  tooCostly: [];
}

export type FixObjection = Statement<ObjectionSubjects>;

export interface RefusedFix {
  readonly edits: Edits;
  readonly objection: FixObjection;
}

export const makeObjection = defineStatements<ObjectionSubjects>();
