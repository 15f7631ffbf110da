/** What "Why" says after its blocks: a split-brain that they do not mention, and steps that made no difference. */
import type { SplitBrain } from '../../analysis/result/diagnosis.ts';
import { formatCounted, formatMoment, list } from '../../text/phrases.ts';
import type { WhyAnswer } from './why-blocks.ts';
import { listDatedLinks, markDefault, nameSteps } from './why-lines.ts';

/** The causes whose sentences say that a queue had two leaders. */
const OF_SPLIT_BRAINS: ReadonlySet<string> = new Set([
  'found_both_led',
  'found_declaredTwice',
  'found_onForgottenNode',
  'found_onOtherSide',
  'found_outdated',
  'found_restarted_after_split',
]);

/** A split-brain is stated even if it did no damage, because that is a matter of where the clients happened to be. */
export function describeSplitBrains(answer: WhyAnswer): readonly string[] {
  const [first, ...others] = answer.split_brains ?? [];
  if (first === undefined || isStated([first, ...others], answer)) return [];
  const { queue, leaders, from, until, settings } = first;
  const period = `from ${formatMoment(from)} to ${until === null ? 'the end of the run' : formatMoment(until)}`;
  const strategy = settings.map((each) => ` (${each.key}: ${each.value}${markDefault(each)})`).join('');
  const likewise =
    others.length === 0 ? '' : ` The same happened to ${formatCounted(others.length, 'other queue')}.`;
  return [
    `Split-brain: queue "${queue}" had separate leaders on ${list(leaders)} ${period}${strategy}.${likewise}`,
  ];
}

function isStated(splitBrains: readonly SplitBrain[], { chain, problems = [] }: WhyAnswer): boolean {
  const links = chain === undefined ? [] : listDatedLinks(chain);
  const causes = problems.flatMap((problem) => (problem.substantial ? problem.causes.slice(0, 1) : []));
  return (
    [...links, ...causes].some(({ kind }) => OF_SPLIT_BRAINS.has(kind)) ||
    links.some(({ role, time }) => role === 'failover' && splitBrains.some(({ from }) => from === time))
  );
}

export function describeUnrelatedSteps({ unrelated_steps: steps = [] }: WhyAnswer): readonly string[] {
  const [first, second] = steps;
  if (first === undefined) return [];
  return [`The same problems occur without ${nameSteps(steps)}${second ? '.' : `: ${first.text}`}`];
}
