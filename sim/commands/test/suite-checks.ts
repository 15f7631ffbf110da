/** The checks of a case on the page of a suite: what was expected, what was observed, and the result. */
import { type Blocks, column, literal, table, tint } from '../../output/document/blocks.ts';
import type { Inline } from '../../output/document/document.ts';
import { formatNumber } from '../../text/phrases.ts';
import type { CaseReport, ReportedCheck } from './report.ts';

/** As in the grid of `survives`. */
export const ACCEPTED_MARK = tint('unsure', '~');

const RESULTS = {
  passed: tint('good', '✓\u00a0passed'),
  accepted: { ...ACCEPTED_MARK, text: `${ACCEPTED_MARK.text}\u00a0accepted` },
  failed: tint('bad', '✗\u00a0failed'),
  undecided: tint('unsure', '?\u00a0undecided'),
};

/** The failed checks come first. */
export function tabulateChecks({ checks = [], seeds, survival }: CaseReport): Blocks {
  const rows = checks
    .toSorted((a, b) => Number(b.result === 'failed') - Number(a.result === 'failed'))
    .map((check) => [describeExpected(check), check.observed, describeResult(check, seeds.count)]);
  const expected = survival === undefined ? 'Expected' : 'Expected of its own steps';
  return table([column('prose', expected), column('prose', 'Observed'), column('text', 'Result')], rows);
}

function describeExpected({ expected, line }: ReportedCheck): Inline {
  return line === undefined ? expected : [literal(expected), ' ', tint('muted', `(line\u00a0${line})`)];
}

function describeResult({ result, failed_seeds: failed }: ReportedCheck, seeds: number): Inline {
  if (failed === undefined || seeds === 1) return [RESULTS[result]];
  return [RESULTS[result], ` in ${formatNumber(failed)} of ${formatNumber(seeds)} seeds`];
}
