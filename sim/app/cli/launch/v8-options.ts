/**
 * Options for the compiler and the garbage collector of V8. The result of a run does not depend on them. Most options
 * were measured on Node 20, and are set only there.
 */
import process from 'node:process';
import { setFlagsFromString } from 'node:v8';

/**
 * True for Node 20, which optimises a function after a number of bytes of bytecode. Later versions count calls, and
 * have a cheaper compiler in between.
 */
const isNode20 = process.versions.node.startsWith('20.');

/** Most bytecode that a function may take in. V8's own limit is 920. */
const littleInlining = '--max-inlined-bytecode-size-cumulative=230';
/** Optimisations that pay in loops over numbers. A simulation has few such loops. */
const noLoopOptimisations = ['--no-turbo-loop-peeling', '--no-turbo-store-elimination'];
const noPretenuring = '--no-allocation-site-pretenuring';

/** Makes V8 optimise late and little. */
export function compileForShortWork(): void {
  set([littleInlining]);
  if (isNode20) set([...noLoopOptimisations, '--interrupt-budget=250000']);
}

/**
 * Makes V8 optimise for a long run, or for many runs. Compared with the defaults of V8, a worker needs 5 % less
 * processor time for short experiments.
 */
export function compileForLongWork(): void {
  if (!isNode20) return;
  set([
    littleInlining,
    ...noLoopOptimisations,
    // The default of Node 20.
    '--interrupt-budget=67584',
    // Functions up to this size do not count for the limit of inlining. V8's own size of 27 covers few methods.
    '--max-inlined-bytecode-size-small=100',
  ]);
}

/**
 * Gives V8 its own limit of inlining back. The path of a message is hundreds of small functions, and takes a seventh
 * less processor time so.
 */
export function compileForManyMessages(): void {
  set(['--max-inlined-bytecode-size-cumulative=920']);
}

/**
 * Makes V8 collect garbage seldom: young space grows at once and is filled to its end, and old space always gets the
 * most room that V8 would give it. Collections stop the process for longer, so this is not for commands that serve real
 * clients.
 *
 * Marking has to stay incremental, because only then does V8 keep the hidden classes of objects that no longer exist.
 * Otherwise a full collection between two runs discards most optimised code, which costs a search up to a sixth more.
 */
export function collectSeldom(): void {
  if (isNode20)
    set(['--semi-space-growth-factor=16', '--no-minor-gc-task', '--heap-growing-percent=300', noPretenuring]);
}

/**
 * For a command that holds a large cluster in memory. By default, the heap grows to four times its live objects
 * before the next full collection.
 */
export const COMPACT_HEAP = '--heap-growing-percent=50';

export function keepHeapCompact(): void {
  set([COMPACT_HEAP]);
}

/**
 * Prepares V8 for a process that makes many runs. V8 creates objects that usually live long in old space (pretenuring).
 * There, an object of a finished run would keep the whole run until the next full collection, which takes a tenth of
 * the time of short runs.
 */
export function prepareForManyRuns(): void {
  set([noPretenuring]);
  compileForLongWork();
}

function set(options: readonly string[]): void {
  for (const option of options) setFlagsFromString(option);
}
