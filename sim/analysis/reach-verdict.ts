/** The third stage of the analysis: decides whether a run passes, and what it proves. */
import type { SettledFacts } from './causes/settle-facts.ts';
import { collectEvidence } from './checks/evidence.ts';
import { measureCoverage, type MeasuredCoverage } from './setup-notes/setup-coverage.ts';
import { measureProof, listGapsOfCheck } from './setup-notes/proof.ts';
import { judge, type JudgedRun } from './checks/expectations.ts';
import type { NoteMoments } from './setup-notes/moments.ts';
import { isRepair, listRunNotes, noteWaitingSteps } from './setup-notes/of-run.ts';
import type { Note } from './notes/note.ts';
import type { Timeline } from './checks/timeline.ts';
import { listExercisedRules, NOTHING_SEEN, type RunFacts } from './facts/gather-facts.ts';
import { listFailovers } from './setup-notes/failovers.ts';
import type { BrokenOff } from './result/broken-off.ts';
import type { ChaosRow } from '../scenario/chaos/row-model.ts';
import { type JudgedStep, judgeStep } from './setup-notes/step-outcomes.ts';

/** A failure that is no expectation: the limit that stopped the run, or a fault in `chaos` that did not happen. */
export type OtherFailure =
  | { readonly kind: 'limit'; readonly brokenOff: BrokenOff; readonly line: number }
  | { readonly kind: 'never_started'; readonly row: ChaosRow }
  | { readonly kind: 'skipped'; readonly step: RunFacts['skippedSteps'][number] };

export interface RunVerdict {
  readonly judgement: JudgedRun;
  readonly moreFailures: readonly OtherFailure[];
  readonly proof: ReturnType<typeof measureProof>;
  readonly stepOutcomes: readonly JudgedStep[];
  readonly notes: readonly Note[];
  /** What the run left untested in the setup. Absent without expectations, and if a limit ended the run. */
  readonly coverage?: MeasuredCoverage;
}

export function reachVerdict(
  facts: SettledFacts,
  { timeline, noteMoments }: { readonly timeline: Timeline; readonly noteMoments: NoteMoments },
): RunVerdict {
  const { metrics, scenario, performed, history, atEnd, flows } = facts;
  timeline.addMessages(metrics.groups);
  const notes = listRunNotes(performed, metrics, history, noteMoments, atEnd, facts);
  const proof = measureProof(performed, metrics, history, notes, atEnd && facts);
  const evidence = collectEvidence(metrics, atEnd ?? NOTHING_SEEN, {
    gaps: listGapsOfCheck(scenario, metrics, proof.gaps),
    flows,
    resources: facts.resources,
    timeline: timeline.events,
    observations: facts.observations,
    durationUs: facts.durationUs,
    exercised: listExercisedRules(facts.model, facts.coverage.exercised(), []),
  });
  const hasCoverage = scenario.expect !== null && facts.brokenOff === null;
  const judgement = judge(scenario.expect, evidence);

  return {
    judgement,
    moreFailures: listOtherFailures(facts),
    proof,
    stepOutcomes: facts.steps.map((step) => judgeStep(step, scenario)),
    notes: [...notes, ...noteMissedSteps(facts)],
    ...(hasCoverage && {
      coverage: {
        ...measureCoverage(scenario, flows, metrics, notes, facts, history),
        failovers: listFailovers({ ...facts, metrics }),
      },
    }),
  };
}

function listOtherFailures({
  scenario: { source },
  unmetRows,
  skippedSteps,
  brokenOff,
}: RunFacts): readonly OtherFailure[] {
  if (brokenOff === null)
    return [
      ...unmetRows.filter((row) => !isRepair(row)).map((row) => ({ kind: 'never_started', row }) as const),
      ...skippedSteps.filter(({ row }) => !isRepair(row)).map((step) => ({ kind: 'skipped', step }) as const),
    ];
  // A file without `limits:` has no better line to point at than the first.
  const line = source.text.split('\n').findIndex((text) => text.startsWith('limits:'));
  return [{ kind: 'limit', brokenOff, line: Math.max(line, 0) + 1 }];
}

/** Notes on the steps whose event never came, and on the first one that found no target. */
function noteMissedSteps({ unmetRows, skippedSteps, brokenOff, history }: RunFacts): readonly Note[] {
  const waiting = brokenOff === null ? noteWaitingSteps(unmetRows, history) : [];
  const skipped = skippedSteps.find(({ row }) => !isRepair(row));
  if (skipped === undefined) return waiting;
  const { row, needed, found, timeUs } = skipped;

  return [...waiting, { kind: 'step_skipped', line: row.line, step: row, needed, found, timeUs }];
}
