/** Leaves out of "Why" what the first screen does without. `--details` and pages have all of it. */
import type { RunProblem } from '../../analysis/result/problems.ts';
import { isSubstantial } from '../../analysis/result/substantial.ts';
import { measureWait } from '../../analysis/result/waits.ts';
import { stateProblems } from './problem-words.ts';
import type { Vocabulary } from './vocabulary.ts';
import type { WhyBlock, WhyBlocks } from './why-blocks.ts';

/**
 * Leaves out redeliveries that neither fail a check nor are a step's only effect, the causes of planned downtime, and
 * the short parts of a wait that no record explains. Waits that only echo an earlier one share a line.
 */
export function shortenWhy(why: WhyBlocks, words?: Vocabulary): WhyBlocks {
  const all = [...why.blocks, ...why.rest];
  const echoes = all.filter((block, nth) => isEcho(block, why.blocks.slice(0, nth)));
  const isKept = (block: WhyBlock): boolean =>
    !echoes.includes(block) && (block.isOnlyEffect ?? !hasOnly(block, ({ kind }) => kind === 'redelivered'));
  const problems = echoes.flatMap((block) => block.problems);
  const titles = stateProblems(problems, { words, namesHeirs: true }).map(
    (title) => `${title}, mostly for the same reason`,
  );
  const blocks = why.blocks.filter(isKept).map(shortenBlock);
  const place = blocks.findIndex((block) =>
    block.problems.some((each) => problems[0] && isNear(problems[0], each)),
  );
  return {
    blocks: echoes.length === 0 ? blocks : blocks.toSpliced(place + 1, 0, { problems, titles, lines: [] }),
    rest: why.rest.filter(isKept),
  };
}

/** True if all problems of the block pass the test, and neither the headline nor a failed check is about them. */
function hasOnly({ problems, isLead }: WhyBlock, test: (problem: RunProblem) => boolean): boolean {
  return !isLead && problems.every((problem) => test(problem) && !problem.fails);
}

/** True if the block has no cause of its own, and its waits are nearly the same as one whose parts are shown. */
function isEcho(block: WhyBlock, earlier: readonly WhyBlock[]): boolean {
  const shown = earlier.flatMap(({ problems, wait }) => (wait === undefined ? [] : problems));
  const first = shown.find((each) => isNear(block.problems[0]!, each));
  return (
    block.lines.length === 0 && first !== undefined && hasOnly(block, (problem) => isNear(problem, first))
  );
}

/** True for two waits that begin and end together, and whose longest parts end in the same way. */
function isNear(a: RunProblem, b: RunProblem): boolean {
  if (!a.parts?.length || !b.parts?.length || a.end !== b.end || a.planned || b.planned) return false;
  const [ofA, ofB] = [a.parts, b.parts].map(
    (parts) => parts.toSorted((x, y) => measureWait(y) - measureWait(x))[0]!,
  );
  const apartSeconds = Math.max(Math.abs(a.parts[0]!.from - b.parts[0]!.from), Math.abs(a.size - b.size));
  return (
    !isSubstantial('outage', apartSeconds) &&
    ofA!.kind !== 'unknown' &&
    ofA!.kind === ofB!.kind &&
    ofA!.fault?.line === ofB!.fault?.line
  );
}

function shortenBlock(block: WhyBlock): WhyBlock {
  const { wait } = block;
  if (hasOnly(block, ({ planned }) => planned === true)) return { ...block, lines: [], wait: undefined };
  const parts = wait?.parts.filter(
    ({ isUnknown, seconds }) => !isUnknown || isSubstantial('outage', seconds),
  );
  // A single part is shown without its length, and would seem to explain the whole wait.
  return wait && parts && parts.length > 1 ? { ...block, wait: { ...wait, parts } } : block;
}
