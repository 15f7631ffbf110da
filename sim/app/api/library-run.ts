/** A run as the library hands it out. The internal run stays behind it, for `findFix` and `renderReport`. */
import type { ReportForm } from '../../../reports/write-report.ts';
import type { JsonResult } from '../../analysis/result/json-result.ts';
import { writeResult } from '../../output/document/json/write-result.ts';
import { renderHtmlReport } from '../../runner/html-report.ts';
import type { RunOutcomes } from '../../engine/scenario-run.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { CheckedExpectation } from '../../analysis/result/checked-expectation.ts';
import type { Judgement } from '../../analysis/checks/expectations.ts';

export interface LibraryRun {
  /** What `watership run --json` prints. */
  readonly result: JsonResult;
  /** What became of each message for each subscriber. */
  readonly outcomes: RunOutcomes;
  /** What happened to the messages, and why, the worst first. */
  readonly verdictSentence: string;
  readonly causeSentences: readonly string[];
  /** The key events, at most fifteen. */
  readonly story: readonly { readonly timeUs: number; readonly sentence: string }[];
  /** Each expectation with its observed value. */
  readonly judgement: Omit<Judgement, 'checked'> & {
    readonly checked: readonly Omit<CheckedExpectation, 'key'>[];
  };
  /** The data for `renderReport`; null without `forReport`. */
  readonly report: object | null;
}

/** Keyed by the result, so that a copy of a run made by spreading it works too. */
const internalRuns = new WeakMap<JsonResult, ScenarioRun>();

export function toLibraryRun(run: ScenarioRun, outcomes: RunOutcomes, hasDetails = false): LibraryRun {
  const { verdictSentence, causeSentences, story, report } = run;
  const checked = run.judgement.checked.map(({ key: _key, ...check }) => check);
  const judgement = { ...run.judgement, checked };
  const result = writeResult(run.result, hasDetails);
  internalRuns.set(result, run);
  return { result, outcomes, verdictSentence, causeSentences, story, judgement, report };
}

/** Throws TypeError unless the library made the run. */
export function getInternalRun(run: LibraryRun): ScenarioRun {
  const internal = internalRuns.get(run?.result);
  if (internal === undefined)
    throw new TypeError('expected a run that simulate, findFix or rehearse has returned');
  return internal;
}

/**
 * Resolves with the HTML of a run that was made with `forReport`. The page shows `command` as the way to repeat the
 * run. A `static` report has no script. Rejects with RangeError if the run was made without `forReport`.
 */
export async function renderReport(
  run: LibraryRun,
  command = '',
  form: ReportForm = 'scripted',
): Promise<string> {
  return renderHtmlReport(getInternalRun(run), command, form);
}
