/** The answer of a search: the worst weakness, its fix, and the change that prevents the most weaknesses. */
import type { BestRemedy, ClusterRemedy } from './cluster-remedies.ts';
import { OWN_FAULTS } from './own-faults.ts';
import type { SearchResult } from './search.ts';
import { createAnswer } from '../../output/words/create-answer.ts';
import type { Advice, Answer, AnswerTable } from '../../analysis/result/answer.ts';
import { formatCounted, formatShortList, list, quote } from '../../text/phrases.ts';
import { describePrice, describeUnfinished, describeWhen, nameProblem, formatFinding } from './wording.ts';
import { countErrors } from './try-all.ts';
import type { SearchFinding } from './search-findings.ts';
import { losesMessages } from '../../analysis/problems/problem-traits.ts';
import { getFindingKind } from '../../output/words/finding-kinds.ts';
import { rateProblem } from './counted-problem.ts';

/**
 * `ofWorst` is the tested advice for the worst finding. `command` is the search with the best change; empty if there is
 * no scenario file to search again. `gaps` is what the search did not test.
 */
export function buildSearchAnswer(
  found: SearchResult,
  ofWorst: Advice | null,
  command: string,
  gaps: readonly string[],
): Answer {
  const { findings } = found;
  const [worst, ...others] = findings;
  if (worst === undefined) return buildAnswerWithoutFindings(found, gaps);
  const { problem } = worst;
  const more = others.length === 0 ? '' : ` This is the worst of ${findings.length} weaknesses.`;
  return {
    label: getFindingKind(problem).label,
    gravity: rateProblem(problem) === 'critical' ? 'bad' : 'unsure',
    heading: `${formatFinding(worst)}.`,
    sentence: `${formatFinding(worst)}.${more}`,
    ...(losesMessages(problem) && problem.messages > 0 && { tone: 'lost' }),
    ...(problem.kind === 'duplicates' && { tone: 'duplicated' }),
    why: problem.plainSentence ?? problem.sentence,
    hazard: problem.hazard,
    rule: '',
    do_this: ofWorst?.sentence ? addOtherRemedies(ofWorst, found) : buildAdvice(found, command),
    ...(others.length > 0 && { table: buildTable(found) }),
    caveats: [
      ...(gaps.length === 0 ? [] : ['The search is incomplete, so there may be more weaknesses.']),
      ...describeUnfinished(found),
    ],
  };
}

export function buildUnreadAnswer(): Answer {
  const sentence = 'No fault was tested: the budget ran out while the cluster was being read.';
  return createAnswer({
    label: 'Incomplete',
    gravity: 'unsure',
    sentence,
    do_this: { sentence: 'Search with a larger --budget.', gain: '', price: '', lines: [], command: '' },
  });
}

function buildAnswerWithoutFindings({ covered }: SearchResult, gaps: readonly string[]): Answer {
  const count = covered.reduce((sum, { tried }) => sum + tried, 0);
  const experiments = formatCounted(count, 'experiment');
  if (gaps.length === 0) {
    const sentence = `No weakness was found in ${experiments}.`;
    return createAnswer({ label: 'Nothing found', sentence });
  }
  const errors = countErrors(covered);
  if (errors > 0) return buildAnswerWithErrors(count, errors, gaps);
  const sentence =
    count === 0
      ? 'No fault was tested: not even one experiment with this cluster fits into the budget.'
      : `The search stopped after ${experiments}, which found no weakness.`;
  const advice = `Search with a larger --budget${count === 0 ? ', or with lower publishing rates' : ''}.`;
  const isCutShort = covered.some(({ what, tried, of }) => what !== OWN_FAULTS && tried < of);
  return createAnswer({
    label: 'Incomplete',
    gravity: 'unsure',
    sentence,
    why:
      count === 0
        ? 'Each experiment simulates every message, and a run without faults comes first.'
        : `It did not test ${list(gaps)}.`,
    do_this: isCutShort ? { sentence: advice, gain: '', price: '', lines: [], command: '' } : null,
  });
}

/** It has no advice, because a larger budget would only repeat the errors. */
function buildAnswerWithErrors(tried: number, errors: number, gaps: readonly string[]): Answer {
  const failed = `${formatCounted(errors, 'experiment')} ended with an error`;
  const sentence =
    tried === 0
      ? `No fault was tested: ${failed}.`
      : `${failed}, and ${formatCounted(tried, 'other')} found no weakness.`;
  return createAnswer({
    label: 'Incomplete',
    gravity: 'unsure',
    sentence,
    why: `The answer leaves out ${list(gaps)}.`,
  });
}

/** A share of the weaknesses, as the object of "prevents". */
function describeShare(some: number, findings: number): string {
  if (findings === 1) return 'the weakness';
  if (some < findings) return `${some} of the ${findings} weaknesses`;
  return findings === 2 ? 'both weaknesses' : `all ${findings} weaknesses`;
}

/** Adds what helps against the other findings, or against the only one if its advice is no cure. */
function addOtherRemedies(advice: Advice, { best, findings: { length: findings } }: SearchResult): Advice {
  const isComplete = findings === 1 && advice.kind !== 'mitigation';
  if (isComplete || best === null) return advice;

  const others = `To prevent ${describeShare(best.prevents.length, findings)}, use ${best.change}.${describeUnseen(best)}`;
  const steps = advice.step_table;
  return {
    ...advice,
    price: `${advice.price} ${others}`.trimStart(),
    ...(steps && { step_table: { ...steps, remarks: [...steps.remarks, others] } }),
  };
}

function describeUnseen({ unseen }: BestRemedy): string {
  return unseen === 0
    ? ''
    : ` With that change, single faults show ${formatCounted(unseen, 'weakness that was', 'weaknesses that were')} not seen before.`;
}

function buildAdvice(
  { best, unfinished, findings: { length: findings } }: SearchResult,
  command: string,
): Advice {
  if (best === null) {
    const isCutShort = unfinished.some((each) => each !== 'files');
    const sentence = isCutShort
      ? 'Search with a larger --budget to get a tested fix.'
      : 'None of the tested changes helped.';
    return { sentence, gain: '', price: '', lines: [], command };
  }
  const { prevents } = best;
  const prevented = describeShare(prevents.length, findings);
  return {
    sentence: `Use ${best.change}.`,
    gain: `This prevents ${prevented}.${describeUnseen(best)}`,
    price: describePrice(best),
    coverage: `${prevents.includes(0) ? '' : 'It does not prevent the worst one. '}Tested against ${formatCounted(best.tried, 'fault')}.`,
    lines: best.lines,
    command,
  };
}

/** Most changes in the table, and the longest name that fits there. */
const CHANGES_SHOWN = 2;
const CHANGE_CHARACTERS = 20;

/** The weaknesses, and which change prevents each. */
function buildTable({ findings, remedies }: SearchResult): AnswerTable {
  const shown = remedies.filter(({ change }) => change.length <= CHANGE_CHARACTERS).slice(0, CHANGES_SHOWN);
  const buildCell = (remedy: ClusterRemedy, nth: number) =>
    remedy.prevents.includes(nth)
      ? ({ value: 1, text: 'prevented', mark: 'better' } as const)
      : ({ value: 0, text: '-', mark: 'none' } as const);
  return {
    title: 'Weakness',
    columns: shown.map(({ change }) => change),
    rows: nameRows(findings).map((name, nth) => ({
      name,
      cells: shown.map((remedy) => buildCell(remedy, nth)),
      role: 'other',
      remark: '',
      set: [],
    })),
  };
}

/** One fault can do the same damage to several queues, or in several ways. */
function nameRows(findings: readonly SearchFinding[]): readonly string[] {
  const names = findings.map(
    ({ problem, placed }) => `${nameProblem(problem).label} ${describeWhen(placed)}`,
  );
  return names.map((name, nth) => {
    const { queues, hazard } = findings[nth]!.problem;
    const marks = [formatShortList(queues.map(quote), 1), hazard].filter((mark) => mark !== '');
    const isUnique = names.indexOf(name) === names.lastIndexOf(name);
    return isUnique || marks.length === 0 ? name : `${name} (${marks.join(', ')})`;
  });
}
