/** Answers a page's questions about an experiment: its outcome and the remedies. A page has it in a worker. */
import {
  drawDetails,
  drawLive,
  drawReasons,
  formatVersions,
  listVersions,
  type LiveDetails,
  type LiveOutcome,
} from '../../../../core/public/figures.ts';
import {
  type RemedySearch,
  searchRemedies,
  toOverrides,
  type TriedRun,
} from '../../../../core/public/fixes.ts';
import type { Override } from '../../../../core/public/language.ts';
import { type Problem, ScenarioError } from '../../../../core/public/parsing.ts';
import type { RunReport } from '../../../../core/public/results.ts';
import { type ScenarioRun, simulateWithVersion } from '../../../../core/public/runs.ts';
import {
  describeStep,
  type FieldValue,
  findEndings,
  getVerb,
  listWrittenRows,
  type Scenario,
} from '../../../../core/public/scenario.ts';
import { DEFAULT_VERSION, getVersion, versions as knownSeries } from '../../../../core/public/versions.ts';
import {
  findChosenCell,
  type PlayExperiment,
  isChanged,
  loadChosenCell,
  loadAllCells,
  type PlaySummary,
  summariseResult,
} from '../../../../core/public/playground.ts';
import { type Control, buildControls } from './controls.ts';

/** An experiment with the number that the page gave its run. */
export interface NumberedExperiment {
  readonly number: number;
  readonly experiment: PlayExperiment;
}

export type EngineRequest =
  /**
   * Asks for the outcome and the charts, which are drawn while a fault is dragged. `before` is the run to compare with.
   */
  | ({ readonly ask: 'run'; readonly before: NumberedExperiment | null } & NumberedExperiment)
  /** Asks for the details of the same run, which people read after the drag. */
  | ({ readonly ask: 'details' } & NumberedExperiment)
  /** Asks for the remedies. While the answer is `trying`, the page asks again; each question tries one more change. */
  | ({ readonly ask: 'remedies' } & NumberedExperiment)
  /** Asks for the outcome of a changed experiment in a few words. */
  | { readonly ask: 'summary'; readonly experiment: PlayExperiment; readonly changes: readonly Override[] }
  /** Asks for the result as `watership run --json --no-remedies` prints it. */
  | { readonly ask: 'result'; readonly experiment: PlayExperiment };

/** A step of `chaos`, with its place in the file and its time. */
export interface ChaosStep {
  readonly index: number;
  readonly line: number;
  readonly verb: string;
  /** The time of the step. Null if the step waits for an event. */
  readonly atUs: number | null;
  readonly forUs: number | null;
  readonly takesFor: boolean;
  /** The places of other steps in the list that end this step. */
  readonly endings: readonly number[];
  readonly words: string;
}

export interface RunAnswer extends LiveOutcome {
  readonly kind: 'ran';
  readonly seed: number;
  readonly summary: PlaySummary;
  readonly steps: readonly ChaosStep[];
  readonly netTicktimeUs: number;
}

export interface PlayedNode {
  readonly name: string;
  readonly cluster: string;
  /** The versions that the node runs, in order. Empty if the whole run has one version. */
  readonly versions: readonly string[];
  /** The version after the node's last one; null if there is none. */
  readonly next: string | null;
}

export interface DetailsAnswer extends LiveDetails {
  readonly kind: 'details';
  /** The version of RabbitMQ: `4.3`, or `3.10 (the default)` where the scenario names none. */
  readonly rabbitmq: string;
  readonly nodes: readonly PlayedNode[];
  readonly controls: readonly Control[];
  /** The cells of the matrix. A scenario without a matrix has one cell without values. */
  readonly cells: readonly { readonly [path: string]: FieldValue }[];
  readonly cell: { readonly [path: string]: FieldValue };
}

export type EngineReply =
  | RunAnswer
  | DetailsAnswer
  /** The search for remedies goes on. Only its end is shown, because an interim fix may yet be refused. */
  | { readonly kind: 'trying' }
  | { readonly kind: 'remedies'; readonly reasons: string }
  | { readonly kind: 'summary'; readonly summary: PlaySummary }
  | { readonly kind: 'result'; readonly json: string }
  | { readonly kind: 'refused'; readonly problems: readonly Problem[] };

/** A run that the engine keeps, to compare later runs with it and to find its remedies. */
interface CachedRun {
  readonly scenario: Scenario;
  readonly run: TriedRun;
  readonly report: RunReport;
}

/** A search for remedies that goes on. */
interface PresentSearch {
  readonly number: number;
  readonly steps: RemedySearch;
}

const KEPT_MAX = 3;

export class PlayEngine {
  private readonly onProgress: ((timeUs: number) => void) | undefined;
  private readonly runs = new Map<number, CachedRun>();
  private search: PresentSearch | null = null;

  /**
   * `version` is the version of the package. `onProgress` is called with the virtual time while a run is in progress.
   */
  constructor(
    private readonly version: string,
    onProgress?: (timeUs: number) => void,
  ) {
    this.onProgress = onProgress;
  }

  /** Answers a question. Throws only if there is a defect in the simulator. */
  answer(question: EngineRequest): EngineReply {
    try {
      switch (question.ask) {
        case 'run':
          return this.run(question, question.before);
        case 'details':
          return this.details(question);
        case 'remedies':
          return this.remedies(question);
        case 'summary':
          return { kind: 'summary', summary: this.summary(question.experiment, question.changes) };
        case 'result':
          return { kind: 'result', json: this.result(question.experiment) };
      }
    } catch (error) {
      if (error instanceof ScenarioError) return { kind: 'refused', problems: error.problems };
      throw error;
    }
  }

  private run(numbered: NumberedExperiment, before: NumberedExperiment | null): RunAnswer {
    const { experiment } = numbered;
    // The page repeats a run to warm the engine up. The search for its remedies goes on.
    if (this.search?.number !== numbered.number) this.search = null;
    const { scenario, run, report } = this.perform(numbered);
    const old = before && this.getRun(before).report;
    const { result } = run;
    return {
      kind: 'ran',
      ...drawLive(report, old, isChanged(experiment)),
      seed: result.seed,
      summary: summariseResult(result),
      steps: listWrittenRows(scenario.chaos).map((row) => ({
        index: row.index,
        line: row.line,
        verb: row.action.verb,
        forUs: row.forUs,
        atUs: row.when.kind === 'at' ? row.when.atUs : null,
        takesFor: getVerb(row.action).takesFor,
        endings: findEndings(row, scenario.chaos).map(({ index }) => index),
        words: describeStep(row.action, row.forUs).shown.began,
      })),
      netTicktimeUs: scenario.netTicktimeUs,
    };
  }

  private details(run: NumberedExperiment): DetailsAnswer {
    const { experiment } = run;
    const scenarios = loadAllCells(experiment);
    const scenario = findChosenCell(scenarios, experiment);
    const { report } = this.getRun(run);
    return {
      kind: 'details',
      ...drawDetails(report, isChanged(experiment)),
      rabbitmq: formatVersions(report) ?? scenario.rabbitmq ?? `${DEFAULT_VERSION} (the default)`,
      nodes: scenario.nodes.map(({ name, cluster = '' }) => {
        const lane = report.nodeLanes.find(({ node }) => node === name);
        const versions = lane === undefined ? [] : listVersions(lane).map(({ version }) => version);
        const last = getVersion(versions.at(-1) ?? scenario.rabbitmq);
        const next = knownSeries[knownSeries.indexOf(last) + 1]?.name ?? null;
        return { name, cluster, versions, next };
      }),
      controls: buildControls(scenario),
      cells: scenarios.map(({ matrix }) => matrix),
      cell: scenario.matrix,
    };
  }

  /** The run with this number. An engine that started later has not seen the run, and makes it again. */
  private getRun(numbered: NumberedExperiment): CachedRun {
    const known = this.runs.get(numbered.number);
    return known === undefined ? this.perform(numbered) : this.keep(numbered.number, known);
  }

  /** Keeps a run. If there are too many, the runs that were not used for the longest time are dropped. */
  private keep(number: number, kept: CachedRun): CachedRun {
    this.runs.delete(number);
    this.runs.set(number, kept);
    for (const oldest of this.runs.keys()) if (this.runs.size > KEPT_MAX) this.runs.delete(oldest);
    return kept;
  }

  private perform({ number, experiment }: NumberedExperiment): CachedRun {
    const scenario = loadChosenCell(experiment);
    const { result, causes, events, report } = this.simulate(scenario, experiment, true);
    return this.keep(number, { scenario, run: { result, causes, events }, report: report!('') });
  }

  private remedies(numbered: NumberedExperiment): EngineReply {
    const { number, experiment } = numbered;
    const { scenario, run, report } = this.getRun(numbered);
    if (this.search?.number !== number) {
      const { seed } = run.result;
      const steps = searchRemedies(scenario, run, {
        read: (reading) => loadAllCells(experiment, toOverrides(reading)),
        run: (changed) => this.simulate(changed, { ...experiment, seed }, false),
        command: () => '',
      });
      this.search = { number, steps };
    }
    const step = this.search.steps.next();
    if (step.done !== true) return { kind: 'trying' };
    this.search = null;
    const result = { ...report.result, ...step.value };
    return { kind: 'remedies', reasons: drawReasons({ ...report, result }, isChanged(experiment)) };
  }

  private result(experiment: PlayExperiment): string {
    const asWritten = { ...experiment, written: experiment.text };
    return JSON.stringify(this.simulate(loadChosenCell(experiment), asWritten, false).result);
  }

  private summary(experiment: PlayExperiment, changes: readonly Override[]): PlaySummary {
    return summariseResult(this.simulate(loadChosenCell(experiment, changes), experiment, false).result);
  }

  private simulate(scenario: Scenario, experiment: PlayExperiment, forReport: boolean): ScenarioRun {
    const { onProgress } = this;
    return simulateWithVersion(this.version, scenario, {
      forReport,
      isSketch: true,
      isChanged: isChanged(experiment),
      ...(experiment.seed !== null && { seed: experiment.seed }),
      ...(onProgress && { onProgress }),
    });
  }
}
