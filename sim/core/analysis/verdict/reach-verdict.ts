/** The third stage of the analysis: decides whether a run passes, and what it proves. */
import type { SettledFacts } from '../why/settle-facts.ts';
import { collectEvidence } from './expectations/evidence.ts';
import { measureCoverage } from './setup-notes/setup-coverage.ts';
import { measureProof } from './setup-notes/proof.ts';
import { judge, type Judgement } from './expectations/expectations.ts';
import { noteOmissions } from './expectations/omissions.ts';
import type { NoteMoments } from './setup-notes/moments.ts';
import { isRepair, listRunNotes, noteWaitingSteps } from './setup-notes/of-run.ts';
import type { Note } from './setup-notes/note.ts';
import { formatMoment } from '../../output/words/phrases.ts';
import type { Failure } from '../result/result.ts';
import type { Timeline } from './expectations/timeline.ts';
import { toLimitFailure } from '../../output/words/early-end.ts';
import type { ChaosTime } from '../../scenario/chaos/row-model.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import { describeStep } from '../../scenario/chaos/step-text.ts';
import { listExercisedRules, NOTHING_SEEN, type RunFacts } from '../facts/gather-facts.ts';
import type { RunProof } from '../result/proof.ts';
import type { SetupCoverage } from '../result/flows.ts';
import { listFailovers } from './setup-notes/failovers.ts';
import type { StepOutcome } from '../result/step-outcome.ts';
import { toStepOutcome } from './setup-notes/step-outcomes.ts';

export interface RunVerdict {
  readonly judgement: Judgement;
  /** Failures that are not expectations. */
  readonly moreFailures: readonly Failure[];
  readonly proof: RunProof;
  readonly stepOutcomes: readonly StepOutcome[];
  readonly notes: readonly Note[];
  /** What the run left untested in the setup. Absent without expectations, and if a limit ended the run. */
  readonly coverage?: SetupCoverage;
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
    gaps: proof.gaps,
    flows,
    resources: facts.resources,
    timeline: timeline.events,
    observations: facts.observations,
    durationUs: facts.durationUs,
    exercised: listExercisedRules(facts.model, facts.coverage.exercised(), []),
  });
  const hasCoverage = scenario.expect !== null && facts.brokenOff === null;
  const judgement = judge(scenario.expect, evidence);
  const omissions = facts.brokenOff === null ? noteOmissions(scenario, judgement.checked, evidence) : [];
  return {
    judgement,
    moreFailures: listOtherFailures(facts),
    proof,
    stepOutcomes: facts.steps.map((step) => toStepOutcome(step, scenario)),
    notes: [...notes, ...noteMissedSteps(facts), ...omissions],
    ...(hasCoverage && {
      coverage: {
        ...measureCoverage(scenario, flows, metrics, notes, facts, history),
        failovers: listFailovers({ ...facts, metrics }),
      },
    }),
  };
}

/**
 * Failures other than expectations: the limit that stopped the run, or else faults in `chaos` that did not happen.
 */
function listOtherFailures({
  scenario: { source },
  unmetRows,
  skippedSteps,
  brokenOff,
}: RunFacts): readonly Failure[] {
  if (brokenOff === null)
    return [
      ...unmetRows
        .filter((row) => !isRepair(row))
        .map(({ line, when, action, forUs }) => ({
          line,
          expected: `${describeTrigger(when)} to start the step "${describeStep(action, forUs).shown.began}"`,
          observed: 'never',
        })),
      ...skippedSteps
        .filter(({ row }) => !isRepair(row))
        .map(({ row, needed, found, timeUs }) => ({
          line: row.line,
          expected: `${needed} for the ${row.action.verb} step`,
          observed: `${found} at ${formatMoment(timeUs / 1_000_000)}`,
          step_skipped: true as const,
        })),
    ];
  // A file without `limits:` has no better line to point at than the first.
  const line = source.text.split('\n').findIndex((text) => text.startsWith('limits:'));
  return [toLimitFailure(brokenOff, Math.max(line, 0) + 1)];
}

/** Notes on the steps whose event never came, and on the first one that found no target. */
function noteMissedSteps({ unmetRows, skippedSteps, brokenOff, history }: RunFacts): readonly Note[] {
  const waiting = brokenOff === null ? noteWaitingSteps(unmetRows, history) : [];
  const skipped = skippedSteps.find(({ row }) => !isRepair(row));
  if (skipped === undefined) return waiting;
  const { row, needed, found, timeUs } = skipped;
  const step = describeStep(row.action, row.forUs).shown.began;
  return [...waiting, { kind: 'step_skipped', line: row.line, step, needed, found, timeUs }];
}

function describeTrigger(when: ChaosTime): string {
  return when.kind === 'at' ? 'the run' : formatFlowValue({ event: when.event.event, ...when.event.fields });
}
