/** For each problem of a service, the seed in which it is worst and its cause there. */
import { isBadEnding, measureProblem } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { findPublisherWords } from '../../output/words/vocabulary.ts';
import { explainProblems } from '../../output/words/why-blocks.ts';
import { formatBlock } from '../../output/fix-text/worded-advice.ts';
import type { CaseReport } from './report.ts';
import { identifyProblem } from './stored-problems.ts';

type WorstProblemCause = NonNullable<CaseReport['problem_causes']>[number];

export class ProblemCauses {
  private readonly worst = new Map<string, { readonly size: number; readonly cause: WorstProblemCause }>();

  add(result: RunResult): void {
    for (const problem of result.answer.problems) {
      const { kind, service, queue, causes, parts } = problem;
      if (kind === 'redelivered' || isBadEnding(kind) || (causes.length === 0 && parts === undefined))
        continue;
      const name = { kind, ...(service !== '' && { service }), ...(queue !== undefined && { queue }) };
      const [key, size] = [identifyProblem(name), measureProblem(problem)];
      if (size <= (this.worst.get(key)?.size ?? 0)) continue;
      const block = explainProblems([problem], { words: findPublisherWords(result) });
      // A block with only a title, as for a short wait, has no cause to store.
      if (block.lines.length === 0 && block.wait === undefined) continue;
      this.worst.set(key, { size, cause: { ...name, seed: result.seed, text: formatBlock(block) } });
    }
  }

  list(): readonly WorstProblemCause[] {
    return [...this.worst.values()].map(({ cause }) => cause);
  }
}
