/** One run: what failed, the answer, how to repeat the run, and its details. */
import { shortenTexts } from '../../../../reports/data/short-names.ts';
import type { RecoveryPlan } from '../../../analysis/result/recovery.ts';
import type { Failure, RunResult } from '../../../analysis/result/result.ts';
import { describeLines } from '../../../output/document/tried-changes.ts';
import { describeChangeInFull } from '../../../output/document/advice.ts';
import {
  type Blocks,
  firstScreen,
  flatten,
  keepFirst,
  only,
  TERMINAL,
  topic,
} from '../../../output/document/blocks.ts';
import type { Document } from '../../../output/document/document.ts';
import { describeWorseRun, pointToNext } from '../../../output/document/first-screen.ts';
import { describeRecovery, describeRunbook } from '../../../output/document/recovery.ts';
import {
  describeConclusion,
  describeReasons,
  describeWhatHappened,
} from '../../../output/document/run-answer.ts';
import {
  announceFailure,
  describeNotJudged,
  FAILURES_MAX,
  listRunFailures,
  omitRepetitions,
} from './failures.ts';
import { describeRunDetails, type RunSetting } from './run-details.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';

export interface RunDocumentOptions extends RunSetting {
  /** `Next` is printed later, once the files are written. */
  readonly writesFiles: boolean;
  /** A command for `Next`, if there is no patch to save. */
  readonly nextCommand?: string;
  /** True if `describeRunHead` was printed before the reruns. */
  readonly omitsHead?: boolean;
  /** True if `describeRunWhy` was printed before the search for a fix. */
  readonly omitsWhy?: boolean;
  /** The same for `describeRunRecovery`. */
  readonly omitsRecovery?: boolean;
  /** The line that would accept a failed check. */
  readonly acceptance?: Blocks;
  /** The line about a check that has passed. */
  readonly pass?: Blocks;
}

/** What the first run decides: failed expectations and the line that accepts them, the headline and the timeline. */
export function describeRunHead(
  result: RunResult,
  file: string,
  setFailures: readonly Failure[],
  acceptance: Blocks,
): Blocks {
  const failures = omitRepetitions([...listRunFailures(result), ...setFailures]).map((each) =>
    announceFailure(each, file),
  );
  return [
    keepFirst(failures, FAILURES_MAX),
    only(TERMINAL, acceptance),
    describeWhatHappened(shortenNodeNames(result)),
  ];
}

/** Reruns can clear a fault, so this waits for them. */
export function describeRunWhy(result: RunResult): Blocks {
  return describeReasons(shortenNodeNames(result));
}

function shortenNodeNames(result: RunResult): RunResult {
  const { answer, lanes, nodes } = result;
  return { ...result, ...shortenTexts({ answer, lanes }, Object.keys(nodes)) };
}

/** Follows "Why" directly, because it is known long before the fix. */
export function describeRunRecovery(plan: RecoveryPlan | undefined, { nodes }: RunResult): Blocks {
  return plan && describeRecovery(shortenTexts(plan, Object.keys(nodes)));
}

export function buildRunDocument(run: ScenarioRun, options: RunDocumentOptions): Document {
  const { file, rerun, setFailures, notJudged, writesFiles, omitsHead = false } = options;
  const { result } = run;
  const answer = shortenTexts(result.answer, Object.keys(result.nodes));
  return {
    title: result.scenario,
    rerun,
    blocks: flatten(
      firstScreen(
        !omitsHead && describeRunHead(result, file, setFailures, options.acceptance),
        !options.omitsWhy && describeRunWhy(result),
        !options.omitsRecovery && describeRunRecovery(result.answer.do_this?.first_step, result),
        describeWorseRun(answer),
        describeConclusion({ ...result, answer }, { omitsRecovery: true }),
        describeChangeInFull(result.answer.do_this, answer.do_this),
        only(TERMINAL, describeNotJudged(notJudged, file), options.pass),
        !writesFiles && pointToNext(answer.do_this, {}, { rerun, first: options.nextCommand }),
        only('markdown', topic('Lines to copy', describeLines(answer.do_this?.lines))),
      ),
      only(
        'full',
        describeRunbook(result.answer.do_this?.first_step),

        describeRunDetails(run, options),
      ),
    ),
  };
}
