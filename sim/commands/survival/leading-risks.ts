/** The risks with which a failure opens, because they are what the user can change. */
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import type { Block } from '../../output/document/document.ts';
import type { SetupRisk } from '../../runs/setup-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import { type CheckCoverage, listForbiddenGaps, listNotedRisks } from './coverage.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import { focusDiagnosis } from '../../analysis/diagnosis/focus-diagnosis.ts';

export interface LeadingRisk {
  /** Its name in `accept`. */
  readonly subject: string;
  readonly text: string;
  /** What can happen, unless `text` says so. */
  readonly effect?: string | undefined;
  readonly location: { readonly file: string; readonly line: number } | null;
}

interface FailedColumns {
  readonly run: ScenarioRun;
  readonly columns: readonly ScorecardColumn[];
}

/** Settings without effect, then the risks that can do the damage of `failed`, then others that fail the check. */
export function listLeadingRisks(
  scenario: Scenario,
  coverage: CheckCoverage | null,
  failed: FailedColumns | null,
): readonly LeadingRisk[] {
  const gaps = listForbiddenGaps(coverage);
  const forbidden = new Set(gaps.map(({ subject }) => subject));
  const risks = coverage?.setup?.risks ?? [];
  const failing = risks.filter((risk) => risk.gaps.some(({ subject }) => forbidden.has(subject)));
  const candidates = failed === null ? failing : [...failing, ...listNotedRisks(scenario, coverage)];
  const ranked = new Set([
    ...candidates.filter((risk) => risk.gaps[0]!.kind === 'ineffective_setting'),
    // A hazard that the run has recorded is stronger evidence than the kind of damage.
    ...candidates.filter((risk) => failed !== null && canCause({ ...risk, damages: [] }, failed)),
    ...candidates.filter((risk) => failed !== null && canCause(risk, failed)),
    ...failing,
  ]);
  return [...ranked].map(toLeadingRisk);
}

export function toLeadingRisk({ gaps, title, message, kind, location }: SetupRisk): LeadingRisk {
  const { subject, sentence, kind: gapKind } = gaps[0]!;
  return {
    subject,
    ...(gapKind === 'risk'
      ? { text: `${title} (risk ${kind}).`, effect: message || undefined }
      : { text: sentence }),
    location: location && { file: location.file, line: location.line },
  };
}

function canCause({ hazard, damages, queues }: SetupRisk, { run, columns }: FailedColumns): boolean {
  const diagnosis = focusDiagnosis(run.result.diagnosis, run.basis.findings.cell?.failure);
  const hazards = columns.map((column) => findMainCause(diagnosis, column)?.hazard);
  const affected = run.problems.flatMap(({ evidence }) => evidence.queues);
  const isOfKind =
    (hazard !== null && hazards.includes(hazard)) || damages.some((each) => columns.includes(each));
  return isOfKind && (queues.length === 0 || queues.some((queue) => affected.includes(queue)));
}

/** More would push the damage off the first screen. Those that fail the check are listed below in any case. */
const LEADING_RISKS_MAX = 3;

/** The first few, of which only the very first states its effect. */
export function abridgeRisks(risks: readonly LeadingRisk[]): readonly LeadingRisk[] {
  return risks
    .slice(0, LEADING_RISKS_MAX)
    .map(({ effect, ...risk }, nth) =>
      nth === 0 && effect !== undefined ? { ...risk, text: `${risk.text} ${effect}` } : risk,
    );
}

export function announceRisks(risks: readonly LeadingRisk[]): readonly Block[] {
  return abridgeRisks(risks).map(({ text, location }) => ({
    kind: 'alert',
    label: 'Risk',
    text,
    location: location === null ? undefined : `${location.file}:${location.line}`,
  }));
}
