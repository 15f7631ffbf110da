/** `run`, `sweep`, `matrix` and `compare`, with the public form of each result that they return or pass on. */
import type { JsonResult } from '../../analysis/result/json-result.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { type Published, publishAnswers } from '../../output/document/json/write-answer.ts';
import { writeResult } from '../../output/document/json/write-result.ts';
import { compare, type CompareRequest, type CompareResult } from '../../commands/compare/compare.ts';
import type { Comparison } from '../../commands/compare/differences.ts';
import type { ConfigurationResult, RunsResult } from '../../commands/run/run.ts';
import type { LibraryCommand } from './require-fields.ts';

export interface ResultListener<Result> {
  /** Gets each result, in order. */
  readonly onResult?: ((result: Result, file: string) => void) | undefined;
}

type RunsRequest<Request> = Omit<Request, 'onResult'> & ResultListener<JsonResult>;

type PublicRuns = Omit<Published<RunsResult>, 'result' | 'configurations'> & {
  /** The first run that did not pass, or else the first run. Null if no run ended. */
  readonly result: JsonResult | null;
  readonly configurations: readonly Published<ConfigurationResult>[];
};

export function publishRuns<Request extends ResultListener<RunResult>>(
  call: LibraryCommand<Request, RunsResult>,
): LibraryCommand<RunsRequest<Request>, PublicRuns> {
  return async ({ onResult, ...request }, options) => {
    const listener = onResult && {
      onResult: (result: RunResult, file: string) => onResult(writeResult(result), file),
    };
    const runs = await call({ ...request, ...listener } as unknown as Request, options);
    const result = runs.result && writeResult(runs.result);
    const isOfResult = result !== null && runs.answer === runs.result?.answer;
    return {
      ...publishAnswers(runs),
      ...(isOfResult && { headline: result.headline, answer: result.answer }),
      result,
      configurations: runs.configurations.map(publishAnswers),
    };
  };
}

export const compareRuns: LibraryCommand<
  Omit<CompareRequest, 'onComparison'> & {
    readonly onComparison?: (comparison: Published<Comparison>) => void;
  },
  Omit<CompareResult, 'comparisons'> & { readonly comparisons: readonly Published<Comparison>[] }
> = async ({ onComparison, ...request }, options) => {
  const compared = await compare(
    { ...request, onComparison: (comparison) => onComparison?.(publishAnswers(comparison)) },
    options,
  );
  return { ...compared, comparisons: compared.comparisons.map(publishAnswers) };
};
