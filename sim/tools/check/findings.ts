/** Converts what `check` reports into the findings that all features share. */
import type { Warning } from '../../scenario/problem.ts';
import { createSkippedFinding, type Finding, type FindingLocation } from '../../analysis/result/finding.ts';
import type { CheckedManifests } from './check-manifests.ts';
import type { CheckedFile } from './check.ts';
import { toPodFinding } from '../rules/index.ts';
import type { RatedPodFinding } from './static-findings.ts';

export function listFileFindings(checked: CheckedFile): readonly Finding[] {
  if ('error' in checked)
    return checked.error.problems.map((each) => toProblemFinding(each, 'invalid_file', 'critical'));
  return [
    ...listCommonFindings(checked),
    ...checked.caveats.map((caveat) => toCaveatFinding(caveat, { file: checked.file, line: 1 })),
  ];
}

export function listManifestFindings({ caveats, clusters }: CheckedManifests): readonly Finding[] {
  return [
    ...clusters.flatMap(listCommonFindings),
    ...clusters
      .filter(({ isChecked }) => !isChecked)
      .map(({ name, file }) =>
        createSkippedFinding('check', 'pods', `The pods of "${name}" were not checked.`, { file, line: 1 }),
      ),
    ...caveats.map((caveat) => toCaveatFinding(caveat, null)),
  ];
}

function listCommonFindings({
  warnings,
  findings,
  risks,
  warnedRisks,
}: Pick<CheckedFile, 'warnings' | 'findings' | 'risks' | 'warnedRisks'>): readonly Finding[] {
  return [
    ...findings.map(completePodFinding),
    ...warnings.map((each) => toProblemFinding(each, 'lint', 'warning')),
    ...risks,
    ...warnedRisks,
  ];
}

function completePodFinding(pod: RatedPodFinding): Finding {
  return { feature: 'check', status: 'failed', severity: pod.severity, evidence: [], ...toPodFinding(pod) };
}

/** A caveat names something that was guessed or not checked. */
function toCaveatFinding(caveat: string, location: FindingLocation | null): Finding {
  return createSkippedFinding('check', 'caveat', caveat, location);
}

function toProblemFinding(
  { file, line, column, message, hint }: Warning,
  kind: string,
  severity: Finding['severity'],
): Finding {
  return {
    feature: 'check',
    kind,
    status: 'failed',
    severity,
    message,
    location: { file, line, column },
    hazard: null,
    evidence: [],
    fix: hint === undefined ? null : { summary: hint, lines: [], tested: false },
  };
}
