/** Checks that the terminal and the page both state each substantial problem of the JSON, with its size. */
import { renderHtml } from '../../reports/page/render-html.ts';
import { needsCause, type RunProblem } from '../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { flatten, selectBlocks, stripStyles } from '../../sim/output/document/blocks.ts';
import type { Block, Medium } from '../../sim/output/document/document.ts';
import { describeReasons } from '../../sim/output/document/run-answer.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import type { Violation } from './violation.ts';

export function checkListedProblems(result: RunResult): readonly Violation[] {
  const wanted = result.answer.problems.filter(needsCause);
  const blocks = flatten(describeReasons(result));
  const texts = { brief: renderTerminal(blocks), page: renderHtml(blocks).text };
  return (['brief', 'page'] as const).flatMap((medium) => {
    const items = listItems(blocks, medium);
    // A lone block has no title, because the headline states its problems.
    const isAlone = items.every(({ text }) => text === '') && texts[medium] !== '';
    return wanted
      .filter((problem) => !(isAlone && problem.in_chain))
      .filter(
        (problem) => !items.some(({ keys, text }) => keys.includes(problem.key) && hasSize(text, problem)),
      )
      .map(({ key }) => ({ kind: `problem: not in ${medium}`, claim: key, problem: texts.brief }));
  });
}

function listItems(
  blocks: readonly Block[],
  medium: Medium,
): readonly { keys: readonly string[]; text: string }[] {
  return selectBlocks(blocks, medium).flatMap((block) => {
    if (block.kind === 'item' && block.problems)
      return { keys: block.problems, text: stripStyles(block.text) };
    return 'blocks' in block ? listItems(block.blocks, medium) : [];
  });
}

/**
 * True if the text states the problem's size. A sentence about several services may give a range that includes it, or
 * only the greatest lateness.
 */
function hasSize(text: string, { size, end, subjects, kind }: RunProblem): boolean {
  if (end === 'never' || subjects !== undefined) return true;
  const unnamed = text.replaceAll(/"[^"]*"/g, '').replaceAll(',', '');
  const numbers = (unnamed.match(/\d+(?:\.\d+)?/g) ?? []).map(Number);
  return (
    numbers.some((most) => most >= size - 0.5) &&
    (kind === 'late' || numbers.some((least) => least <= size + 0.5))
  );
}
