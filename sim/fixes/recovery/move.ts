/**
 * Declares the move, one action of an operator such as restarting a node, and builds its simulated steps and its
 * commands.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { RecoveryCommand } from '../../analysis/result/recovery.ts';
import type { FieldTable, FieldValue } from '../../scenario/model.ts';
import type { DoneWhen } from '../../scenario/rehearsal.ts';
import { formatTime } from '../../scenario/units.ts';
import type { Change } from '../edits/change.ts';
import type { MoveStatement } from './move-kinds.ts';
import { formatPrintedLine, formatSimulatedLine, QUEUE } from './shell.ts';

/** One thing that the operator does. The next one follows when it has returned. */
export interface OperatorAct {
  /** `nextUs` is the time of the next act. */
  readonly toChanges: (atUs: number, nextUs: number) => readonly Change[];
  readonly commands: readonly RecoveryCommand[];
  /** True if the act shares a command line with the previous one, so that no pause lies between them. */
  readonly isChained?: boolean;
  /** The next act does not wait for it. */
  readonly isInBackground?: boolean;
}

export type RecoveryMove = MoveStatement & MoveProcedure;

/** How a move is carried out. */
export interface MoveProcedure {
  readonly acts: readonly OperatorAct[];
  readonly doneWhen: DoneWhen;
  /** The steps that always come before it, for what a real cluster holds beyond its scenario. */
  readonly precautions?: readonly RecoveryMove[];
  readonly isIrreversible?: true;
  /** True if it only does what a client could, so that no node, link or replica changes its state. */
  readonly sparesNodes?: true;
}

/** Moves that only make sense together. */
export interface RecoveryOffer {
  readonly moves: readonly RecoveryMove[];
  /** The nodes whose messages it may discard. */
  readonly endangers?: readonly string[];
  /** True if the offer only ends a fault, and does not itself stop any of the nodes in `endangers`. */
  readonly onlyEndsFault?: true;
}

type CommandWords = readonly [tool: string, ...FieldValue[]];

export const SUCCEEDED: DoneWhen = { kind: 'succeeded' };
const LOOP_QUEUES_MIN = 4;

/** The steps of a plan, as they are rehearsed and printed. */
export function listPlanSteps(moves: readonly RecoveryMove[]): readonly RecoveryMove[] {
  return moves.flatMap((move) => [...(move.precautions ?? []), move]);
}

/** Returns a key for what the moves do. The key of a plan begins with the key of its first moves. */
export function identifyMoves(moves: readonly RecoveryMove[]): string {
  return listPlanSteps(moves)
    .map(({ kind, acts }) => JSON.stringify([kind, acts.map((act) => [act.toChanges(0, 0), act.commands])]))
    .join('');
}

export function addStep(row: FieldTable, ...commands: RecoveryCommand[]): OperatorAct {
  return { toChanges: (atUs) => [{ path: 'chaos.+', value: { at: formatTime(atUs), ...row } }], commands };
}

/** Builds an action that is printed but not simulated, for commands that change nothing in the cluster. */
export function printOnly(...commands: RecoveryCommand[]): OperatorAct {
  return { toChanges: () => [], commands };
}

/** The printed command and the simulated one come from the same words. */
export function buildCommandAct(node: string, [tool, ...words]: CommandWords): OperatorAct {
  return addStep(
    { [tool]: formatSimulatedLine(...words), on: node },
    { node, text: formatPrintedLine(tool, ...words) },
  );
}

function printAsOne(acts: readonly OperatorAct[], line: RecoveryCommand): readonly OperatorAct[] {
  return acts.map((act, nth) => ({ ...act, isChained: nth > 0, commands: nth === 0 ? [line] : [] }));
}

/** One command line, which ends at the first failure. */
export function chainActs(node: string, ...acts: OperatorAct[]): readonly OperatorAct[] {
  const text = acts.flatMap(({ commands }) => commands.map((each) => each.text)).join(' && ');
  return printAsOne(acts, { node, text });
}

/** A command for each queue. Many that only differ in the queue's name are printed as a loop. */
export function buildQueueCommands<Named extends { readonly name: string }>(
  node: string,
  queues: readonly Named[],
  toWords: (queue: Named) => CommandWords,
): readonly OperatorAct[] {
  // A name that needs escapes in JSON stays out of the loop, because the shell would not escape it.
  const toBody = (queue: Named): string =>
    formatPrintedLine(
      ...toWords(JSON.stringify(queue.name).includes('\\') ? queue : { ...queue, name: QUEUE }),
    );
  return [...groupBy(queues, toBody)].flatMap(([body, own]) => {
    const acts = own.map((queue) => buildCommandAct(node, toWords(queue)));
    const text = `for QUEUE in ${formatPrintedLine(...own.map(({ name }) => name))}; do ${body}; done`;
    return own.length < LOOP_QUEUES_MIN ? acts : printAsOne(acts, { node, text });
  });
}

/** Wraps a move as a candidate for the plan. Empty if the move has nothing to do. */
export function offerMove(move: RecoveryMove, traits: Omit<RecoveryOffer, 'moves'> = {}): RecoveryOffer[] {
  return move.acts.length === 0 ? [] : [{ moves: [move], ...traits }];
}
