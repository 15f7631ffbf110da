/** The command `watership compare`. */
import { pointToFile } from '../../../output/document/blocks.ts';
import type { DrawnConfiguration } from '../../../output/document/stacked-runs.ts';
import { buildComparisonAnswer } from '../../../commands/compare/compare-pair.ts';
import { compareAndJudge, SEEDS_MAX } from '../../../commands/compare/compare.ts';
import type { Comparison } from '../../../commands/compare/differences.ts';
import {
  describeComparison,
  describeSeedsVerdict,
  describeTotals,
  namePair,
} from '../../../commands/compare/document.ts';
import type { SeedsVerdict } from '../../../commands/compare/over-seeds.ts';
import { listInputFiles } from '../../../inputs/scenario-files.ts';
import { formatCommandLine } from '../../../engine/replay.ts';
import { callFeature } from '../call-feature.ts';
import type { CommandContext, ParsedArguments } from '../command.ts';
import { ExitCode } from '../../shared/errors.ts';
import { readLoadOptions, readSeed, readSetOptions, readListOption, readWholeNumber } from '../options.ts';
import { guardOutputs } from '../../shared/output-file.ts';
import { printOut } from '../print-blocks.ts';
import { readOutputOptions, present, print, type Views } from '../presenter.ts';

/** Prints each pair, or the verdict over its seeds, as soon as it is known. Returns `held` only if nothing differs. */
export async function compareCommand(
  { operands: [a = '', b = ''], options }: ParsedArguments,
  context: CommandContext,
): Promise<ExitCode> {
  const { terminal } = context;
  const request = {
    a,
    b,
    seed: readSeed(options, SEEDS_MAX) ?? undefined,
    seeds: readWholeNumber(options, 'seeds', 1, SEEDS_MAX) ?? undefined,
    ...readSetOptions(options),
    setA: readLoadOptions(options, 'set-a').overrides,
    setB: readLoadOptions(options, 'set-b').overrides,
  };
  const output = readOutputOptions(options);
  const settings = [
    ...['set', 'set-a', 'set-b'].flatMap((name) =>
      readListOption(options, name).flatMap((value) => [`--${name}`, value]),
    ),
    ...(request.allowUnmodelled ? ['--allow-unmodelled'] : []),
  ];
  const buildViews = (comparison: Comparison, sides: readonly DrawnConfiguration[]): Views => ({
    data: { a, b, ...comparison },
    document: describeComparison(comparison, {
      files: [a, b],
      sides,
      rerun: formatCommandLine(['compare', a, b, '--seed', String(comparison.seed), ...settings]),
    }),
    sheet: {
      about: `${a} and ${b}, ${namePair(comparison)}`,
      answer: buildComparisonAnswer(comparison, [a, b]),
    },
  });
  return guardOutputs(async (open) => {
    const overrides = [...readLoadOptions(options).overrides, ...request.setA, ...request.setB];
    const page = open(
      output.report,
      'result',
      output.report === null ? [] : listInputFiles([a, b], overrides),
    );
    const result = await callFeature(
      (run, clearProgress) => {
        const printPair = (comparison: Comparison, sides: readonly DrawnConfiguration[]): void => {
          clearProgress();
          print(buildViews(comparison, sides), output, terminal);
        };
        const onVerdict = (verdict: SeedsVerdict): void => {
          clearProgress();
          printOut(terminal, describeSeedsVerdict(verdict, [a, b]), output);
        };
        if (!output.isText) return compareAndJudge(request, run, { onPair: printPair });
        if (output.details) return compareAndJudge(request, run, { onPair: printPair, onVerdict });
        return compareAndJudge(request, run, { onSingle: printPair, onVerdict });
      },
      output,
      context,
    );
    const { same, comparisons } = result;
    const views = {
      data: [],
      document: { title: '', blocks: [] },
      rest: [describeTotals(comparisons), pointToFile('Report', page?.path ?? null)],
      page: () => callFeature((run) => result.report(run), output, context),
    };
    // Each pair has printed its own JSON or answer.
    await present(views, { ...output, json: !output.isText }, terminal, page);
    return same ? ExitCode.held : ExitCode.failed;
  });
}
