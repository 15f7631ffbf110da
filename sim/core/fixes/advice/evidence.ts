/** Collects the runs of exactly the advised change, each with its command, and makes the claims that they support. */
import type { Claim, RunWithScorecard } from '../../analysis/result/claim.ts';
import {
  findGroupColumn,
  findWorseKind,
  isSerious,
  measureScorecard,
  type Scorecard,
  hasImpact,
  seriousColumns,
} from '../../analysis/verdict/index.ts';
import { formatCounted } from '../../analysis/words/phrases.ts';
import { markMoreTraffic } from '../../experiments/fault-lengths.ts';
import { formatChanges } from './alternatives.ts';
import type { FixCheck } from './checks.ts';
import { type Edits, listChanges, sparesNodes } from '../edits/edit.ts';
import {
  claimChecked,
  claimRemains,
  claimShownHazard,
  claimUntouched,
  type FixedRun,
  listWaysOut,
} from './fix-claims.ts';
import type { Judge } from '../acceptance/judge.ts';
import { listShortages } from '../trials/affected.ts';
import { listFailureChanges } from '../trials/other-failures.ts';
import { endsBadly, openEnd, type RaceCase } from '../trials/races.ts';
import type { FoundFix } from '../search/search.ts';
import {
  CASE_SEED,
  joinSteps,
  type ScenarioRunner,
  type Steps,
  type Trial,
  type TrialCase,
} from '../trials/trials.ts';
import { isQuotable } from '../../analysis/result/skipped-steps.ts';
import { nameFailure, nameVariedFault, specifyFault } from '../trials/fault-names.ts';
import type { StepMeasure } from '../../analysis/result/advice-steps.ts';
import type { TradeOff } from '../acceptance/trade-offs.ts';

export interface FixEvidence {
  readonly claims: readonly Claim[];
  /** What the runs could not show. */
  readonly caveats: readonly string[];
  /** A case in which the cluster loses a race of its partition handling; null if no run did. */
  readonly lostRace: TrialCase | null;
}

interface CaseRun extends FixedRun {
  readonly isQuotable: boolean;
  readonly each: TrialCase;
}

export class EvidenceCollector {
  constructor(
    private readonly judge: Judge,
    private readonly runner: ScenarioRunner,
    private readonly found: Pick<FoundFix, 'races' | 'raced'>,
    private readonly edits: Edits,
  ) {}

  /** `goal` is what the first step gains in. */
  *collect(
    checks: readonly FixCheck[],
    tradeOffs: readonly TradeOff[],
    goal?: StepMeasure,
  ): Steps<FixEvidence> {
    const { judge, edits } = this;
    const { pairs, reason, decisive, gain } = yield* judge.assess(edits);
    const varied = pairs.map(({ each, after }) =>
      this.record(after, each, nameVariedFault(judge.variations.get(each)!.variation)),
    );
    const shown = varied[reason?.index ?? 0]!;
    const others = [
      ...varied.filter((run) => run !== shown),
      ...(yield* this.runLightCases()),
      ...checks.flatMap(({ variation: { fault, changes }, trial }) =>
        trial === null ? [] : this.record(trial, { seed: judge.trials.own.seed, changes }, fault),
      ),
    ];
    const isBad = ({ scorecard }: CaseRun): boolean => scorecard.ends.length > 0;
    const cutOff = yield* this.listCutOff([shown, ...others].filter(isBad));
    const ended = [shown, ...others].filter((run) => !cutOff.includes(run));
    const races = ended.some((run) => run.isQuotable && isBad(run)) ? [] : yield* this.runRaces();
    // Without a change, `Worse` speaks for the variations.
    const left = [...(edits.length === 0 ? [] : ended), ...races];
    const known = [...ended, ...races].map(({ scorecard }) => scorecard);
    const setbacks = yield* this.runOtherFailures(tradeOffs, known);
    left.push(...setbacks);
    const stated = [pairs[0]!, pairs[reason?.index ?? 0]!].map(({ before }) => score(before));
    const distinct = [
      ...new Map([...others, ...races, ...setbacks].map((run) => [run.command || run, run])).values(),
    ];
    const quotable = distinct.filter((run) => run.isQuotable);
    const unsettled = distinct.filter((run) => !run.isQuotable && !cutOff.includes(run));
    // The answer only mentions messages at stake if the run of the table has some.
    const gravest = decisive === 'at_stake' ? gain : decisive;
    const cured =
      [...seriousColumns, 'duplicates' as const].find(
        (column) => column === goal && !hasImpact(shown.scorecard, column),
      ) ?? gravest;
    const untouched = this.findUntouchedRace(left);
    const claims = [
      cured === null || (cured === 'ends' && untouched)
        ? null
        : claimChecked(quotable, shown.scorecard, cured),
      claimRemains(
        left.filter((run) => run.isQuotable),
        shown.scorecard,
        stated,
      ) ?? (left.includes(shown) && shown.isQuotable ? claimShownHazard(shown) : null),
      untouched && claimUntouched(untouched),
    ];
    // Its figures cannot be quoted, but the clean runs alone would be an all-clear.
    const doubtful = unsettled.find((run) => edits.length > 0 && (isBad(run) || run.scorecard.lost > 0));
    const limit = judge.trials.scenario.settlesUntilQuiet ? 'limits' : 'settle';
    const untested =
      judge.undecided +
      judge.countUnfinished(edits, pairs.length) +
      (edits.length === 0 ? 0 : unsettled.length);
    return {
      claims: claims.filter((claim) => claim !== null),
      caveats: [
        cutOff.length === 0
          ? ''
          : `In ${formatCounted(cutOff.length, 'run')}, the cluster would have recovered, but "${limit}" ended the run first.`,
        untested === 0 ? '' : `${formatCounted(untested, 'variation')} could not be run to the end.`,
        doubtful === undefined ? '' : `The fix is not proven for ${doubtful.subject}.`,
      ].filter((sentence) => sentence !== ''),
      lostRace: (this.mayLoseRace() && [...ended, ...left].find(isBad)?.each) || null,
    };
  }

  /**
   * A run as written in which nodes fail to rejoin, if the change is only to queues and clients. Such a change merely
   * reshuffles that race, so its own runs may all miss it.
   */
  private findUntouchedRace(left: readonly CaseRun[]): CaseRun | null {
    if (this.found.races === null || this.edits.length === 0 || !sparesNodes(this.edits)) return null;
    for (const [each, { variation, trial }] of this.judge.variations) {
      const { result } = trial.run;
      const [ending] = result.scorecard.ends;
      const isRace =
        (ending === 'node_down' || ending === 'partitioned') && listShortages(result).length === 0;
      if (isRace && isQuotable(result) && !left.some(({ scorecard }) => scorecard.ends.includes(ending)))
        return this.record(trial, each, nameVariedFault(variation));
    }
    return null;
  }

  private *runLightCases(): Steps<readonly CaseRun[]> {
    const { judge, edits } = this;
    if (edits.length === 0) return [];
    const runs = yield* joinSteps([
      ...[...judge.spare].map(([variation, light]) => this.run(light, nameVariedFault(variation))),
      ...judge
        .listOtherNodes(edits)
        .map(({ fault, real, light }) => this.run(judge.cases.includes(real) ? real : light, fault)),
    ]);
    return runs.flat();
  }

  private mayLoseRace(): boolean {
    const { judge, found, edits } = this;
    const fixed = judge.trials.apply(listChanges(edits));
    return found.races !== null && fixed?.partitionHandling.kind === judge.bestStrategy;
  }

  /** The variations were aimed at the setup as written, and can miss the races of this one. */
  private *runRaces(): Steps<readonly CaseRun[]> {
    const { judge, found } = this;
    if (found.races === null || !this.mayLoseRace()) return [];
    const suspects: RaceCase[] = [];
    // The runs that chose the strategy show which seeds are worth repeating.
    for (const each of found.races.written) {
      const trial = yield* judge.trials.test(found.raced, each);
      if (trial !== null && endsBadly(trial)) suspects.push(each);
    }
    const runs: CaseRun[] = [];
    for (const each of [...suspects, ...found.races.reacting]) {
      const made = yield* this.run(judge.trials.lighten(each), each.fault);
      const lost = made.filter(({ scorecard }) => scorecard.ends.length > 0);
      if ((yield* this.listCutOff(lost)).length > 0) continue;
      runs.push(...made);
      if (lost.length > 0) break;
    }
    return runs;
  }

  /** The gate's runs have no command, so those that have news are made again from overrides. */
  private *runOtherFailures(
    tradeOffs: readonly TradeOff[],
    known: readonly Scorecard[],
  ): Steps<readonly CaseRun[]> {
    const { trials } = this.judge;
    const runs: CaseRun[] = [];
    for (const { failure, before, after } of tradeOffs) {
      // A single node loses whatever its disk holds, with or without the change.
      if (failure.kind === 'lost_disk' && trials.scenario.nodes.length === 1) continue;
      if (!isSerious(after) || ![before, ...known].every((run) => findWorseKind(after, run))) continue;
      const stage = (edits: Edits): TrialCase => ({
        seed: CASE_SEED,
        changes: listFailureChanges(trials.apply(listChanges(edits))!, failure),
        isLight: true,
      });
      const asWritten = yield* trials.test([], stage([]));
      if (asWritten === null) continue;
      for (const run of yield* this.run(stage(this.edits), nameFailure(failure)))
        if (isSerious(run.scorecard)) runs.push({ ...run, asWritten: score(asWritten) });
    }
    return runs;
  }

  /** Those that only end badly because the scenario ends them early. */
  private *listCutOff(runs: readonly CaseRun[]): Steps<readonly CaseRun[]> {
    const { trials } = this.judge;
    const cutOff: CaseRun[] = [];
    for (const run of runs) {
      if (this.found.races === null || trials.shortcut !== null || trials.isExhausted) break;
      const longer = yield* trials.test(this.edits, { ...run.each, stage: openEnd });
      if (longer !== null && !endsBadly(longer)) cutOff.push(run);
    }
    return cutOff;
  }

  /** Empty if the run could not be made. */
  private *run(each: TrialCase, subject: string): Steps<readonly CaseRun[]> {
    const trial = yield* this.judge.trials.test(this.edits, each);
    return trial === null || !this.judge.keepsSteps(trial) ? [] : [this.record(trial, each, subject)];
  }

  private record(trial: Trial, each: TrialCase, subject: string): CaseRun {
    const written = markMoreTraffic(each).hasMoreTraffic ? 'extended' : 'own';
    const traffic = each.isLight ? 'light' : written;
    return {
      ...recordTrial(this.judge, this.runner, trial),
      each,
      subject: specifyFault(subject, this.judge.trials.scenario),
      traffic,
      isQuotable: isQuotable(trial.run.result),
      isUnfinished: isUnfinished(trial),
      waysOut: listWaysOut(trial.run),
    };
  }
}

export function recordTrial({ trials }: Judge, runner: ScenarioRunner, trial: Trial): RunWithScorecard {
  const { seed } = trial.run.result;
  const { command } = formatChanges(trials.scenario, runner, trial.edits, trial.variation, seed);
  return { seed, command, scorecard: score(trial) };
}

function score({ run }: Trial): Scorecard {
  return measureScorecard(run.result);
}

function isUnfinished({ run }: Trial): boolean {
  const { work, messages } = run.result;
  const stuck = work.groups.filter((group) => findGroupColumn(group, messages) === 'stuck');
  return stuck.length > 0 && stuck.every((group) => group.cut_off);
}
