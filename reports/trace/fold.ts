/**
 * Folds the steps of a message into few rows. Steps that belong together, such as a delivery and its receipt, make one
 * row, and so do repeats. A long trace is folded further until it fits on a screen. Every fold can be opened.
 */
import { groupBy } from '../../sim/kernel/get-or-insert.ts';
import { type FollowedStep, RECEIPTS, STORES } from './copies.ts';
import { isOfClient } from './steps.ts';

export const TRACE_ROWS_MAX = 25;

export interface TraceRow {
  /**
   * `act`: steps that belong together. `repeat`: acts that are alike. `context`: events that follow one another.
   * `aside`: what happened in other queues. `stretch`: any rows, folded for lack of room.
   */
  readonly kind: 'act' | 'repeat' | 'context' | 'aside' | 'stretch';
  /** The steps that the row speaks of, in order. The last one gives the row its time, and the state that it shows. */
  readonly steps: readonly FollowedStep[];
  /** The rows that appear when this one is opened. */
  readonly parts: readonly TraceRow[];
}

/** Steps that are further apart than this get a row each, so that a wait stays visible. */
const TOGETHER_US = 1_000_000;
/** Steps that a row includes without speaking of them. */
const DETAILS: readonly string[] = ['delegated', 'copy_confirmed'];
/** The events that change what later steps mean, so that repeats before and after them stay apart. */
const TURNS: readonly string[] = ['queue_promoted', 'queue_deleted', 'left_out'];
/** The number of rows that stay at each end of a trace that is too long. */
const END_ROWS = 6;

export const getLast = ({ steps }: TraceRow): FollowedStep => steps.at(-1)!;

const compareRows = (a: TraceRow, b: TraceRow): number => getLast(a).index - getLast(b).index;

/** `marked` has the indexes of the steps that must stay visible, and `queues` the queues that the trace is about. */
export function foldSteps(
  steps: readonly FollowedStep[],
  marked: ReadonlySet<number>,
  queues: ReadonlySet<string>,
): readonly TraceRow[] {
  const isMarked = (row: TraceRow): boolean =>
    row.kind === 'act' && row.steps.some(({ index }) => marked.has(index));
  const isTurn = (row: TraceRow): boolean => isMarked(row) || TURNS.includes(getLast(row).record);
  const acts = joinActs(steps);
  const focused = foldOtherQueues(acts, queues, isMarked);
  const attempts = [
    () => foldRepeats(acts, isTurn, 3),
    () => foldRepeats(focused, isTurn, 3),
    () => foldRepeats(focused, isMarked, 2),
  ];
  let rows = acts;
  for (const attempt of attempts) {
    rows = foldContext(attempt(), isMarked);
    if (rows.length <= TRACE_ROWS_MAX) return rows;
  }
  return foldMiddle(rows, isMarked);
}

/** A fault or a promotion stands for the events that follow it at once. */
function isHeading(row: TraceRow): boolean {
  const { record } = getLast(row);
  return record === 'fault_began' || record === 'fault_ended' || TURNS.includes(record);
}

function fold(kind: TraceRow['kind'], parts: readonly TraceRow[]): TraceRow {
  if (parts.length === 1) return parts[0]!;
  if (kind === 'aside' || kind === 'stretch')
    return { kind, steps: parts.flatMap((part) => part.steps), parts };
  const shown = kind === 'context' && isHeading(parts[0]!) ? parts[0]! : parts.at(-1)!;
  return { kind, steps: shown.steps, parts };
}

/** True if `step` completes the act that so far consists of `act`. */
function continues(act: readonly FollowedStep[], step: FollowedStep): boolean {
  const first = act[0]!;
  const last = act.at(-1)!;
  const isSameCopy = first.queue === step.queue && first.copy === step.copy;
  // In a split-brain, two leaders hand out the same copy, and each gets the answer of its own consumer.
  const isSameLeader = [step.node, ''].includes(last.record === 'copy_taken' ? last.node : last.source);
  if (RECEIPTS.includes(step.record))
    return (
      first.record === 'copy_taken' &&
      isSameCopy &&
      [first.node, ''].includes(step.source) &&
      !first.isCut &&
      !act.some(({ record }) => RECEIPTS.includes(record))
    );
  switch (step.record) {
    case 'routed':
      return last.record === 'published' || (first.record === 'published' && last.index === step.index - 1);
    case 'unroutable':
      return last.record === 'published';
    case 'bulk_stored':
      return first.record === 'bulk_published';
    case 'copy_finished':
      return isSameCopy && isSameLeader && ['acked', 'copy_taken', 'drained'].includes(last.record);
    case 'copy_requeued':
      return last.record === 'reject_sent' && isSameCopy && isSameLeader;
    case 'copy_ended':
      return (
        step.how === 'dead_lettered' && last.record === 'dead_letter_routed' && last.timeUs === step.timeUs
      );
    case 'dead_letter_routed':
    case 'dead_letter_unrouted':
    case 'dead_letter_cycle':
      return last.record === 'copy_ended' && last.how === 'dead_lettered' && last.node === step.node;
    case 'copy_stored':
    case 'copy_destroyed':
      return (
        first.record === step.record && first.how === step.how && isSameCopy && !first.isNew && !step.isNew
      );
    default:
      return false;
  }
}

/** An act takes its place and its time from its last step, so that the state of the copies only moves forward. */
function joinActs(steps: readonly FollowedStep[]): readonly TraceRow[] {
  const acts: { readonly steps: FollowedStep[]; readonly details: FollowedStep[] }[] = [];
  let firstOpen = 0;
  for (const step of steps) {
    if (DETAILS.includes(step.record) && acts.length > 0) {
      const isStoring = ({ record, node }: FollowedStep) => STORES.includes(record) && node === step.node;
      const owner =
        step.record === 'delegated' ? undefined : acts.findLast((act) => act.steps.some(isStoring));
      (owner ?? acts.findLast((act) => !act.steps[0]!.isContext) ?? acts[0]!).details.push(step);
      continue;
    }
    const open = acts
      .slice(firstOpen)
      .findLast((act) => step.timeUs - act.steps[0]!.timeUs < TOGETHER_US && continues(act.steps, step));
    if (open === undefined) acts.push({ steps: [step], details: [] });
    else open.steps.push(step);
    if (step.isContext) firstOpen = acts.length;
  }
  return acts
    .map((act): TraceRow => {
      const all = [...act.steps, ...act.details].toSorted((a, b) => a.index - b.index);
      const parts = all.map((step): TraceRow => ({ kind: 'act', steps: [step], parts: [] }));
      return { kind: 'act', steps: act.steps, parts: all.length > 1 ? parts : [] };
    })
    .toSorted(compareRows);
}

/**
 * Equal for acts that differ only in their time, their further copy, their consumer, or the node to which a publish
 * went.
 */
function identifyAct({ kind, steps }: TraceRow): string {
  const isPublish = steps[0]!.record === 'published';
  const fields = steps.map((step) => [
    step.record,
    step.how,
    step.queue,
    step.redelivered,
    step.isCut,
    // The first copy takes the normal course, and the others are the exception.
    step.copy > 1,
    isPublish || isOfClient(step) ? '' : step.node,
    isPublish ? '' : [step.source, step.peer?.node],
    // No two events are alike.
    step.isContext && step.index,
  ]);
  return JSON.stringify([kind, fields]);
}

/**
 * Between two turns, acts that are alike become one row in the place of the last. That blurs their order, so it is done
 * only where some act happens `least` times, and otherwise for neighbours.
 */
function foldRepeats(
  rows: readonly TraceRow[],
  isTurn: (row: TraceRow) => boolean,
  least: number,
): readonly TraceRow[] {
  return splitRuns(rows, (row, run) => !isTurn(row) && !isTurn(run[0]!)).flatMap((phase) => {
    const groups = [...groupBy(phase, identifyAct).values()];
    const folded = groups.some(({ length }) => length >= least)
      ? groups
      : splitRuns(phase, (row, run) => identifyAct(row) === identifyAct(run[0]!));
    return folded.map((alike) => fold('repeat', alike)).toSorted(compareRows);
  });
}

function foldOtherQueues(
  rows: readonly TraceRow[],
  queues: ReadonlySet<string>,
  isMarked: (row: TraceRow) => boolean,
): readonly TraceRow[] {
  const others = rows.filter(
    (row) => !isMarked(row) && row.steps.every(({ queue }) => queue !== '' && !queues.has(queue)),
  );
  return rows.flatMap((row) => {
    if (!others.includes(row)) return [row];
    return row === others.at(-1) ? [fold('aside', others)] : [];
  });
}

/** Splits the rows into runs of neighbours. A row joins the run before it if `joins` holds. */
function splitRuns(
  rows: readonly TraceRow[],
  joins: (row: TraceRow, run: readonly TraceRow[]) => boolean,
): readonly (readonly TraceRow[])[] {
  const runs: TraceRow[][] = [];
  for (const row of rows) {
    const run = runs.at(-1);
    if (run !== undefined && joins(row, run)) run.push(row);
    else runs.push([row]);
  }
  return runs;
}

function foldContext(rows: readonly TraceRow[], isMarked: (row: TraceRow) => boolean): readonly TraceRow[] {
  const isEvent = (row: TraceRow): boolean =>
    row.kind === 'act' && getLast(row).isContext === true && !isMarked(row);
  const joins = (row: TraceRow, [first]: readonly TraceRow[]): boolean =>
    isEvent(row) &&
    isEvent(first!) &&
    !isHeading(row) &&
    (!isHeading(first!) || getLast(row).timeUs - getLast(first!).timeUs < TOGETHER_US);
  return splitRuns(rows, joins).map((run) => fold('context', run));
}

/** Keeps both ends of the trace, and as many rows before each marked one as there is room for. */
function foldMiddle(rows: readonly TraceRow[], isMarked: (row: TraceRow) => boolean): readonly TraceRow[] {
  for (let kept = END_ROWS; ; kept -= 1) {
    const middle = new Set(
      rows.filter(
        (_, index) =>
          index > kept && index < rows.length - kept && !rows.slice(index, index + kept + 1).some(isMarked),
      ),
    );
    const runs = splitRuns(rows, (row, run) => middle.has(row) && middle.has(run[0]!));
    const folded = runs.map((run) => fold('stretch', run));
    if (folded.length <= TRACE_ROWS_MAX || kept === 0) return folded;
  }
}
