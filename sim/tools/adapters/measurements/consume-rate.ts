/** Measures how fast consumers work through a backlog. */
import { acked, worked } from '../../../world/records/messages.ts';
import { defineProbe } from '../../../runner/probe.ts';
import { measureAll, type Rounds } from '../../../runner/rounds.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { openEndlessRun } from './endless-run.ts';
import { SECOND_US } from '../../../time.ts';

/** A scenario in which consumers find a backlog, and the part of their work that is timed. */
export interface TimedDrain {
  readonly scenario: Scenario;
  /** When the consumers start. */
  readonly fromUs: number;
  /** The messages that are skipped while consumers get going, and those that are then timed. */
  readonly skipped: number;
  readonly timed: number;
}

const SLICE_US = 60 * SECOND_US;
/** Consumers that finish no message for this long have stopped. */
const SILENCE_MAX_US = 2 * 3_600 * SECOND_US;

/** The messages that the consumers of each scenario finish in a second; 0 if they stop before all were timed. */
export function measureConsumeRates(drains: readonly TimedDrain[]): Rounds<readonly number[], unknown> {
  return measureAll(
    rateProbe,
    drains.map(({ scenario, ...input }) => ({ scenario, input })),
  );
}

const rateProbe = defineProbe<Omit<TimedDrain, 'scenario'>, number>(
  'consume rate',
  async (scenario, { fromUs, skipped, timed }, { checkpoint }) => {
    const run = await openEndlessRun(scenario, checkpoint);
    const timesUs: number[] = [];
    run.advance(fromUs);
    const count = skipped + timed;
    for (const finished of [acked, worked])
      run.simulation.journal.on(finished, ({ timeUs }) => {
        if (timesUs.push(timeUs) === count) run.simulation.stop();
      });
    for (let silentUs = 0; timesUs.length < count && silentUs < SILENCE_MAX_US;) {
      const before = timesUs.length;
      run.advanceToStop(run.nowUs + SLICE_US);
      silentUs = timesUs.length === before ? silentUs + SLICE_US : 0;
      await checkpoint();
    }
    if (timesUs.length < count) return 0;
    return (timed * SECOND_US) / Math.max(1, timesUs[count - 1]! - timesUs[skipped - 1]!);
  },
);
