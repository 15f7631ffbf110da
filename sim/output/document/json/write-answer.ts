/** Writes the public form of an answer, for a run's result, `--answer json` and the reports of commands. */
import type { AdviceStep, StepEffect } from '../../../analysis/result/advice-steps.ts';
import type { Advice, AnyAnswer, RunAnswer, SetAnswer } from '../../../analysis/result/answer.ts';
import type {
  JsonAdvice,
  JsonAnswer,
  JsonCause,
  JsonHeadline,
  JsonLengthCell,
  JsonLengthMap,
  JsonProblem,
  JsonStep,
} from '../../../analysis/result/json-result.ts';
import type { ProblemCause } from '../../../analysis/result/problems.ts';
import { formatAssumed } from '../../words/assumed.ts';
import { wordAdvice } from '../../fix-text/worded-advice.ts';
import { omitRecovery } from '../advice-steps.ts';
import { listAdviceCaveats } from '../advice.ts';
import { listRemains } from '../comparison.ts';
import type { LengthCell, LengthMap } from '../../../analysis/result/length-map.ts';

/** The result of a command, with the public form of its answer, and of that in its `data`. */
export type Published<Result> = Result extends { readonly headline: unknown }
  ? Result
  : Result extends { readonly answer: infer Given }
    ? Omit<Result, 'answer' | 'data'> & {
        readonly headline: JsonHeadline | Extract<Given, null>;
        readonly answer: JsonAnswer | Extract<Given, null>;
      } & (Result extends { readonly data: infer Data } ? { readonly data: Published<Data> } : unknown)
    : Result;

/** Leaves alone what has no answer, or has a `headline` already. */
export function publishAnswers<Result extends object>(result: Result): Published<Result> {
  const { answer, data, headline } = result as {
    answer?: AnyAnswer | null;
    data?: object;
    headline?: unknown;
  };
  if (answer === undefined || headline !== undefined) return result as Published<Result>;
  return {
    ...result,
    headline: answer && writeHeadline(answer),
    answer: answer && writeAnswer(answer),
    ...(data && { data: publishAnswers(data) }),
  } as Published<Result>;
}

export function writeHeadline(answer: AnyAnswer): JsonHeadline {
  const { label, sentence, gravity } = answer;
  const first = 'statements' in answer ? answer.statements[0] : undefined;
  const kind = 'kind' in answer && answer.kind;
  return { label, sentence: first?.text ?? sentence, ...(kind && { kind }), gravity };
}

/** `notes` are further caveats. */
export function writeAnswer(answer: AnyAnswer, notes: readonly string[] = []): JsonAnswer {
  const { why, do_this: advice } = answer;
  const isOfRun = 'problems' in answer;
  const assumed = formatAssumed(answer);
  const caveats = [
    assumed && `Assumed: ${assumed}`,
    ...answer.caveats,
    ...notes,
    isOfRun && answer.claims?.find(({ kind }) => kind === 'worse')?.text,
    ...listAdviceCaveats(advice),
    'not_covered' in answer && answer.not_covered,
  ];
  return {
    ...(isOfRun ? { problems: writeProblems(answer) } : { why }),
    ...(isOfRun && answer.split_brains && { split_brains: answer.split_brains }),
    do_this: advice && writeAdvice(advice),
    caveats: [...new Set(caveats.flatMap((text) => text || []))],
    ...(!isOfRun && answer.table && { table: answer.table }),
    ...('remarks' in answer && writeSetFields(answer)),
  };
}

function writeSetFields({ remarks, length_map: map, hit_services: hits }: SetAnswer): Partial<JsonAnswer> {
  return {
    ...(remarks.length > 0 && { remarks }),
    ...(map && { length_map: writeLengthMap(map) }),
    ...(hits && { hit_services: hits }),
  };
}

function writeLengthMap({ placements, ...map }: LengthMap): JsonLengthMap {
  return {
    ...map,
    rows: map.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => (cell ? writeLengthCell(cell) : null)),
      not_run: [...row.cells.keys()].filter((nth) => row.cells[nth] === undefined),
    })),
    ...(placements && {
      placements: placements.map(({ changesChoice: _changesChoice, ...moved }) => ({
        ...writeLengthMap(moved),
        weakRow: moved.weakRow,
      })),
    }),
  };
}

function writeLengthCell({ scorecard, run: { seed, set, command, why } }: LengthCell): JsonLengthCell {
  return { scorecard, seed, set, command, why };
}

export function writeProblems({
  problems = [],
  chain,
  lead,
}: Partial<Pick<RunAnswer, 'problems' | 'chain' | 'lead'>>): readonly JsonProblem[] {
  const explained = problems.findIndex(({ key, in_chain: inChain }) =>
    lead ? key === lead.problem : inChain,
  );
  const links = chain?.links.flatMap(({ key, time, kind, text, settings }) =>
    key ? { time, kind, text, settings } : [],
  );
  return problems.map(
    ({ in_chain: _inChain, headline: _headline, recorded_seconds: _recorded, causes, ...problem }, nth) => ({
      ...problem,
      causes: causes.map(writeCause),
      ...(nth === explained && links && { chain: links }),
    }),
  );
}

function writeCause({
  kind,
  text,
  decided_by: before,
  count,
  settings,
  faults,
  second_cause: second,
  hazard,
  rule,
}: ProblemCause): JsonCause {
  return {
    kind,
    text: before === undefined ? text : `${before.text} ${text}`,
    ...(count !== undefined && { count }),
    settings: [...(before?.settings ?? []), ...settings],
    faults,
    ...(second && { second_cause: second }),
    ...(hazard && hazard !== 'unexplained' && { hazard }),
    ...(rule && { rule }),
  };
}

function writeAdvice(advice: Advice): JsonAdvice {
  const { kind = 'untested', sentence, first_step: recovery, step_table: table, other_runs: others } = advice;
  const { set = [], command, lines, diff, migrations, choice } = advice;
  const worded = table && wordAdvice(advice, table);
  return {
    kind,
    sentence,
    ...(recovery && { recovery }),
    steps: table ? table.rows.map(writeStep) : listPlainSteps(advice),
    remarks: worded ? [...worded.opening, ...worded.remarks] : [],
    still_open: worded?.open ?? listRemains(advice),
    ...(others && {
      other_runs: {
        title: others.title,
        rows: others.rows.map(({ label, before, after }) => ({
          label,
          before: before.value,
          after: after.value,
        })),
      },
    }),
    ...(advice.check?.passes !== undefined && { passes_check: advice.check.passes }),
    set,
    command,
    lines,
    ...(diff && { diff }),
    ...(migrations && { migrations }),
    ...(choice && { choice }),
  };
}

function writeStep({
  instruction,
  needs_code: needsCode,
  role,
  note,
  changes,
  effects,
}: AdviceStep): JsonStep {
  const listChanges = (side: 'gains' | 'costs') =>
    effects.flatMap((effect) => effect[side].map((change) => ({ ...change, ...nameRun(effect) })));
  return {
    instruction,
    needs_code: needsCode === true,
    is_optional: role === 'optional',
    note,
    changes,
    gains: listChanges('gains'),
    costs: listChanges('costs'),
  };
}

function nameRun({ fault, is_light: isLight }: StepEffect): Pick<StepEffect, 'fault' | 'is_light'> {
  return { ...(fault !== undefined && { fault }), ...(isLight && { is_light: isLight }) };
}

/** Advice that no search has divided into steps is a single one. */
function listPlainSteps(advice: Advice): readonly JsonStep[] {
  const { sentence, gain, price, coverage = '', set = [], kind } = omitRecovery(advice);
  if (sentence === '' || kind === 'no_change') return [];
  const note = [gain, price, coverage].filter((text) => text !== '').join(' ');
  return [
    {
      instruction: sentence,
      needs_code: false,
      is_optional: false,
      note,
      changes: set,
      gains: [],
      costs: [],
    },
  ];
}
