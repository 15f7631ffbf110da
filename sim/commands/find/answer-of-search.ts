/** The answer of a search: the worst finding, its fix, and the change that prevents the most findings. */
import type { BestRemedy, ClusterRemedy } from './cluster-remedies.ts';
import { OWN_FAULTS } from './own-faults.ts';
import type { SearchResult } from './search.ts';
import { createAnswer } from '../../output/words/create-answer.ts';
import type { Advice, ToolAnswer, AnswerTable } from '../../analysis/result/answer.ts';
import { formatCounted, formatShortList, list, quote } from '../../text/phrases.ts';
import { describePrice, describeUnfinished, describeWhen, nameProblem, formatFinding } from './wording.ts';
import { countErrors } from './try-all.ts';
import type { SearchFinding } from './search-findings.ts';
import { losesMessages } from '../../analysis/problems/problem-traits.ts';
import { getFindingKind } from '../../output/words/finding-kinds.ts';
import { rateProblem } from './counted-problem.ts';
import { collectAssumed, type WithGuesses } from '../../output/words/assumed.ts';

interface SearchContext {
  /** The tested advice for the worst finding. */
  readonly ofWorst: Advice | null;
  /** The search with the best change; empty if there is no scenario file to search again. */
  readonly command: string;
  /** What the search did not test. */
  readonly gaps: readonly string[];
  readonly scenario?: WithGuesses;
  /** The caveats about what was searched, which come before those about its result. */
  readonly ofPlan?: readonly string[];
  /** The caveats about faults and bugs that no search covers, which come last. */
  readonly ofScope?: readonly string[];
}

export function buildSearchAnswer(found: SearchResult, context: SearchContext): ToolAnswer {
  const { gaps, scenario, ofPlan = [], ofScope = [] } = context;
  const hasFindings = found.findings.length > 0;
  return createAnswer({
    ...(hasFindings ? concludeFindings(found, context) : concludeWithoutFindings(found, gaps)),
    ...collectAssumed([scenario]),
    caveats: [
      ...ofPlan,
      ...(hasFindings && gaps.length > 0
        ? ['The search is incomplete, so there may be more weaknesses.']
        : []),
      ...(hasFindings ? describeUnfinished(found) : []),
      ...ofScope,
    ],
  });
}

type SearchConclusion = Pick<ToolAnswer, 'label' | 'sentence'> &
  Partial<Omit<ToolAnswer, 'assumed' | 'caveats'>>;

function concludeFindings(found: SearchResult, { ofWorst, command }: SearchContext): SearchConclusion {
  const { findings } = found;
  const worst = findings[0]!;
  const { problem } = worst;
  const more = findings.length === 1 ? '' : ` This is the worst of ${findings.length} weaknesses.`;
  return {
    label: getFindingKind(problem).label,
    gravity: rateProblem(problem) === 'critical' ? 'bad' : 'unsure',
    heading: `${formatFinding(worst)}.`,
    sentence: `${formatFinding(worst)}.${more}`,
    ...(losesMessages(problem) && problem.messages > 0 && { tone: 'lost' }),
    ...(problem.kind === 'duplicates' && { tone: 'duplicated' }),
    why: problem.plainSentence ?? problem.sentence,
    do_this: ofWorst?.sentence ? addOtherRemedies(ofWorst, found) : buildAdvice(found, command),
    ...(findings.length > 1 && { table: buildTable(found) }),
  };
}

export function buildUnreadAnswer(): ToolAnswer {
  const sentence = 'No fault was tested: the budget ran out while the cluster was being read.';
  return createAnswer({
    label: 'Incomplete',
    gravity: 'unsure',
    sentence,
    do_this: { sentence: 'Search with a larger --budget.', gain: '', price: '', lines: [], command: '' },
  });
}

function concludeWithoutFindings({ covered }: SearchResult, gaps: readonly string[]): SearchConclusion {
  const count = covered.reduce((sum, { tried }) => sum + tried, 0);
  const experiments = formatCounted(count, 'experiment');
  if (gaps.length === 0) {
    const sentence = `No weakness was found in ${experiments}.`;
    return { label: 'Nothing found', sentence };
  }
  const errors = countErrors(covered);
  if (errors > 0) return concludeWithErrors(count, errors, gaps);
  const sentence =
    count === 0
      ? 'No fault was tested: not even one experiment with this cluster fits into the budget.'
      : `The search stopped after ${experiments}, which found no weakness.`;
  const advice = `Search with a larger --budget${count === 0 ? ', or with lower publishing rates' : ''}.`;
  const isCutShort = covered.some(({ what, tried, of }) => what !== OWN_FAULTS && tried < of);
  return {
    label: 'Incomplete',
    gravity: 'unsure',
    sentence,
    why:
      count === 0
        ? 'Each experiment simulates every message, and a run without faults comes first.'
        : `It did not test ${list(gaps)}.`,
    do_this: isCutShort ? { sentence: advice, gain: '', price: '', lines: [], command: '' } : null,
  };
}

/** It has no advice, because a larger budget would only repeat the errors. */
function concludeWithErrors(tried: number, errors: number, gaps: readonly string[]): SearchConclusion {
  const failed = `${formatCounted(errors, 'experiment')} ended with an error`;
  const sentence =
    tried === 0
      ? `No fault was tested: ${failed}.`
      : `${failed}, and ${formatCounted(tried, 'other')} found no weakness.`;
  return {
    label: 'Incomplete',
    gravity: 'unsure',
    sentence,
    why: `The answer leaves out ${list(gaps)}.`,
  };
}

/** A share of the findings, as the object of "prevents". */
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

/** The findings, and which change prevents each. */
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
