/** What a check leaves untested: the gaps that fail `survives`, and the one note that other checks get. */
import type { CoverageGap } from '../../analysis/result/flows.ts';
import type { ProofGap } from '../../analysis/result/proof.ts';
import { formatCounted } from '../../text/phrases.ts';
import type { FieldValue, Scenario } from '../../scenario/model.ts';
import { coverageGapKinds } from '../../scenario/results.ts';
import { listChannelErrors } from './channel-errors.ts';
import { listWorkloadGaps } from './workload-gaps.ts';
import {
  compareRisks,
  type RiskFinder,
  type SetupRisk,
  type SetupRisks,
  type StoredRisk,
} from '../../runs/setup-risks.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface CheckCoverage {
  /** The nodes that no fault hit. */
  readonly sparedNodes: readonly string[];

  readonly gaps: readonly (CoverageGap & { readonly allowed: boolean })[];
  /** What the run fails to prove. */
  readonly proofGaps: readonly ProofGap[];
  /** What the rules found, whether it fails the check or not. Null without the rules. */
  readonly setup: SetupRisks | null;
  readonly channelErrors: readonly StoredRisk[];
}

/** What has to be kept of the first run of a scenario as it is written. */
export type SetupEvidence = Pick<ScenarioRun, 'coverage' | 'flows'> &
  Pick<ScenarioRun['result'], 'proof'> &
  Pick<CheckCoverage, 'channelErrors'>;

export function toSetupEvidence({ coverage, flows, result }: ScenarioRun): SetupEvidence {
  return {
    ...(coverage && { coverage }),
    ...(flows && { flows }),

    proof: result.proof,
    channelErrors: listChannelErrors(result.timeline),
  };
}

/** Null if a limit ended the run. */
export function assessCoverage(
  scenario: Scenario,
  { coverage, flows, proof, channelErrors }: SetupEvidence,
  findRisks: RiskFinder | undefined,
): CheckCoverage | null {
  if (coverage === undefined) return null;
  const { survival } = scenario.expect!;
  const setup = findRisks?.(scenario) ?? null;
  const audited = (setup?.risks ?? []).flatMap(({ failsSurvives, gaps }) => (failsSurvives ? gaps : []));
  // Only `survives` promises anything about risks that no run shows.
  const further =
    survival === undefined
      ? audited.filter(({ kind }) => kind !== 'risk')
      : [...audited, ...(flows === undefined ? [] : listWorkloadGaps(scenario, flows))];
  // A run and a rule can show the same gap.
  const alike = groupBy([...coverage.gaps, ...further], ({ kind, subject }) => `${kind} ${subject}`);
  const sparedNodes = survival === undefined ? coverage.sparedNodes : [];

  return {
    sparedNodes,

    gaps: [...alike.values()].map(([gap]) => ({ ...gap!, allowed: isAllowed(scenario, gap!) })),
    proofGaps: proof.gaps,
    setup,
    channelErrors,
  };
}

function isAllowed({ expect }: Scenario, gap: CoverageGap): boolean {
  return (expect?.allowedCoverageGaps ?? []).some(
    ({ kind, subject }) => kind === gap.kind && (subject ?? gap.subject) === gap.subject,
  );
}

/** The notes that baselines compare, unless they are allowed. */
export function listNotedRisks(scenario: Scenario, coverage: CheckCoverage | null): readonly SetupRisk[] {
  return (coverage?.setup?.risks ?? [])
    .filter(({ storedAs }) => storedAs !== undefined)
    .filter(({ failsSurvives, gaps }) => !failsSurvives && !gaps.every((gap) => isAllowed(scenario, gap)))
    .toSorted(compareRisks);
}

export function listForbiddenGaps(coverage: CheckCoverage | null): readonly CoverageGap[] {
  return coverage?.gaps.filter(({ allowed }) => !allowed) ?? [];
}

/** The findings of the rules that fail `survives`. */
export function listFailingRisks(
  scenario: Scenario,
  setup: SetupRisks | null | undefined,
): readonly SetupRisk[] {
  return (setup?.risks ?? []).filter(
    ({ failsSurvives, gaps }) => failsSurvives && !gaps.every((gap) => isAllowed(scenario, gap)),
  );
}

const GAPS_IN_NOTE_MAX = 2;

/** The bindings and settings that did nothing, for a check without `survives`. Null if there are none. */
export function describeIdleParts(coverage: CheckCoverage): string | null {
  const sentences = [...new Set(listForbiddenGaps(coverage).map(({ sentence }) => sentence))];
  if (sentences.length === 0) return null;
  const rest = sentences.length - GAPS_IN_NOTE_MAX;
  return [
    ...sentences.slice(0, GAPS_IN_NOTE_MAX),
    ...(rest > 0
      ? [`${formatCounted(rest, 'more binding or setting does', 'more bindings or settings do')} nothing.`]
      : []),
  ].join(' ');
}

/** With more gaps of a kind, their names would bury the rest of the line. */
const SUBJECTS_MAX = 8;

/** The entries of `accept` that accept these gaps, and as few others as possible. */
export function writeAllowances(gaps: readonly CoverageGap[]): readonly FieldValue[] {
  return coverageGapKinds.flatMap((kind): readonly FieldValue[] => {
    const subjects = [...new Set(gaps.filter((gap) => gap.kind === kind).map(({ subject }) => subject))];
    if (subjects.length === 0) return [];
    return [
      subjects.length > SUBJECTS_MAX ? kind : { [kind]: subjects.length === 1 ? subjects[0]! : subjects },
    ];
  });
}
