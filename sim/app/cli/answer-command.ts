/** A ready-made command for a feature whose output is just its answer. Such a feature needs no file in this folder. */
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import { describeChoice, describeTried } from '../../output/document/tried-changes.ts';
import { describeAnswer } from '../../output/document/answer.ts';
import { command, firstScreen, only, TERMINAL } from '../../output/document/blocks.ts';
import { formatCommandLine } from '../../engine/replay.ts';
import type { FeatureOptions } from '../../runner/runner.ts';
import { callFeature } from './call-feature.ts';
import type { ParsedArguments, Perform } from './command.ts';
import { ExitCode } from '../shared/errors.ts';
import { outputOptions } from './options.ts';
import { readOutputOptions, present } from './presenter.ts';

interface AnsweredResult {
  readonly passed: boolean;
  readonly answer: ToolAnswer;
  readonly data: object;
}

/** Supports `--json`, `--answer`, `--jobs` and `--quiet`, and exits with 1 unless the result has passed. */
export function defineAnswerCommand(
  name: string,
  call: (given: ParsedArguments, options: FeatureOptions) => Promise<AnsweredResult>,
): Perform {
  return async (given, context) => {
    const output = readOutputOptions(given.options);
    const { passed, answer, data } = await callFeature((options) => call(given, options), output, context);
    const title = given.operands.join(', ');
    const rerun = formatCommandLine([name, ...given.operands, ...listRequestWords(given)]);
    const screen = firstScreen(
      describeAnswer(answer, { more: describeTried(answer.table) }),
      describeChoice(answer),
      only(TERMINAL, command('Rerun', rerun)),
    );
    const document = { title, rerun, blocks: [screen] };
    await present({ data, document, sheet: { about: title, answer } }, output, context.terminal);
    return passed ? ExitCode.held : ExitCode.failed;
  };
}

/** The options that affect the answer, as words of a command line. */
export function listRequestWords({ options }: ParsedArguments): readonly string[] {
  return Object.entries(options)
    .filter(([name]) => !Object.hasOwn(outputOptions, name))
    .flatMap(([name, value]) =>
      [value].flat().flatMap((each) => (typeof each === 'string' ? [`--${name}`, each] : [`--${name}`])),
    );
}
