/** The result of a search as findings. */
import { isHazardId } from '../../catalog/rules/hazard-id.ts';
import {
  type Finding,
  type FindingLocation,
  rankFindings,
  createSkippedFinding,
} from '../../analysis/result/finding.ts';
import { formatCounted } from '../../text/phrases.ts';
import type { SearchPlan } from './search-plan.ts';
import type { SearchResult } from './search.ts';
import { describeCoverage, describeUnfinished, formatFinding } from './wording.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { countLeftOut } from './try-all.ts';
import { getFindingKind } from '../../output/words/finding-kinds.ts';
import { rateProblem } from './counted-problem.ts';
import { describeGrouping } from '../../output/fix-text/grouped-queues.ts';

export function listSearchFindings(
  found: SearchResult,
  plan: SearchPlan,
  brokenRuns: number,
): readonly Finding[] {
  const { findings, remedies, best, covered } = found;
  const failed = findings.map((finding, nth): Finding => {
    const { hazard, queues, sentence, plainSentence = sentence } = finding.problem;
    const remedy = [best, ...remedies].find((each) => each?.prevents.includes(nth) === true);
    return {
      feature: 'find',
      kind: getFindingKind(finding.problem).name,
      status: 'failed',
      severity: rateProblem(finding.problem),
      message: `${formatFinding(finding)}.`,
      location: locateDeclaration(queues, plan),
      hazard: isHazardId(hazard) ? hazard : null,
      evidence: [plainSentence, `Seen in ${formatCounted(finding.shown, 'experiment')}.`],
      fix: remedy ? { summary: `Use ${remedy.change}.`, lines: remedy.lines, tested: true } : null,
    };
  });
  const untested = covered
    .filter((part) => countLeftOut(part) > 0)
    .map((part) =>
      createSkippedFinding('find', 'budget_spent', `The search tested ${describeCoverage(part)}.`),
    );
  const broken = `${formatCounted(brokenRuns, 'experiment')} ended with an error.`;
  return rankFindings([
    ...failed,
    ...untested,
    ...describeUnfinished(found).map((message) => createSkippedFinding('find', 'budget_spent', message)),
    ...(plan.groups === null
      ? []
      : [createSkippedFinding('find', 'grouped', describeGrouping(plan.groups.representatives))]),
    ...(brokenRuns === 0 ? [] : [createSkippedFinding('find', 'broken_runs', broken)]),
  ]);
}

/** The line of the scenario file that declares the first affected queue. */
function locateDeclaration(
  queues: readonly string[],
  { scenario, file }: SearchPlan,
): FindingLocation | null {
  const affected = new Set(queues);
  const queue = scenario.topology.queues.find(({ vhost, name }) =>
    affected.has(formatDisplayName(vhost, name)),
  );
  if (file === null || queue?.line === undefined) return null;
  // A queue that comes from imported definitions or from --set has no line of its own in the file.
  const isInFile = scenario.source.text.split('\n')[queue.line - 1]?.includes(queue.name) === true;
  return isInFile ? { file, line: queue.line } : null;
}
