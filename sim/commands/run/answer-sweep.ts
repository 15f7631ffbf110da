/** What follows the planned runs of a sweep: other lengths of the fault, the fix for the winner, and then the answer. */
import type { MeasuredSweep, SweepReport } from '../../analysis/sweep/sweep.ts';
import type { AsyncFeature } from '../../runner/rounds.ts';
import type { BrokenRun, Session } from '../../runner/runner.ts';
import { measureSweep } from './measure-sweep.ts';
import { lacksOtherLengths } from './missing-runs.ts';
import type { RunKind, RunPlan, RunRequest } from './plan.ts';
import type { RunListener, SetRunner } from './run-sets.ts';
import { buildSweepReport, type SweepFindings } from './sweep-report.ts';

interface SweepContext {
  readonly runner: SetRunner;
  readonly listener: RunListener;
  readonly session: Session;
}

/** `brokenInMap` are the internal errors among the runs of the map. */
export async function* answerSweep(
  kind: RunKind,
  plan: RunPlan,
  { remedies, seeds }: RunRequest,
  { runner, listener, session }: SweepContext,
): AsyncFeature<{ readonly sweep: SweepReport; readonly brokenInMap: readonly BrokenRun[] }> {
  const { sets, rerun, isComparison } = plan;
  const findRisks = sets.length > 1 ? await session.loadRules?.() : undefined;
  const measure = (): MeasuredSweep => measureSweep(sets, runner.worst, rerun, findRisks);
  const isRead = remedies === true && listener.showsComparison === true;
  const known = session.brokenRuns.length;
  const sampled =
    isRead && isComparison
      ? yield* (await import('./map/sample-matrix.ts')).sampleMatrix(measure().cells, sets, runner, seeds)
      : null;
  if (sampled === null) yield* runner.addComparisonSeeds(sets);
  const measured = measure();
  let findings: SweepFindings = {};
  let brokenInMap: readonly BrokenRun[] = [];
  if (isRead && kind === 'run' && sets.length === 1 && seeds !== undefined) {
    await listener.onVaryFaults?.(buildSweepReport(measured, sets));
    const { varyLengths } = await import('./vary-lengths.ts');
    findings = { variations: yield* varyLengths(measured, plan, seeds) };
  } else if (isRead && isComparison) {
    const { adviseMatrix } = await import('./map/advise-matrix.ts');
    findings = yield* adviseMatrix(measured.cells, sets, sampled, runner);
    brokenInMap = session.brokenRuns.slice(known).filter((each) => !runner.brokenAsWritten.includes(each));
    // Further runs of the map would mostly repeat the same error.
    if (brokenInMap.length > 0) listener.onBroken?.(brokenInMap[0]!);
  }
  if (sets.length > 1 && findings.mapped === undefined && lacksOtherLengths(measured.cells, sets))
    findings = { ...findings, objection: { kind: 'one_length', wasMapTried: isRead && isComparison } };
  return { sweep: buildSweepReport(measured, sets, findings), brokenInMap };
}
