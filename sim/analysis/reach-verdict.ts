/**
 * The third stage of the analysis: checks the expectations of a run, and lists its other failures, such as a fault that
 * never happened. It also reports the gaps, which are the parts of the scenario that the run did not test.
 *
 * `checks/passing-rule.ts` says what fails by default. `decideVerdict` in `result/check-verdict.ts` turns the
 * failures into `passed`, `failed` or `unknown`.
 */
import type { SettledFacts } from './causes/settle-facts.ts';
import { collectEvidence } from './checks/evidence.ts';
import { measureCoverage, type MeasuredCoverage } from './setup-notes/setup-coverage.ts';
import { isUnusedQueue, measureProof, listGapsOfCheck } from './setup-notes/proof.ts';
import { listGuaranteeGaps } from './setup-notes/guarantee-gaps.ts';
import { findFaultWithoutTraffic } from './setup-notes/idle-faults.ts';
import { judge, type JudgedRun } from './checks/expectations.ts';
import { keepProvenFailures } from './checks/untried-routes.ts';
import type { NoteMoments } from './setup-notes/moments.ts';
import { isRepair, listRunNotes, noteWaitingSteps } from './setup-notes/of-run.ts';
import type { Note } from './notes/note.ts';
import type { Timeline } from './checks/timeline.ts';
import { listExercisedRules, NOTHING_SEEN, type RunFacts } from './facts/gather-facts.ts';
import { listFailovers } from './setup-notes/failovers.ts';
import type { BrokenOff } from './result/broken-off.ts';
import type { ChaosRow } from '../scenario/chaos/row-model.ts';
import { type JudgedStep, judgeStep } from './setup-notes/step-outcomes.ts';
import { findKnownGaps, selectDecidingGaps, withholdPass } from './known-gaps/known-gaps.ts';
import type { KnownGap } from './notes/known-gap.ts';
import { type Expectations, NOTHING_NAMED } from '../scenario/expect-model.ts';
import { keepUpperLimits } from './checks/varied-limits.ts';

/**
 * A failure that does not come from `expect`: a limit aborted the run, a fault waited for an event that never came, or
 * a fault found no target.
 */
export type OtherFailure =
  | { readonly kind: 'limit'; readonly brokenOff: BrokenOff; readonly line: number }
  | { readonly kind: 'never_started'; readonly row: ChaosRow }
  | { readonly kind: 'skipped'; readonly step: RunFacts['skippedSteps'][number] };

/** How `watership test` judges a run, whether or not its scenario has `expect`. */
export interface CheckJudgements {
  /** As one of its seeds. */
  readonly asWritten: JudgedRun;
  /** As a run at another instant, for which only the upper limits and the rule for passing hold. */
  readonly byLimits: JudgedRun;
}

export interface RunVerdict {
  /** Each expectation, and whether it held. */
  readonly judgement: JudgedRun;
  /** Absent from a run that stops at its scorecard. */
  readonly check?: CheckJudgements;
  readonly moreFailures: readonly OtherFailure[];
  /**
   * The limit that the diagnosis leads with: that of the run, or that of the trial of its routes if nothing is proven.
   */
  readonly leadingLimit: BrokenOff | null;
  /** How many messages the run processed, and its gaps. A pass means little if nothing was tested. */
  readonly proof: ReturnType<typeof measureProof>;
  /** The limits of the model that the run has met. Those that can decide its check are among the gaps of `proof`. */
  readonly knownGaps: readonly KnownGap[];
  /** What each step of `chaos` achieved. */
  readonly stepOutcomes: readonly JudgedStep[];
  /** Remarks for the reader, for example on a setting that had no effect. */
  readonly notes: readonly Note[];
  /** What the run left untested in the setup. Absent without expectations, and if a limit ended the run. */
  readonly coverage?: MeasuredCoverage;
}

export function reachVerdict(
  facts: SettledFacts,
  { timeline, noteMoments }: { readonly timeline: Timeline; readonly noteMoments: NoteMoments },
): RunVerdict {
  const { metrics, scenario, performedScenario, history, atEnd, flows } = facts;
  timeline.addMessages(metrics.groups);
  const notes = listRunNotes(performedScenario, metrics, history, noteMoments, atEnd, facts);
  const finishedRun = atEnd === null ? null : facts;
  const proof = measureProof(performedScenario, metrics, history, notes, finishedRun);
  const evidence = collectEvidence(metrics, atEnd ?? NOTHING_SEEN, {
    gaps: listGapsOfCheck(scenario, metrics, proof.gaps),
    listGuaranteeGaps: () => listGuaranteeGaps(scenario, metrics, facts),
    faultWithoutTraffic: findFaultWithoutTraffic(facts, metrics, history),
    isUnusedQueue: (queue) => isUnusedQueue(queue, scenario, metrics),
    flows,
    brokenRoutes: facts.routes.broken,
    resources: facts.resources,
    timeline: timeline.events,
    observations: facts.observations,
    durationUs: facts.durationUs,
    exercisedRules: listExercisedRules(facts.model, facts.coverage.exercised(), []),
  });
  const limit = facts.brokenOff ?? facts.routes.brokenOff ?? null;
  const hasCoverage = scenario.expect !== null && limit === null;
  const { resources, exercisedRules: rules } = evidence;
  const knownGaps = findKnownGaps({ scenario: performedScenario, history, metrics, resources, notes, rules });
  const listDeciding = (expect: Expectations | null) =>
    limit === null ? selectDecidingGaps({ expect, workloads: scenario.workloads }, knownGaps) : [];
  const judgeBy = (expect: Expectations | null): JudgedRun => {
    const judged = withholdPass(judge(expect, evidence), expect, listDeciding(expect));
    return facts.routes.brokenOff ? keepProvenFailures(judged) : judged;
  };
  const judgement = judgeBy(scenario.expect);
  const missedFaults = facts.brokenOff === null ? listMissedFaults(facts) : [];
  const hasProof =
    evidence.scorecard.lost + missedFaults.length > 0 || judgement.checked.some(({ held }) => !held);

  return {
    judgement,
    ...(scenario.stopsAt !== 'scorecard' && {
      check: {
        asWritten: scenario.expect === null ? judgeBy(NOTHING_NAMED) : judgement,
        byLimits: judgeBy(keepUpperLimits(scenario.expect ?? NOTHING_NAMED)),
      },
    }),
    moreFailures: limit === null ? missedFaults : [...missedFaults, locateLimit(facts, limit)],
    leadingLimit: facts.brokenOff ?? (hasProof ? null : limit),
    proof: { ...proof, gaps: [...proof.gaps, ...listDeciding(scenario.expect)] },
    knownGaps,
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

/** A missed repair, such as a heal, is not a failure. A missed fault is, because the run has not tested it. */
function listMissedFaults({ unmetRows, skippedSteps }: RunFacts): readonly OtherFailure[] {
  return [
    ...unmetRows.filter((row) => !isRepair(row)).map((row) => ({ kind: 'never_started', row }) as const),
    ...skippedSteps.filter(({ row }) => !isRepair(row)).map((step) => ({ kind: 'skipped', step }) as const),
  ];
}

/** The failure points at the line of `limits:`, or at line 1 if the file has none. */
function locateLimit({ scenario: { source } }: RunFacts, brokenOff: BrokenOff): OtherFailure {
  const index = source.text.split('\n').findIndex((text) => text.startsWith('limits:'));
  return { kind: 'limit', brokenOff, line: index === -1 ? 1 : index + 1 };
}

/** Writes notes on the steps whose triggering event never came, and on the first fault that found no target. */
function noteMissedSteps({ unmetRows, skippedSteps, brokenOff, history }: RunFacts): readonly Note[] {
  const waiting = brokenOff === null ? noteWaitingSteps(unmetRows, history) : [];
  const skipped = skippedSteps.find(({ row }) => !isRepair(row));
  if (skipped === undefined) return waiting;
  const { row, needed, found, timeUs } = skipped;

  return [...waiting, { kind: 'step_skipped', line: row.line, step: row, needed, found, timeUs }];
}
