/** What follows "Why" in a terminal and in Markdown: a worse variation, the change, its table, and what remains. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import type { Claim } from '../analysis/result/claim.ts';
import { findWorseClaim } from '../analysis/verdict/index.ts';
import { type Blocks, command, field, IN_FULL, only, paragraph, pointToMore, tint } from './blocks.ts';
import { findComparison } from './comparison.ts';
import { describeVariations } from './run-answer.ts';

const COMMAND_CHARACTERS_MAX = 300;

/** A variation with a worse outcome. The others are summed up only where there is no change to compare. */
export function describeOtherLengths(
  answer: Pick<Answer, 'variations' | 'do_this' | 'claims'>,
  opening = '',
): Blocks {
  const all = describeVariations(answer, opening);
  const claim =
    answer.claims?.find(({ kind }) => kind === 'worse') ?? findWorseClaim(answer.variations ?? [], opening);
  const worse = claim && describeWorse(claim);
  const summary = findComparison(answer.do_this) === undefined && all;
  return [only(['brief', 'markdown'], worse ?? summary), only('full', worse), only(IN_FULL, all)];
}

function describeWorse({ text, runs }: Claim): Blocks {
  const rerun = runs[0]!.command;
  const isLong = rerun.length > COMMAND_CHARACTERS_MAX;
  const state = (words: string): Blocks => ({ ...field('Worse', words), tone: 'unsure' });
  return [
    only('full', state(text), command('', rerun)),
    only(['brief', 'markdown'], state(isLong ? `${text} --details prints the command.` : text)),
    !isLong && [only('brief', command('', rerun)), only('markdown', command('Rerun the worse run', rerun))],
  ];
}

/** The last line of the short answer. `report` is the file of the page; null if none was written. */
export function pointToNext(advice: Advice | null, report: string | null): Blocks {
  if (!advice?.set?.length) return pointToMore(report);
  const page = report ?? '--report FILE';
  const text =
    advice.diff === undefined
      ? [
          `--details prints the ${advice.kind === 'repair' ? 'commands' : 'fix'}. `,
          tint('muted', `More: ${page}`),
        ]
      : ['--patch fix.diff writes the fix. ', tint('muted', `More: ${page}, --details`)];
  return only('brief', field('Next', '', paragraph(text)));
}
