/** The lines of a first screen that follow a search: a worse variation, and what to do next. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import type { Claim } from '../analysis/result/claim.ts';
import { findWorseClaim } from '../analysis/verdict/index.ts';
import { list } from '../analysis/words/phrases.ts';
import { quoteArgument } from '../scenario/text/quote-argument.ts';
import { type Blocks, code, command, field, only, paragraph, TERMINAL, tint } from './blocks.ts';
import { describeVariations } from './run-answer.ts';

const COMMAND_CHARACTERS_MAX = 300;

type VariedAnswer = Pick<Answer, 'variations' | 'do_this' | 'claims'>;

/** Nothing unless a variation has a worse outcome. */
export function describeWorseRun({ claims, variations = [] }: VariedAnswer): Blocks {
  const claim = claims?.find(({ kind }) => kind === 'worse') ?? findWorseClaim(variations);
  return claim && describeWorse(claim);
}

/** For a user who has asked for variations, so that they get an answer even if none is worse. */
export function describeOtherLengths(answer: VariedAnswer): Blocks {
  return describeWorseRun(answer) ?? describeVariations(answer);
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

export type WrittenFiles = Partial<Record<'report' | 'picture' | 'trace' | 'patch', string>>;

/** The files that were written, the next command, and the options that show more. */
export function pointToNext(
  advice: Advice | null,
  { patch, ...others }: WrittenFiles = {},
  nextCommand = '',
): Blocks {
  const files = Object.values(others);
  const options = [
    ...(patch === undefined && advice?.diff !== undefined
      ? [`--patch fix.diff${advice.omits_hardening ? ' --no-harden' : ''}`]
      : []),
    ...(advice?.omits_hardening ? ['--harden'] : []),
    ...(others.report === undefined ? ['--report FILE'] : []),
    '--details',
  ];
  const lines = [
    ...(patch === undefined ? [] : [`git apply ${quoteArgument(patch)}`]),
    ...(files.length === 0 ? [] : [`Open ${list(files)}`]),
  ];
  return only(
    TERMINAL,
    field(
      'Next',
      '',
      code(lines),
      only('brief', code(nextCommand), paragraph([tint('muted', options.join(', '))])),
    ),
  );
}
