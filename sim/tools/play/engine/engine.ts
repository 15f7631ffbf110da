/** Answers a page's questions about an experiment: its outcome and the remedies. A page has it in a worker. */
import type { Override } from '../../../scenario/settings/overrides.ts';
import { type Problem, ScenarioError } from '../../../scenario/problem.ts';
import type { PlayedDetails, PlayedOutcome, PlayedRun } from '../../adapters/playground/played-run.ts';
import type { PlayExperiment } from '../../adapters/playground/experiment.ts';
import { PlayRunner } from '../../adapters/playground/runner.ts';
import type { PlaySummary } from '../../adapters/playground/summary.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { applyAction, type PlayAction } from '../state/actions.ts';
import { listSavedFiles, type SavedFile } from '../state/saving.ts';
import { type PlayState, toExperiment } from '../state/state.ts';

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
  /** Asks for the outcome that an action would have, in a few words. */
  | { readonly ask: 'summary'; readonly state: PlayState; readonly action: PlayAction }
  /** Asks for the files that reproduce a state. */
  | { readonly ask: 'save'; readonly state: PlayState }
  /** Asks for what the cell of a map or a grid shows (`reports/script/run-panel.ts`). */
  | { readonly ask: 'view'; readonly experiment: PlayExperiment; readonly changes: readonly Override[] }
  /** Asks for the result as `watership run --json --no-remedies` prints it. */
  | { readonly ask: 'result'; readonly experiment: PlayExperiment };

export interface RunReply extends PlayedOutcome {
  readonly kind: 'ran';
}

export interface DetailsAnswer extends PlayedDetails {
  readonly kind: 'details';
}

export type EngineReply =
  | RunReply
  | DetailsAnswer
  /** The search for remedies goes on. Only its end is shown, because an interim fix may yet be refused. */
  | { readonly kind: 'trying' }
  | { readonly kind: 'remedies'; readonly reasons: string }
  | { readonly kind: 'summary'; readonly summary: PlaySummary }
  | { readonly kind: 'files'; readonly files: readonly SavedFile[] }
  | { readonly kind: 'view'; readonly view: ReturnType<PlayRunner['view']> }
  | { readonly kind: 'result'; readonly json: string }
  | { readonly kind: 'refused'; readonly problems: readonly Problem[] };

/** A search for remedies that goes on. */
interface PresentSearch {
  readonly number: number;
  readonly tryNext: () => string | null;
}

const KEPT_MAX = 3;

export class PlayEngine {
  private readonly runner: PlayRunner;
  /** The runs that are kept, to compare later runs with them and to find their remedies. */
  private readonly runs = new Map<number, PlayedRun>();
  private search: PresentSearch | null = null;

  /**
   * `version` is the version of the package. `onProgress` is called with the virtual time while a run is in progress.
   */
  constructor(version: string, onProgress?: (timeUs: number) => void) {
    this.runner = new PlayRunner(version, onProgress);
  }

  /** Answers a question. Throws only if there is a defect in the simulator. */
  answer(question: EngineRequest): EngineReply {
    try {
      switch (question.ask) {
        case 'run':
          return this.run(question, question.before);
        case 'details':
          return { kind: 'details', ...this.getRun(question).describeDetails() };
        case 'remedies':
          return this.remedies(question);
        case 'summary':
          return this.summarise(question.state, question.action);
        case 'save':
          return { kind: 'files', files: this.save(question.state) };
        case 'view':
          return { kind: 'view', view: this.runner.view(question.experiment, question.changes) };
        case 'result':
          return { kind: 'result', json: JSON.stringify(this.runner.computeResult(question.experiment)) };
      }
    } catch (error) {
      if (error instanceof ScenarioError) return { kind: 'refused', problems: error.problems };
      throw error;
    }
  }

  private run(numbered: NumberedExperiment, before: NumberedExperiment | null): RunReply {
    // The page repeats a run to warm the engine up. The search for its remedies goes on.
    if (this.search?.number !== numbered.number) this.search = null;
    const run = this.perform(numbered);
    return { kind: 'ran', ...run.describeOutcome(before && this.getRun(before)) };
  }

  private summarise(state: PlayState, action: PlayAction): EngineReply {
    const { state: changed, isRefused } = applyAction(state, action);
    if (isRefused) return { kind: 'refused', problems: [] };
    return { kind: 'summary', summary: this.runner.summarise(toExperiment(changed)) };
  }

  /** A text with errors is saved as it is, so that no work is lost. */
  private save(state: PlayState): readonly SavedFile[] {
    const text = tryIfValid(() => this.runner.omitStaleExpectations(toExperiment(state), state.origin.seed));
    return listSavedFiles(state, text ?? state.text);
  }

  /** The run with this number. An engine that started later has not seen the run, and makes it again. */
  private getRun(numbered: NumberedExperiment): PlayedRun {
    const known = this.runs.get(numbered.number);
    return known === undefined ? this.perform(numbered) : this.keep(numbered.number, known);
  }

  /** Keeps a run. If there are too many, the runs that were not used for the longest time are dropped. */
  private keep(number: number, kept: PlayedRun): PlayedRun {
    this.runs.delete(number);
    this.runs.set(number, kept);
    for (const oldest of this.runs.keys()) if (this.runs.size > KEPT_MAX) this.runs.delete(oldest);
    return kept;
  }

  private perform({ number, experiment }: NumberedExperiment): PlayedRun {
    return this.keep(number, this.runner.run(experiment));
  }

  private remedies(numbered: NumberedExperiment): EngineReply {
    const { number } = numbered;
    const run = this.getRun(numbered);
    if (this.search?.number !== number) this.search = { number, tryNext: run.startFixSearch() };
    const reasons = this.search.tryNext();
    if (reasons === null) return { kind: 'trying' };
    this.search = null;
    return { kind: 'remedies', reasons };
  }
}
