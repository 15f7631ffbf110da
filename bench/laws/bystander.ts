/** The law Bystander: a fault that delays work by less than a second must not be named as the cause of a long wait. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { listDamage } from './damage.ts';
import { formatIncident, type IncidentKeys } from './incidents/incident.ts';
import type { AnswerLaw } from './law.ts';
import { listLongWaits, measureSeconds } from './long-waits.ts';
import type { AnswerTrial } from './trial.ts';

const SLOWNESS = '20ms';
/** The fault begins this long before the wait, and ends this long after it. */
const MARGIN_MS = 700;
/** A fault that moves the longest wait by this much has decided a race, and may be a cause. */
const SHIFT_MAX_SECONDS = 1;

export interface BystanderRun {
  readonly step: IncidentKeys;
  readonly line: number;
  /** The result, explained from records alone, without reruns. */
  readonly result: RunResult;
}

const bystanderRuns = new WeakMap<AnswerTrial, readonly BystanderRun[]>();

/**
 * Repeats the run with a slightly slow link during its longest wait, and again with a slightly slow disk. A run in
 * which that changes the wait is left out.
 */
export function runBystanders(trial: AnswerTrial): readonly BystanderRun[] {
  return getOrInsert(bystanderRuns, trial, () => {
    const [wait] = listLongWaits(trial.recording.run.result);
    if (wait === undefined) return [];
    const atMs = Math.max(0, Math.round(wait.from * 1000) - MARGIN_MS);
    const period = { at: `${atMs}ms`, for: `${Math.round(wait.until * 1000) + MARGIN_MS - atMs}ms` };
    return drawActions(trial).flatMap((action) => {
      const step = { ...period, ...action };
      const { chaos = [], ...setup } = trial.readData();
      const data = { ...setup, chaos: [...chaos, step] };
      const result = trial.runEdited(data);
      const [changed] = result === null ? [] : listLongWaits(result);
      if (!result || !changed) return [];
      const isHarmless = Math.abs(measureSeconds(changed) - measureSeconds(wait)) < SHIFT_MAX_SECONDS;
      return isHarmless ? { step, line: formatIncident(data).trimEnd().split('\n').length, result } : [];
    });
  });
}

function drawActions(trial: AnswerTrial): readonly IncidentKeys[] {
  const [node, peer] = trial.createDice('bystander').shuffle(trial.scenario.nodes.map(({ name }) => name));
  return [
    ...(peer === undefined ? [] : [{ delay: { between: [node, peer], latency: SLOWNESS } }]),
    { slow_disk: { node, fsync: SLOWNESS } },
  ];
}

/** Applies the law. It reads only `answer.chain` and `answer.columns`, so that it can judge earlier releases too. */
export const checkBystander: AnswerLaw = (trial) => {
  const runs = runBystanders(trial);
  if (runs.length === 0) return null;
  const violations = runs
    .filter(({ line, result }) =>
      listDamage(result).some(({ column, lines }) => column === 'outage' && lines.includes(line)),
    )
    .map(({ step }) => ({
      kind: 'harmless fault blamed',
      claim: `outage: due to ${JSON.stringify(step)}`,
      problem: 'the wait is as long without it',
    }));
  trial.tallies.push({
    name: 'harmless faults not blamed',
    trials: runs.length,
    failures: violations.length,
  });
  return violations;
};
