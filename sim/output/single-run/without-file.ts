/**
 * For a scenario that a test passes to `verify` as text or as an object. There is no file to point into, so settings lose
 * their lines, and the fix becomes an option for the same check: `{ set: { "net_ticktime": "30s" } }`.
 */
import type { Advice, RunAnswer } from '../../analysis/result/answer.ts';
import type { ChainSetting } from '../../analysis/result/chain.ts';
import type { RunProblem } from '../../analysis/result/problems.ts';
import { parseOverride } from '../../scenario/settings/overrides.ts';
import { toPrintable } from '../../text/printable.ts';

type CitingParts = Pick<RunAnswer, 'problems' | 'chain' | 'do_this'>;

/** `file` is the name under which the scenario was read. */
export function omitFile({ problems, chain, do_this: advice }: CitingParts, file: string): CitingParts {
  const detach = <Cause extends { readonly settings: readonly ChainSetting[] }>(cause: Cause): Cause => ({
    ...cause,
    settings: cause.settings.map((each) => (each.file === file ? { ...each, file: null } : each)),
  });
  const detachProblem = (problem: RunProblem): RunProblem => ({
    ...problem,
    parts: problem.parts?.map(detach),
    causes: problem.causes.map((cause) => ({
      ...detach(cause),
      decided_by: cause.decided_by && detach(cause.decided_by),
    })),
  });
  const detachAdvice = ({
    step_table: steps,
    choice,
    set = [],
  }: Advice): Partial<Advice> & Pick<Advice, 'command'> => ({
    step_table: steps && {
      ...steps,
      open: steps.open?.map((each) => ({ ...each, problem: detachProblem(each.problem) })),
    },
    diff: undefined,
    command: formatSetOption(set),
    choice: choice && { ...choice, command: formatSetOption(choice.set) },
  });
  return {
    problems: problems.map(detachProblem),
    chain: chain && { ...chain, links: chain.links.map(detach), factors: chain.factors?.map(detach) },
    do_this: advice && { ...advice, ...detachAdvice(advice) },
  };
}

/** An object would keep only one of several changes to a path such as `policies.+`, so these need a list. */
function formatSetOption(changes: readonly string[]): string {
  const pairs = changes.map((change) => parseOverride(change));
  const hasRepeats = new Set(pairs.map(([path]) => path)).size < pairs.length;
  const entries = pairs.map((pair) => pair.map((part) => JSON.stringify(part)).join(': '));
  return toPrintable(`{ set: ${hasRepeats ? JSON.stringify(pairs) : `{ ${entries.join(', ')} }`} }`);
}
