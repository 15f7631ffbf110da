/**
 * Recognises the hazards that a scenario can `accept`. Each is matched by its recorded cause, so accepting it hides no
 * other damage.
 */
import type { CitedHazard } from '../../catalog/rules/hazard-id.ts';
import type { StandardPractice } from '../../catalog/rules/practices.ts';
import type { MeasuredWaitCause } from '../result/wait-cause.ts';
import type { ScorecardColumn } from '../scorecard/scorecard.ts';
import { outlastsClients } from '../causes/waits/client-endings.ts';
import type { AnalysedResult } from '../result/result.ts';
import { type UnavoidableHazardName, unavoidableHazardNames } from '../../scenario/results.ts';
import { type AnalysedProblem, listCauses, selectColumn } from './problem.ts';
import { type CheckedExpectation, listCheckedColumns } from '../result/checked-expectation.ts';
import type { Expectations } from '../../scenario/expect-model.ts';

interface RunWithProblems {
  readonly result: AnalysedResult;
  readonly problems: readonly AnalysedProblem[];
}

/** A wait cause, or the messages of a problem, with the kinds of their recorded causes. */
interface LastingDamage {
  readonly waitCause?: MeasuredWaitCause;
  readonly causeKinds: readonly string[];
  readonly isStuck?: boolean;
}

interface UnavoidableHazard {
  readonly explains?: (damage: LastingDamage, run: RunWithProblems) => boolean;
  /** The cause of the losses that accepting this hazard allows. If absent, no loss is allowed. */
  readonly lossCause?: CitedHazard;
  /** The practice with which it does less damage to messages, or none. */
  readonly lessenedBy?: StandardPractice;
}

export const unavoidableHazards: Readonly<Record<UnavoidableHazardName, UnavoidableHazard>> = {
  mnesia_split_brain: {
    explains: (damage, run) => isUnhandledSplit(damage) || isStrandedBySplit(damage, run),
    lessenedBy: 'quorum_queue',
  },
  stalled_quorum_consumer: {
    explains: (damage) => hasOnlyCauses(damage, ['deliveriesLost']),
  },
  stalled_stream_client: {
    explains: (damage) => hasOnlyCauses(damage, ['forgottenByStream', 'writerMoved', 'writer_of_the_past']),
  },
  too_few_nodes: {},
  duplicate_federation_link: {
    lossCause: 'HAZ-93',
  },
  mirror_confirms_before_pause: {
    lossCause: 'HAZ-90',
    lessenedBy: 'quorum_queue',
  },
};

/** The races that a pausing strategy or autoheal can lose. `ignore` does not try, so it is not among them. */
const SPLIT_RACES: readonly CitedHazard[] = ['HAZ-60', 'HAZ-61', 'HAZ-64', 'HAZ-78'];

function isUnhandledSplit({ waitCause }: LastingDamage): boolean {
  return (
    (waitCause?.kind === 'partitioned' || waitCause?.kind === 'cluster_split') &&
    SPLIT_RACES.includes(waitCause.hazard)
  );
}

/** The clients of a mirrored queue wait for the other side of such a split. */
function isStrandedBySplit(damage: LastingDamage, { problems }: RunWithProblems): boolean {
  const splits = listWaitCauses(selectColumn(problems, 'ends')).filter(isUnhandledSplit);
  const ofSplits = damage.isStuck ? splits.flatMap(({ causeKinds }) => causeKinds) : [];
  return (
    splits.length > 0 &&
    hasOnlyCauses(damage, ['onOtherSide', 'declaredTwice', 'mirrorNeverConfirms', ...ofSplits])
  );
}

function hasOnlyCauses({ causeKinds }: LastingDamage, kinds: readonly string[]): boolean {
  return causeKinds.length > 0 && causeKinds.every((kind) => kinds.includes(kind));
}

/** The hazards that together explain all of a column. Empty if any part of it has another cause. */
export function findColumnHazards(
  run: RunWithProblems,
  column: ScorecardColumn,
): readonly UnavoidableHazardName[] {
  const names =
    column === 'lost'
      ? nameLosses(run)
      : listLastingDamage(run, column).map((damage) =>
          unavoidableHazardNames.find((name) => unavoidableHazards[name].explains?.(damage, run)),
        );
  return names.every((name) => name !== undefined) ? [...new Set(names)] : [];
}

/** Lists the hazards that explain these columns of the scorecard. Empty if any column is unexplained. */
export function findHazardsOfColumns(
  run: RunWithProblems,
  columns: readonly ScorecardColumn[],
): readonly UnavoidableHazardName[] {
  const names = columns.map((column) => findColumnHazards(run, column));
  return names.every((own) => own.length > 0) ? [...new Set(names.flat())] : [];
}

/** The hazards under `accept` that cover a failed check. Empty if any part of its damage has another cause. */
export function findAcceptedHazards(
  run: RunWithProblems,
  check: Pick<CheckedExpectation, 'column' | 'service'>,
  expect: Expectations | null,
): readonly UnavoidableHazardName[] {
  const accepted = expect?.survival?.accepted ?? [];
  const hazards = accepted.length === 0 ? [] : findHazardsOfColumns(run, listCheckedColumns(check));
  return hazards.every((name) => accepted.includes(name)) ? hazards : [];
}

/** The name for each cause of lost messages. Empty unless the recorded causes account for all of them. */
function nameLosses({ problems, result }: RunWithProblems): readonly (UnavoidableHazardName | undefined)[] {
  const losses = selectColumn(problems, 'lost');
  const causes = listCauses(losses);
  const explained = causes.reduce((sum, { messages }) => sum + messages, 0);
  if (explained < result.scorecard.lost || losses.some((loss) => loss.evidence.lacksCause)) return [];
  return causes.map(({ hazard }) =>
    unavoidableHazardNames.find((name) => unavoidableHazards[name].lossCause === hazard),
  );
}

/**
 * Lists the causes of the lasting damage in a column of the scorecard: a bad ending, stuck or unconfirmed messages, or
 * clients that never recover. Empty for other columns.
 */
function listLastingDamage(
  { problems, result }: RunWithProblems,
  column: ScorecardColumn,
): readonly LastingDamage[] {
  if (column === 'ends') return listWaitCauses(selectColumn(problems, column));
  if (column === 'stuck' || column === 'unconfirmed')
    return selectColumn(problems, column).flatMap((problem) => {
      const { causes, lacksCause } = problem.evidence;
      const causeKinds = lacksCause ? [] : causes.map(({ kind }) => kind);
      return [{ causeKinds, isStuck: column === 'stuck' }, ...listWaitCauses([problem])];
    });
  const isOfClients =
    column === 'not_recovered' || (column === 'outage' && result.scorecard.outage.end === 'never');
  return isOfClients ? listWaitCauses(problems).filter(({ waitCause }) => outlastsClients(waitCause!)) : [];
}

function listWaitCauses(problems: readonly AnalysedProblem[]): readonly LastingDamage[] {
  return problems
    .flatMap(({ evidence }) => evidence.waitCauses)
    .map((waitCause) => ({
      waitCause,
      causeKinds: waitCause.reasonKind === undefined ? [] : [waitCause.reasonKind],
      isStuck: waitCause.messages > 0,
    }));
}
