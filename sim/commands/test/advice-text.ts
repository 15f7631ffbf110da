/** The advice for a failed test: as the steps that `run` prints, and as a paragraph for reporters without blocks. */
import type { Advice } from '../../analysis/result/answer.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { list } from '../../text/phrases.ts';
import { wordAdvice } from '../../output/fix-text/worded-advice.ts';
import { formatSteps } from '../../output/document/advice-steps.ts';
import { listAdviceCaveats } from '../../output/document/advice.ts';
import {
  describeOpenChoice,
  findComparison,
  formatComparison,
  listRemains,
} from '../../output/document/comparison.ts';
import { listMeasureRows, type MeasureRow } from '../../output/document/measures.ts';
import type { ReportedAnswer } from './report.ts';
import { columnHeadings } from '../../output/scorecard/scorecard-table.ts';
import { joinPresent } from '../../output/words/prose.ts';
import { roundOutage } from './same-figure.ts';

type StoredAdvice = Pick<ReportedAnswer, 'do_this' | 'advice' | 'advice_kind'>;

/** The advice for the `failed` columns of a run. Its paragraph ends with `remark`, which its steps have already. */
export function storeAdvice(
  advice: Advice | null,
  failed: readonly ScorecardColumn[],
  remark = '',
): StoredAdvice {
  const paragraph = formatAdvice(advice, [...new Set(failed)]);
  const ofCheck = describeFailedCheck(advice);
  // These two speak of the fix, which the paragraph omits if it leaves the failed columns as they are.
  const lacksSteps = advice?.step_table && (ofCheck !== '' || remark !== '') && leavesFailure(advice, failed);
  return {
    do_this: joinPresent(ofCheck, paragraph, lacksSteps ? formatSteps(advice) : '', remark),
    ...storeSteps(advice, failed),
    ...classifyAdvice(advice, failed),
  };
}

/** The advice for the failed cells of `survives`, with the sentence on which of them it fixes. */
export function storeGridAdvice(advice: Advice | null): StoredAdvice {
  if (advice === null) return { do_this: '' };
  const { advice: steps } = storeSteps(advice);
  return {
    do_this: formatGridAdvice(advice),
    ...(steps && { advice: { ...steps, remarks: [advice.coverage || [], steps.remarks].flat() } }),
    ...classifyAdvice(advice),
  };
}

/** The paragraph of an advice without steps has this sentence among what remains. */
function describeFailedCheck(advice: Advice | null): string {
  return advice?.step_table && advice.check?.passes === false ? advice.check.sentence : '';
}

/** The sentence need not name the key of rabbitmq.conf that it means. */
function formatGridAdvice(advice: Advice): string {
  const { lines, coverage = '', price } = advice;
  const settings = lines.filter(({ place }) => place === 'rabbitmq.conf').map(({ text }) => text);
  const ofConf = settings.length === 0 ? '' : `In rabbitmq.conf: ${settings.join(', ')}.`;
  return joinPresent(
    advice.check?.passes === false && advice.check.sentence,
    formatSteps(advice),
    ofConf,
    coverage,
    price,
  );
}

/** Negative if the figure falls. */
function findSign({ column, cells }: MeasureRow): number {
  const [before, after] = [cells[0]!, cells.at(-1)!];
  const [was, is] = [before.value ?? Infinity, after.value ?? Infinity];
  const isSame = column === 'outage' ? roundOutage(was) === roundOutage(is) : was === is;
  if (before.isZero === after.isZero && (before.isZero || isSame)) return 0;
  return is < was ? -1 : 1;
}

function listFailedMeasures(advice: Advice, failed: readonly ScorecardColumn[]): readonly MeasureRow[] {
  const table = findComparison(advice);
  return (table ? listMeasureRows(table) : []).filter(({ column }) => column && failed.includes(column));
}

/** True if the advice improves none of the `failed` columns. */
function leavesFailure(advice: Advice, failed: readonly ScorecardColumn[]): boolean {
  const measures = listFailedMeasures(advice, failed);
  return (
    advice.kind === 'no_change' || (measures.length > 0 && measures.every((each) => findSign(each) >= 0))
  );
}

/** Marks advice that is shown although it is no fix. */
export function classifyAdvice(
  advice: Advice | null,
  failed: readonly ScorecardColumn[] = [],
): Pick<ReportedAnswer, 'advice_kind'> {
  if (advice === null || leavesFailure(advice, failed)) return {};
  return advice.kind === 'mitigation' || advice.kind === 'choice' ? { advice_kind: advice.kind } : {};
}

/** Returns the `advice` field of a report. Empty unless a fix was tested and helps against the `failed` columns. */
function storeSteps(
  advice: Advice | null,
  failed: readonly ScorecardColumn[] = [],
): Pick<ReportedAnswer, 'advice'> {
  if (!advice?.step_table || leavesFailure(advice, failed)) return {};
  const worded = wordAdvice(advice, advice.step_table);
  const { first_step: plan } = advice;
  const recovery = plan ? [`To recover: ${plan.sentence}`, ...(plan.lost === 0 ? [] : [plan.outcome])] : [];

  return {
    advice: {
      ...worded,
      opening: [...recovery, ...worded.opening],
      remarks: [...worded.remarks, ...listAdviceCaveats(advice)],
    },
  };
}

/** The change, with its figures in the `failed` columns and in those that it makes worse, and what remains. */
export function formatAdvice(advice: Advice | null, failed: readonly ScorecardColumn[]): string {
  if (advice === null || advice.sentence === '') return '';
  const { gain, price, coverage = '', tried, kind } = advice;
  const sentence = formatSteps(advice);
  const join = (...texts: readonly string[]): string => texts.filter((text) => text !== '').join(' ');
  const table = findComparison(advice);
  if (table === undefined && kind !== 'no_change') {
    const ofCheck = !advice.step_table && advice.check?.passes === false ? advice.check.sentence : '';
    return tried === undefined
      ? join(sentence, gain, price, coverage, ofCheck)
      : join(sentence, price, ofCheck);
  }
  const headings = failed.map((column) => columnHeadings[column]);
  const hasFailed = ({ column }: MeasureRow): boolean => column !== undefined && failed.includes(column);
  const ofFailed = listFailedMeasures(advice, failed);
  if (leavesFailure(advice, failed))
    return `No fix was found for ${list(headings.map((heading) => `"${heading}"`)) || 'this expectation'}.`;
  const isShown = (each: MeasureRow): boolean =>
    ofFailed.length === 0 || findSign(each) > 0 || hasFailed(each);
  return join(
    sentence,
    formatComparison(advice, isShown),
    price,
    ...listRemains(advice),
    describeOpenChoice(advice),
    ...(advice.caveats ?? []),
  );
}
