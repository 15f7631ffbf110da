/** The steps of a tested fix in words. Test reports store this form, and every renderer prints it. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { AdviceStep, StepTable } from '../../analysis/result/advice-steps.ts';
import type { Advice, AdviceLine } from '../../analysis/result/answer.ts';
import type { OtherRuns } from '../../analysis/result/other-runs.ts';
import { measureProblem, type ProblemChange, isBadEnding } from '../../analysis/result/problems.ts';
import { changesCheck } from '../../scenario/settings/check-keys.ts';
import { summariseOtherRuns } from '../scorecard/other-runs-words.ts';
import { type ChangeLine, groupAlike, groupByWording, listChangeLines } from '../words/change-lines.ts';
import { formatShortList, list, quote } from '../../text/phrases.ts';
import {
  formatProblemSizes,
  identifyWording,
  labelProblems,
  nameProblems,
  describeProblemChange,
} from '../words/problem-words.ts';
import { readVocabulary, type Vocabulary, AMQP_091_WORDS } from '../words/vocabulary.ts';
import { explainProblems, type WhyBlock } from '../words/why-blocks.ts';

export interface WordedAction {
  readonly text: string;
  /** Such as `code` or `optional`. Empty for a required setting. */
  readonly mark: string;
  /** The lines of a framework's configuration, each with its file. */
  readonly lines: readonly string[];
}

export interface WordedStep {
  /** A step has several actions if they only work together. */
  readonly actions: readonly WordedAction[];
  /** What it takes or costs that no run shows. It may be empty. */
  readonly note: string;
  readonly changes: readonly ChangeLine[];
  /** All steps so far, as arguments of `--set`. */
  readonly set: readonly string[];
}

export interface WordedAdvice {
  /** What comes before the steps, in a sentence each. */
  readonly opening: readonly string[];
  readonly steps: readonly WordedStep[];
  readonly remarks: readonly string[];
  /** The table for `--details` and pages. A row without figures is the heading of those after it. */
  readonly rows: readonly { readonly label: string; readonly now: string; readonly fixed: string }[];
  /** The problems that remain after all steps, in a sentence or two each. */
  readonly open: readonly string[];
}

const UNNAMED_MAX = 20;
const ROWS_MAX = 6;
/** Further problems that remain are listed without their causes. */
const EXPLAINED_MAX = 3;

/** Words a tested fix. `open` has the sentences on what remains in other runs, by default from the advice's claims. */
export function wordAdvice(
  advice: Advice,
  table: StepTable,
  open = listOpenClaims(advice, table),
): WordedAdvice {
  const { rows: steps, remaining = [], open: problems = [], unhelped, replay } = table;
  const words = readVocabulary([table]);
  const explained = problems.filter(({ is_explained: isKnown }, nth) => !isKnown && nth < EXPLAINED_MAX);
  // An ending that the fix does not help against is not listed again, because the opening names it.
  const listed = problems.flatMap((each) =>
    explained.includes(each) || (isBadEnding(each.problem.kind) && each.problem.key === unhelped?.key)
      ? []
      : each.problem,
  );
  const labels = [...groupBy(listed, identifyWording).values()].map((alike) => {
    const { kind } = alike[0]!;
    return (
      nameProblems(alike, { words }) + (isBadEnding(kind) ? '' : ` (${formatProblemSizes(kind, alike)})`)
    );
  });
  const stillOpen = [
    ...(labels.length > 0 ? [`${list(labels)}.`] : []),
    ...problems.flatMap((each) => {
      const cause = explained.includes(each) ? formatBlock(explainProblems([each.problem], { words })) : '';
      return `${cause} ${each.way_out ?? ''}`.trim() || [];
    }),
  ];
  const left = (advice.claims ?? []).flatMap(({ kind, text, measure, is_own: isOwn }) =>
    kind === 'remains' && !isOwn && !open.includes(text) ? measure : [],
  );
  const isWorse = ({ before, after }: ProblemChange): boolean =>
    measureProblem(after) > measureProblem(before);
  // A row for several services shows ranges, so rows are merged only as far as the room requires.
  const groups =
    [groupAlike(remaining), groupAlike(remaining, ['after'])].find(({ length }) => length <= ROWS_MAX) ??
    groupByWording(remaining);
  return {
    opening: [
      ...(advice.check?.passes === false ? [advice.check.sentence] : []),
      ...(unhelped ? [`The fix does not help against ${nameProblems([unhelped], { words })}.`] : []),
      ...(replay === undefined ? [] : [replay]),
    ],
    steps: [
      ...steps.map((step, nth) => wordStep(step, nth, advice.lines, table, words)),
      ...wordChoice(advice, words),
    ],
    remarks: [
      ...table.remarks,
      ...describeOverall(table, words),
      ...(advice.other_runs ? [summariseOtherRuns(advice.other_runs, left)] : []),
      ...(advice.check && advice.check.passes !== false ? [advice.check.sentence] : []),
    ],
    rows: [
      ...groups
        .toSorted((a, b) => Number(b.some(isWorse)) - Number(a.some(isWorse)))
        .map((changes) => {
          const format = (side: 'before' | 'after'): string =>
            formatProblemSizes(
              changes[0]!.kind,
              changes.map((each) => each[side]),
            );
          return { label: labelProblems(changes, { words }), now: format('before'), fixed: format('after') };
        }),
      ...(advice.other_runs ? listOtherRunRows(advice.other_runs) : []),
    ],
    open: [...stillOpen, ...open],
  };
}

/** The values that are left to the user, as steps. */
export function wordChoice(
  { choice_steps: steps = [] }: Advice,
  words = AMQP_091_WORDS,
): readonly WordedStep[] {
  return steps.map(({ instruction, note, effects, set }) => ({
    actions: [{ text: instruction.slice(0, -1), mark: 'your choice, not in the patch', lines: [] }],
    note,
    changes: listChangeLines(effects, words),
    set,
  }));
}

/** States the changes of the user's run whose final size no step shows. */
function describeOverall({ overall, rows }: StepTable, words: Vocabulary): readonly string[] {
  const stated = rows
    .flatMap(({ effects }) => effects)
    .filter(({ fault, is_light: isLight }) => fault === undefined && !isLight)
    .flatMap(({ costs }) => costs);
  const isStated = ({ key, after }: ProblemChange): boolean =>
    stated.some((cost) => cost.key === key && measureProblem(cost.after) === measureProblem(after));
  const { gains = [], costs = [] } = overall ?? {};
  const clauses = [gains, costs.filter((cost) => !isStated(cost))]
    .flatMap((changes) => groupByWording(changes))
    .map((alike) => describeProblemChange(alike, { words }));
  return clauses.length === 0 ? [] : [`With the whole fix, ${clauses.join('; ')}.`];
}

/** A block of "Why" on one line. Of a wait, it has only the longest part. */
export function formatBlock({ titles, lines, wait }: WhyBlock): string {
  const title = titles.join('. ');
  const causes = lines.filter(({ moment }) => moment === '').map(({ text }) => text);
  const [longest, another] = wait?.parts.toSorted((a, b) => b.seconds - a.seconds) ?? [];
  if (longest === undefined) return causes.length === 0 ? `${title}.` : `${title}: ${causes.join(' ')}`;
  return [`${title}, ${another ? `${longest.length} of it ` : ''}${longest.text}.`, ...causes].join(' ');
}

/**
 * Lists the claims about what remains, without those that are stated elsewhere: problems of the user's run, and the
 * ordinary waits, refusals and duplicates of other runs.
 */
function listOpenClaims({ claims = [] }: Advice, { open }: StepTable): readonly string[] {
  return claims.flatMap(
    ({ kind, text, measure, is_own: isOwn, is_trade_off: isNew, value, way_out: wayOut }) => {
      const isPlainWait = measure === 'outage' && value !== null && wayOut === undefined;
      const isMinor = (measure === 'refused' || measure === 'duplicates' || isPlainWait) && !isNew;
      const isStated = open !== undefined && (isOwn ? measure !== 'at_stake' : isMinor);
      return kind === 'remains' && !isStated ? text : [];
    },
  );
}

function listOtherRunRows({ title, rows }: OtherRuns): WordedAdvice['rows'] {
  const isWorse = ({ before, after }: OtherRuns['rows'][number]): boolean =>
    (after.value ?? Infinity) > (before.value ?? Infinity);
  const shown = rows
    .filter(({ before, after }) => before.value !== 0 || after.value !== 0)
    .toSorted((a, b) => Number(isWorse(b)) - Number(isWorse(a)))
    .map(({ label, before, after }) => ({ label, now: before.text, fixed: after.text }));
  return [
    { label: `${title}${shown.length === 0 ? ', none loses messages' : ':'}`, now: '', fixed: '' },
    ...shown,
  ];
}

function wordStep(
  step: AdviceStep,
  nth: number,
  lines: readonly AdviceLine[],
  table: StepTable,
  words: Vocabulary,
): WordedStep {
  const { parts, effects, run, note, role, reason } = step;
  // Only the lines of frameworks are shown, because the patch has all others and cannot show a framework's syntax.
  const ofFrameworks = lines.filter(({ place, file }) => place === 'clients' && file !== undefined);
  const isLast = (label: string): boolean => step === table.rows.at(-1) && label === parts.at(-1)!.label;
  const changes = [...listChangeLines(effects, words), ...listMetricLines(table, nth)];
  const actions = parts.map((part): WordedAction => {
    const { label, instruction, needs_code: needsCode, unnamed } = part;
    const isOfOperator = part.changes.length > 0 && part.changes.every(changesCheck);
    const names = unnamed?.map(quote) ?? [];
    const named = names.length > UNNAMED_MAX ? formatShortList(names, UNNAMED_MAX) : list(names);
    // The reason is added if the step has no figures, as when it only guards against other faults.
    const purpose = changes.length === 0 && parts.length === 1 && reason !== '' ? `, ${reason}` : '';
    return {
      text: `${instruction.slice(0, -1)}${purpose}${unnamed ? `: ${named}` : ''}`,
      mark: [needsCode && 'code', role !== 'cure' && role, isOfOperator && 'not in the patch']
        .filter(Boolean)
        .join(', '),
      lines: ofFrameworks.flatMap(({ file, text, steps }) =>
        (steps ? steps[0] === label : isLast(label)) ? `${file}: ${text}` : [],
      ),
    };
  });
  const unsettled = run?.is_unsettled ? 'Its run had not settled at the end, so it has no figures.' : '';
  return { actions, note: `${note} ${unsettled}`.trim(), changes, set: step.set };
}

/** Words the change of a figure that is not among the problems, such as a percentile that an expectation limits. */
function listMetricLines({ as_written: asWritten, rows }: StepTable, nth: number): readonly ChangeLine[] {
  const [before, after] = [nth === 0 ? asWritten : rows[nth - 1]!.run, rows[nth]!.run];
  const [from, to] = [before?.other_metric, after?.other_metric];
  // The figure is left out beside a gain in lateness, which says the same as a lower latency.
  const isStated = rows[nth]!.effects.some(({ gains }) => gains.some(({ kind }) => kind === 'late'));
  if (!from || !to || from.text === to.text || isStated || before?.is_unsettled || after?.is_unsettled)
    return [];
  const isGain = from.value === null || to.value === null ? null : to.value < from.value;
  return [{ is_gain: isGain, text: `${from.name}: ${from.text} → ${to.text}`, run: '' }];
}
