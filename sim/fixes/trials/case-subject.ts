/** Says how a run differs from the user's, as a kind with its subjects. sim/output words it as `a partition of 80 s on mq2`. */
import { type Statement, defineStatements } from '../../analysis/result/statement.ts';
import type { PlacementTarget } from './placements.ts';
import type { FaultVariation } from '../../runs/fault-lengths.ts';
import type { StagedFailure } from '../../faults/selections/fixes.ts';

export interface CaseSubjects {
  /** `own` is the user's fault, as `describeOwnRun` has it. */
  own: [own: FaultVariation];
  varied: [variation: FaultVariation, own: FaultVariation];
  elsewhere: [own: FaultVariation, place: PlacementTarget];
  longerFault: [noun: string, seconds: number];
  /** A negative number of seconds is earlier. */
  shiftedFault: [seconds: number];
  longerRun: [];
  otherFailure: [failure: StagedFailure];
  fullSize: [];
  /** A failure that the caller stages, judges and names. */
  judged: [name: string];
}

export type CaseSubject = Statement<CaseSubjects>;

export const makeCaseSubject = defineStatements<CaseSubjects>();
