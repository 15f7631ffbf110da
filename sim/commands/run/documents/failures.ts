/** Failed expectations, each with its place in the file. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Failure, RunResult } from '../../../analysis/result/result.ts';
import { toExcerpt, toPrintable } from '../../../text/printable.ts';
import {
  type Blocks,
  column,
  command,
  countRest,
  field,
  paragraph,
  table,
  tint,
} from '../../../output/document/blocks.ts';
import type { Block } from '../../../output/document/document.ts';
import { formatAcceptance } from '../../survival/index.ts';
import type { SeedSet } from '../seed-set.ts';
import { NOT_JUDGED } from '../../../output/checks/describe-check.ts';
import { isKnownGap } from '../../../scenario/results.ts';

export const FAILURES_MAX = 12;
const EXPECTED_CHARACTERS_MAX = 200;

/** A run that a limit stopped may have ended before its expectations could hold. So only the limit is reported. */
export function listRunFailures({ verdict, failures }: RunResult): readonly Failure[] {
  return verdict === 'unknown' ? failures.filter(({ limit }) => limit !== undefined) : failures;
}

/**
 * States each thing once. A broken guarantee stands for the default checks of the same messages. One cause often fails
 * several checks, and only the first of them states it. A gap has nothing but its cause.
 */
export function omitRepetitions<Given extends Failure>(all: readonly Given[]): readonly Given[] {
  const written = new Set(
    all.flatMap(({ by_default: byDefault, columns = [] }) => (byDefault ? [] : columns)),
  );
  const failures = all.filter(
    ({ by_default: byDefault, columns = [] }) => !byDefault || !columns.some((column) => written.has(column)),
  );
  return failures.map((failure, nth) => {
    const { cause, ...withoutCause } = failure;
    const isRepeated = failures.slice(0, nth).some((earlier) => earlier.cause === cause);
    return isRepeated && failure.gap === undefined ? (withoutCause as Given) : failure;
  });
}

/** A failed expectation with the observed value: `expected confirmed_lost = 0, observed 6`. */
export function formatFailure({ expected, observed, limit, cause, gap }: Omit<Failure, 'line'>): string {
  if (gap !== undefined && cause !== undefined) return toExcerpt(cause, 2 * EXPECTED_CHARACTERS_MAX);
  const saw = observed === null ? 'nothing' : String(observed);
  if (limit === 'interrupt') return `the run was ${toPrintable(saw)}`;
  if (limit !== undefined)
    return `expected that ${toPrintable(expected)}, but the limit was ${toPrintable(saw)}`;
  return `expected ${toExcerpt(expected, EXPECTED_CHARACTERS_MAX)}, observed ${toExcerpt(saw, EXPECTED_CHARACTERS_MAX)}${formatFailureCause(cause)}`;
}

export function formatFailureCause(cause: Failure['cause']): string {
  return cause === undefined ? '' : `. ${toExcerpt(cause, 2 * EXPECTED_CHARACTERS_MAX)}`;
}

/** For each file whose check has failed, the line that would accept all its runs. */
export function describeAcceptingLines(sets: readonly SeedSet[]): Blocks {
  const files = [
    ...groupBy(
      sets.filter((set) => set.hasOwnExpectations),
      ({ plan }) => plan.scenario.source.text,
    ).values(),
  ];
  return files.map((own) => {
    const { scenario, file } = own[0]!.plan;
    const checks = own.flatMap(({ survival }) => survival ?? []);
    // The line has to wait for the grid.
    if (scenario.expect?.survival !== undefined && checks.length === 0) return null;
    const checkedRuns = own.flatMap((set) => set.checkedRuns);
    const accepting = formatAcceptance(scenario, { checkedRuns, checks, flows: own[0]!.setup?.flows });
    if (accepting === null) return null;
    const { line, warning } = accepting;
    return [
      command('Accept', files.length === 1 ? line : `${line} # ${toPrintable(file)}`),
      warning !== null && field('Warning', warning),
    ];
  });
}

/** For above an answer. `file` is null if the expectation is in no file. */
export function announceFailure(failure: Failure, file: string | null, text = formatFailure(failure)): Block {
  return {
    kind: 'alert',
    label: isKnownGap(failure.gap) ? 'Inconclusive' : 'Failed',
    text,
    location: file === null ? undefined : `${file}:${failure.line}`,
  };
}

export function tabulateFailures(failures: readonly Failure[], file: string): Blocks {
  const rows = failures
    .slice(0, FAILURES_MAX)
    .map((failure) => [`${file}:${failure.line}`, [tint('unsure', formatFailure(failure))]]);
  return [table([column('text'), column('text')], rows), countRest(failures.length - FAILURES_MAX)];
}

export function describeNotJudged(expectations: readonly Failure[], file: string): Blocks {
  return [...new Set(expectations.map(({ line }) => `${file}:${line}  ${NOT_JUDGED}`))].map(paragraph);
}
