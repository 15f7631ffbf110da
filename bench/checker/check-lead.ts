/** Checks that the headline, the first block of "Why" and the first problem in JSON are about the same problem. */
import { needsAttention } from '../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { isSystem } from '../../sim/analysis/result/service-tree.ts';
import { arrangeWhy } from '../../sim/output/words/why-blocks.ts';
import { writeProblems } from '../../sim/output/document/json/write-answer.ts';
import type { Violation } from './violation.ts';

export function checkLead({ answer, services, failures }: RunResult): readonly Violation[] {
  const { problems, statements } = answer;
  const [first] = problems;
  // A failed check comes before all problems, and a run without any has nothing to agree on.
  if (failures.length > 0 || first === undefined) return [];
  const [block] = arrangeWhy(answer, 5, isSystem(services)).blocks;
  // The block of a minor problem has its chain, but no title.
  const ofBlock =
    block?.isLead && answer.lead && !needsAttention(first) ? answer.lead.problem : block?.problems[0]?.key;
  const places = {
    headline: statements.find(({ problem }) => problem !== undefined)?.problem,
    why: ofBlock,
    chain: writeProblems(answer).find(({ chain }) => chain !== undefined)?.key,
  };
  return Object.entries(places)
    .filter(([, key]) => key !== undefined && key !== first.key)
    .map(([place, key]) => ({
      kind: `another lead: ${place}`,
      claim: key!,
      problem: `the first problem is ${first.key}`,
    }));
}
