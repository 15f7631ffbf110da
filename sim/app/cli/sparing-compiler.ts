/**
 * Makes V8 optimise less in short runs. The defaults of V8 suit programs that run for minutes. In a run of one second,
 * a third of the processor's work went into optimised code that was hardly used before the end. This is for processes
 * that make one run. A worker of a sweep makes hundreds, and compiles for long work from its start.
 *
 * Without it, the tour with its report takes 44 % more processor time, and ten minutes of a mirrored queue take 13 %
 * more (medians of 9 runs each, in turn).
 */
import process from 'node:process';
import type { Scenario } from '../../scenario/model.ts';
import { countPlannedMessages } from '../../scenario/queries/planned-size.ts';
import type { SeededRunOptions, Simulate } from '../../runner/engine-types.ts';
import {
  compileForLongWork,
  compileForManyMessages,
  compileForShortWork,
  keepHeapCompact,
} from './launch/v8-options.ts';

/** Number of messages from which a run repays its optimisation at once. */
const longRunMessages = 6_000;
/** Number of simulated messages from which a run repays more inlining. */
const manyMessages = 20_000;
/** Number of queues and clients from which the heap would reach hundreds of megabytes, in a search for fixes. */
const manyObjects = 100;
/** Age of the process at which its run counts as long. */
const youngMs = 700;

/** Makes V8 compile sparingly. Call this first. The returned wrapper ends this if a run takes long. */
export function compileSparingly(): (run: Simulate) => Simulate {
  compileForShortWork();
  let isSparing = true;
  const spareNoMore = (): void => {
    isSparing = false;
    compileForLongWork();
  };
  const watched = (scenario: Scenario, options: SeededRunOptions): SeededRunOptions => {
    const messages = countPlannedMessages(scenario);
    if (isSparing && messages >= longRunMessages) spareNoMore();
    if (messages >= manyMessages && (options.fastForward ?? scenario.fastForward) !== true)
      compileForManyMessages();
    const { topology, workloads } = scenario;
    if (workloads.reduce((sum, { count }) => sum + count, topology.queues.length) >= manyObjects)
      keepHeapCompact();
    return {
      ...options,
      onProgress: (timeUs) => {
        if (isSparing && process.uptime() * 1_000 > youngMs) spareNoMore();
        options.onProgress?.(timeUs);
      },
    };
  };
  return (run) => {
    const { inSlices } = run;
    return Object.assign(
      (scenario: Scenario, options: SeededRunOptions) => run(scenario, watched(scenario, options)),
      inSlices && {
        inSlices: (scenario: Scenario, options: SeededRunOptions, isInterrupted: () => Promise<boolean>) =>
          inSlices(scenario, watched(scenario, options), isInterrupted),
      },
    );
  };
}
