/** The findings of a search as `--json` prints them, format 1. Field names are in snake_case, as in results. */
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import { readPackageVersion } from '../../engine/package.ts';
import type { ClusterRemedy } from './cluster-remedies.ts';
import type { Representatives } from '../../fixes/edits/representatives.ts';
import type { SearchFinding } from './search-findings.ts';
import { formatChange } from '../../fixes/edits/change.ts';
import type { SearchResult } from './search.ts';
import { getFindingKind } from '../../output/words/finding-kinds.ts';

export function findData(
  answer: ToolAnswer,
  name: string,
  seed: number,
  { findings, covered, harmless, remedies, best }: SearchResult,
  representatives: Representatives | null,
) {
  return {
    answer,
    watership_find: 1,
    version: readPackageVersion(),
    scenario: name,
    seed,
    findings: findings.map((finding, nth) => ({
      ...summariseFinding(finding),
      cured_by: remedies.filter((remedy) => remedy.prevents.includes(nth)).map(({ change }) => change),
      file: finding.file && { text: finding.file.text, shown: finding.file.shown, of: finding.file.of },
    })),
    covered,
    ...(representatives && {
      representatives: { queues: representatives.queues, workloads: representatives.workloads },
    }),
    harmless_pairs: harmless,
    cures: remedies.map(toRemedyData),
    best_cure: best && { ...toRemedyData(best), tried: best.tried, left: best.left.map(summariseFinding) },
  };
}

function summariseFinding({ problem, placed, shown, likelihood }: SearchFinding) {
  return {
    kind: getFindingKind(problem).name,
    problem: problem.inRun ?? null,
    hazard: problem.hazard === '' ? null : problem.hazard,
    sentence: problem.sentence,
    messages: problem.messages,
    queues: problem.queues,
    faults: placed.map(({ fault, atUs }) => ({ what: fault.words, at: atUs / 1_000_000 })),
    experiments: shown,
    likelihood: Math.round(likelihood * 100) / 100,
  };
}

/** `cures` has the indexes of the findings that the change prevents. */
function toRemedyData({ change, changes, prevents, outage, duplicated }: ClusterRemedy) {
  return { change, set: changes.map(formatChange), cures: prevents, outage, duplicated };
}
