/** A scenario, its answer, and the changed runs that laws compare it with. Each run is made once. */
import { parse } from 'yaml';
import { readExportedRows } from './outcomes/read-export.ts';
import { SetupDice } from '../../bench/planted/dice.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import type { OutcomeRow } from '../../sim/analysis/result/outcome-rows.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { fixEnd } from '../../sim/engine/run/schedule.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { confirmBlame } from '../../sim/runs/confirm-blame.ts';
import { type Change, tryIfValid } from '../../sim/fixes/edits/change.ts';
import { reread } from '../../sim/fixes/edits/reread.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { ChaosRow, Scenario } from '../../sim/scenario/model.ts';
import { RunRecording } from '../checker/recording.ts';
import { replaceSteps } from '../checker/variants.ts';
import { formatIncident, type IncidentData } from './incidents/incident.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';
import { describeRun } from '../../sim/output/describe-run.ts';

/** How often an experiment was made and failed, where a law makes several for one answer. */
export interface Tally {
  readonly name: string;
  readonly trials: number;
  readonly failures: number;
}

export class AnswerTrial {
  readonly scenario: Scenario;
  readonly tallies: Tally[] = [];
  private readonly reruns = new Map<string, ScenarioRun | null>();
  private madeRecording: RunRecording | undefined;
  private madeReport: RunReport | undefined;
  private madeRows: readonly OutcomeRow[] | undefined;
  private madeResult: RunResult | undefined;

  /** With `isSampled`, laws skip most of the experiments that seldom find anything. */
  constructor(
    readonly text: string,
    private readonly options: { readonly isSampled?: boolean; readonly withoutReruns?: boolean } = {},
  ) {
    this.scenario = loadText('incident.yaml', text)[0]!;
  }

  /** The run with its journal. Its answer rests on records alone, like that of `--json` and `--no-remedies`. */
  get recording(): RunRecording {
    return (this.madeRecording ??= new RunRecording(this.scenario, this.scenario.seed, { forReport: true }));
  }

  /** What `export --format messages` writes. */
  get rows(): readonly OutcomeRow[] {
    return (this.madeRows ??= readExportedRows(this.recording.run.outcomes));
  }

  /** What the page draws. */
  get report(): RunReport {
    return (this.madeReport ??= this.recording.run.report!(''));
  }

  /** The result of `watership run`, after the reruns with which it confirms "Why". */
  get result(): RunResult {
    return (this.madeResult ??= this.options.withoutReruns ? this.recording.run.result : this.confirm());
  }

  /** A fresh copy of what the file says. */
  readData(): IncidentData {
    return parse(this.text) as IncidentData;
  }

  /** This run's seed, and then further ones. */
  listSeeds(count: number): readonly number[] {
    return Array.from({ length: count }, (_, nth) => this.scenario.seed + nth);
  }

  createDice(purpose: string): SetupDice {
    return new SetupDice(`${this.scenario.name} ${purpose}`);
  }

  /** True if this trial is among the share of a sample that gets the experiment. */
  includes(experiment: string, share: number): boolean {
    return this.options.isSampled !== true || this.createDice(`sample of ${experiment}`).chance(share);
  }

  /** The run without these rows, up to the same end. Null if it cannot be made, or hits a limit. */
  runWithout(rows: readonly ChaosRow[], seed = this.scenario.seed): RunResult | null {
    const chaos = this.scenario.chaos.filter((row) => !rows.includes(row));
    return getCompleteResult(this.runSteps(chaos, seed));
  }

  /** The run of an edited file, up to the same end. Null if it is invalid, or hits a limit. */
  runEdited(data: IncidentData, seed = this.scenario.seed): RunResult | null {
    const run = tryIfValid(() => {
      const edited = loadText('incident.yaml', formatIncident(data))[0]!;
      return simulate(fixEnd({ ...edited, expect: null }, this.recording.endUs), { seed });
    });
    return getCompleteResult(run);
  }

  /** The run with these settings, as `--set` gives them, up to the same end. Null if it is invalid, or hits a limit. */
  runChanged(changes: readonly Change[]): RunResult | null {
    const { scenario, recording } = this;
    const run = tryIfValid(() =>
      simulate(fixEnd({ ...reread(scenario, changes), expect: null }, recording.endUs), {
        seed: scenario.seed,
      }),
    );
    return getCompleteResult(run);
  }

  /** The run with only these rows, up to the same end. Null if it cannot be made. */
  runSteps(chaos: readonly ChaosRow[], seed: number): ScenarioRun | null {
    const { scenario, recording, reruns } = this;
    if (seed === scenario.seed && chaos.length === scenario.chaos.length) return recording.run;
    const key = `${seed} ${chaos.map((row) => scenario.chaos.indexOf(row)).join()}`;
    if (!reruns.has(key))
      reruns.set(
        key,
        tryIfValid(() => simulate(replaceSteps(scenario, chaos, recording.endUs), { seed })),
      );
    return reruns.get(key)!;
  }

  private confirm(): RunResult {
    const rounds = confirmBlame(this.scenario, this.recording.run);
    for (let round = rounds.next(); ; round = rounds.next()) {
      if (round.done === true) return describeRun(this.recording.run, { blame: round.value }).result;
      for (const [nth, rerun] of round.value.scenarios.entries()) {
        const hasSameClients = rerun.workloads === this.scenario.workloads;
        round.value.onRun(nth, hasSameClients ? this.runSteps(rerun.chaos, rerun.seed) : simulate(rerun));
      }
    }
  }
}

function getCompleteResult(run: ScenarioRun | null): RunResult | null {
  return run === null || run.result.scorecard.isIncomplete ? null : run.result;
}
