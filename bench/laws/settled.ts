/** Settled: a longer `settle` changes no outage that has ended, and a stated time to clear a backlog is true. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { fixEnd } from '../../sim/engine/run/schedule.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { SECOND_US } from '../../sim/time.ts';
import type { Violation } from '../checker/violation.ts';
import type { AnswerLaw } from './law.ts';
import type { AnswerTrial } from './trial.ts';

const QUIET_SECONDS = 900;
/** The time to clear a backlog is projected from a recent rate, so it may be short by this factor. */
const DRAIN_FACTOR = 2;
const ROUNDING_SECONDS = 0.01;

export const checkSettled: AnswerLaw = (trial) => {
  const { result } = trial.recording.run;
  const drainSeconds = result.work.time_to_drain;
  if (drainSeconds === 0 && !trial.includes('settled', 0.1)) return null;
  const longer = runLonger(trial, Math.max(QUIET_SECONDS, DRAIN_FACTOR * drainSeconds));
  if (longer.scorecard.isIncomplete) return null;
  if (drainSeconds > 0) return checkBacklog(result, longer);
  // The user chose this end, and more time may let anything happen that was still under way.
  if (trial.readData()['settle'] !== undefined && isUnderWay(result)) return null;
  return [...checkOutage(result, longer), ...checkCounts(result, longer)];
};

function runLonger({ scenario, recording: { endUs } }: AnswerTrial, seconds: number): RunResult {
  // A publisher takes its turn at the end of a run, but not at its `stop`.
  const workloads = scenario.workloads.map((each) =>
    each.kind === 'publish' && each.stopUs === null ? { ...each, stopUs: endUs + 1 } : each,
  );
  const quiet = { ...scenario, workloads, expect: null };
  return simulate(fixEnd(quiet, endUs + Math.round(seconds * SECOND_US))).result;
}

function isUnderWay({ work, scorecard }: RunResult): boolean {
  return work.waiting > 0 || scorecard.outage.end !== 'recovered';
}

function reportChange(what: string, before: unknown, after: unknown): readonly Violation[] {
  const [claim, later] = [JSON.stringify(before), JSON.stringify(after)];
  return claim === later ? [] : [{ kind: `a longer run changes ${what}`, claim, problem: `then ${later}` }];
}

function checkOutage({ scorecard: { outage } }: RunResult, longer: RunResult): readonly Violation[] {
  const later = longer.scorecard.outage;
  const isSame = later.end === outage.end && Math.abs(later.seconds - outage.seconds) < ROUNDING_SECONDS;
  return outage.end !== 'recovered' || isSame ? [] : reportChange('the outage', outage, later);
}

function checkCounts(...runs: readonly RunResult[]): readonly Violation[] {
  const [before, after] = runs.map(({ answer, work, messages }) => {
    const { gone, unfinished, refused, processed_repeatedly: repeated } = work;
    const label = answer.label;
    return { label, gone, unfinished, refused, repeated, confirmedLost: messages.confirmed_lost };
  });
  return reportChange('the counts', before, after);
}

function checkBacklog({ work }: RunResult, longer: RunResult): readonly Violation[] {
  const draining = work.groups.reduce((sum, { reason, jobs }) => sum + (reason === 'draining' ? jobs : 0), 0);
  if (longer.work.waiting <= work.waiting - draining) return [];
  return [
    {
      kind: 'backlog does not clear',
      claim: `${draining} jobs need ${Math.round(work.time_to_drain)} s`,
      problem: `${longer.work.waiting} still wait at ${Math.round(longer.duration)} s`,
    },
  ];
}
