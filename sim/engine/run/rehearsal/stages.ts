/** The times of a rehearsal's stages. */
import { SECOND_US } from '../../../time.ts';
import type { Scenario } from '../../../scenario/model.ts';

/** The end of a fault is computed from its start in a result, which is rounded. */
const TOLERANCE_US = 1_000;
const PATIENCE_US = 120 * SECOND_US;

/** The index of the stage that is written at this time, or -1. */
export function findStage({ rehearsal = [] }: Scenario, timeUs: number): number {
  return rehearsal.findIndex(({ writtenUs }) => Math.abs(writtenUs - timeUs) <= TOLERANCE_US);
}

/** For how long an operator waits without seeing progress. */
export function measurePatienceUs({ netTicktimeUs }: Scenario): number {
  return PATIENCE_US + netTicktimeUs;
}

/** A time for every stage. Those that were not reached follow when the operator's patience has run out. */
export function completeTimes(scenario: Scenario, timesUs: readonly number[]): readonly number[] {
  let lastUs = 0;
  return (scenario.rehearsal ?? []).map(({ writtenUs }, nth) => {
    lastUs = timesUs[nth] ?? Math.max(writtenUs, lastUs + measurePatienceUs(scenario));
    return lastUs;
  });
}
