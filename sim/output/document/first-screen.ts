/** The lines of a first screen that follow a search: a worse variation, and what to do next. */
import type { Advice, RunAnswer } from '../../analysis/result/answer.ts';
import { list } from '../../text/phrases.ts';
import { quoteArgument } from '../../scenario/text/quote-argument.ts';
import { type Blocks, code, command, only, prose, TERMINAL, topic } from './blocks.ts';
import { describeVariations } from './run-answer.ts';
import { describeWorseProblems } from './why.ts';
import { findWorseClaim } from '../scorecard/worse-claim.ts';

const COMMAND_CHARACTERS_MAX = 300;

type VariedAnswer = Pick<RunAnswer, 'variations' | 'do_this' | 'claims' | 'worse_run'>;

/**
 * The "Worse" topic, if another run has a worse outcome than the user's. It lists that run's problems after a search
 * for a fix. Otherwise it has one sentence, because only the scorecard is known.
 */
export function describeWorseRun(
  { worse_run: run, claims, variations = [] }: VariedAnswer,
  hasCommand = true,
): Blocks {
  if (run !== undefined) return describeWorseProblems(run, hasCommand && describeRerun(run.command));
  const claim = claims?.find(({ kind }) => kind === 'worse') ?? findWorseClaim(variations);
  const rerun = claim && hasCommand && describeRerun(claim.runs[0]!.command);
  return claim && { ...topic('Worse', prose(claim.text), rerun), tone: 'unsure' };
}

/** For a user who has asked for variations, so that they get an answer even if none is worse. */
export function describeOtherLengths(answer: VariedAnswer): Blocks {
  return describeWorseRun(answer) ?? describeVariations(answer);
}

function describeRerun(rerun: string): Blocks {
  const isLong = rerun.length > COMMAND_CHARACTERS_MAX;
  return [
    only(isLong ? ['full', 'page'] : [...TERMINAL, 'page'], command('', rerun)),
    isLong
      ? only(['brief', 'markdown'], prose('--details prints the command.'))
      : only('markdown', command('Rerun the worse run', rerun)),
  ];
}

export type WrittenFiles = Partial<Record<'report' | 'picture' | 'trace' | 'patch', string>>;

/**
 * The "Next" topic: the files that were written, and the command that saves the patch. `rerun` repeats the run, and is
 * empty if no command does. `first` is a command to print instead if there is no patch to save.
 */
export function pointToNext(
  advice: Advice | null,
  { patch, ...others }: WrittenFiles,
  { rerun = '', first = '' }: { readonly rerun?: string; readonly first?: string } = {},
): Blocks {
  const files = Object.values(others);
  const hasPatch = patch === undefined && advice?.diff !== undefined;
  const report = others.report === undefined ? ' --report report.html' : '';
  const written = [
    ...(files.length === 0 ? [] : [`Open ${list(files)}`]),
    ...(patch === undefined ? [] : [`git apply ${quoteArgument(patch)}`]),
  ];
  const harden = advice?.step_table?.rows.some(({ role }) => role === 'optional') ? ' --harden' : '';
  const next = hasPatch && rerun !== '' ? `${rerun}${harden} --patch fix.diff${report}` : first;
  return only(TERMINAL, topic('Next', code(written), only('brief', code(next === '' ? [] : [next]))));
}
