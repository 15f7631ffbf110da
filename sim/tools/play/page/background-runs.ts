/** Prepares answers to the next questions, on an engine of its own, while nobody changes the experiment. */
import { element, fill, whenClicked } from '../../../../reports/script/dom.ts';
import { html } from '../../../../reports/page/markup.ts';
import type { EngineReply, NumberedExperiment, EngineRequest, RunReply } from '../engine/engine.ts';
import { type PlaySummary, tallySeeds } from '../../adapters/playground/summary.ts';
import type { ChaosStep } from '../../adapters/playground/chaos-steps.ts';
import { isRepairStep } from '../../../scenario/chaos/verbs.ts';
import type { PlayAction } from '../state/actions.ts';
import type { PlayState } from '../state/state.ts';
import { formatStepTitle, roundToGrid } from '../text/steps.ts';
import { listHeldFaults } from './axis.ts';
import type { EngineWorker } from './engines.ts';
import { type ImpactCell, ImpactMap, type Try } from './impact-map.ts';
import type { SettingsPanel } from './settings-panel.ts';
import type { PageParts } from './parts.ts';
import { showRemedies } from './remedies.ts';
import { arrowsWithin, refill } from './arrows.ts';
import { SummaryCache } from './summary-cache.ts';

interface BackgroundActions {
  readonly seed: (seed: number) => void;
  /** `steps` are those of the run that the map shows, which may be older than the text. */
  readonly select: (steps: readonly ChaosStep[], index: number) => void;
  readonly place: (steps: readonly ChaosStep[], index: number, cell: ImpactCell) => void;
  /** Called with the moment from which ending the fault no longer helps. */
  readonly tooLate: (us: number) => void;
}

interface BackgroundTask extends NumberedExperiment {
  readonly ran: RunReply;
  readonly state: PlayState;
  readonly board: SettingsPanel;
}

export class BackgroundRuns {
  private readonly strip: SeedStrip;
  private readonly map: ImpactMap;
  private readonly tooLate: BackgroundActions['tooLate'];
  private readonly known = new SummaryCache();
  private task: BackgroundTask | null = null;
  /** Aborted when the task is stopped or replaced. */
  private controller = new AbortController();
  private isWorking = false;
  /** The fault on the map: the selected one, or else the first that has a length. */
  private mapped: { readonly steps: readonly ChaosStep[]; readonly index: number } | null = null;

  constructor(
    private readonly engine: EngineWorker,
    private readonly parts: PageParts,
    actions: BackgroundActions,
  ) {
    this.tooLate = actions.tooLate;
    this.strip = new SeedStrip(parts.seeds, actions.seed);
    this.map = new ImpactMap(parts.impact, (cell) =>
      actions.place(this.mapped!.steps, this.mapped!.index, cell),
    );
    parts.impactStep.addEventListener('change', () =>
      actions.select(this.mapped!.steps, Number(parts.impactStep.value)),
    );
  }

  /** Draws the map of a newly selected fault. */
  followSelection(state: PlayState): void {
    const { task, mapped } = this;
    if (task !== null && state.selected !== null && state.selected !== mapped?.index)
      this.begin({ ...task, state });
  }

  stop(): void {
    this.controller.abort();
    this.task = null;
    this.engine.drop(false);
  }

  begin(task: BackgroundTask): void {
    this.controller.abort();
    this.controller = new AbortController();
    this.task = task;
    if (!this.isWorking) void this.work();
  }

  private async work(): Promise<void> {
    this.isWorking = true;
    while (this.task !== null) {
      const { signal } = this.controller;
      await this.perform(this.task, signal);
      if (!signal.aborted) break;
    }
    this.isWorking = false;
  }

  /** Runs a task, beginning with the answers that people need first. Ends early if `signal` is aborted. */
  private async perform(task: BackgroundTask, signal: AbortSignal): Promise<void> {
    const { ran, board } = task;
    const summarise = (action: PlayAction) => this.summarise(task.state, action);
    const seeds = Array.from({ length: SEEDS }, (_, nth) => nth + 1);
    if (!seeds.includes(ran.seed)) seeds.splice(-1, 1, ran.seed);
    this.strip.show(seeds, ran.seed);
    this.strip.put(ran.seed, ran.summary);
    const hasMap = this.layMap(task);
    if (ran.summary.gravity !== 'good')
      await showRemedies(this.parts.why, task, (question) => this.ask(question), signal);
    for (const choice of board.alternatives) {
      if (signal.aborted) return;
      const summary = await summarise(choice);
      if (!signal.aborted) board.preview(choice, summary);
    }
    const attempt: Try = async (cell) => {
      const summary = signal.aborted
        ? null
        : await summarise({ kind: 'place', step: this.mapped!.index, ...cell });
      return signal.aborted ? 'dropped' : summary;
    };
    const lateUs = hasMap ? await this.map.findTooLate(attempt) : null;
    if (lateUs !== null) this.tooLate(lateUs);
    for (const seed of seeds) {
      if (signal.aborted) return;
      if (seed === ran.seed) continue;
      const summary = await summarise({ kind: 'seed', seed });
      if (summary !== null && !signal.aborted) this.strip.put(seed, summary);
    }
    if (hasMap) await this.map.fillIn(attempt);
  }

  /** Lays out the map of a fault. Returns false if the experiment has no fault. */
  private layMap({ ran, state }: BackgroundTask): boolean {
    const faults = listHeldFaults(ran)
      .filter(({ step }) => !isRepairStep(step))
      .toSorted((a, b) => Number(b.canStretch) - Number(a.canStretch));
    const { impactStep, impact } = this.parts;
    const chosen = faults.find(({ step }) => step.index === state.selected) ?? faults[0];
    impactStep.hidden = faults.length === 0;
    if (chosen === undefined) {
      fill(impact, html`<p class="cut">No faults yet. Add one above.</p>`);
      return false;
    }
    fill(
      impactStep,
      ...faults.map(({ step }) =>
        element('option', { value: step.index, selected: step === chosen.step }, formatStepTitle(step)),
      ),
    );
    this.mapped = { steps: ran.steps, index: chosen.step.index };
    // A fault without an end lasts until the end of the run, which is no round time.
    const forUs = chosen.canStretch ? roundToGrid(chosen.toUs - chosen.fromUs, 1_000) : 0;
    this.map.show(ran, { atUs: chosen.fromUs, forUs });
    return true;
  }

  /** The outcome that an action would have; null if it cannot be run. */
  private async summarise(state: PlayState, action: PlayAction): Promise<PlaySummary | null> {
    // The selection and the zoom do not change an outcome, so the cache must not tell them apart.
    const question: EngineRequest = {
      ask: 'summary',
      state: { ...state, selected: null, zoom: null },
      action,
    };
    const known = this.known.get(question);
    if (known !== undefined) return known;
    const answer = await this.ask(question);
    if (answer === null) return null;
    const summary = answer.kind === 'summary' ? answer.summary : null;
    this.known.keep(question, summary);
    return summary;
  }

  /** Null if the question was dropped, or for a defect, which the page's own run shows, too. */
  private async ask(question: EngineRequest): Promise<EngineReply | null> {
    try {
      return await this.engine.ask(question);
    } catch {
      return null;
    }
  }
}

/** The outcomes of thirty seeds, one cell for each. A click on a cell shows the run with that seed. */
const SEEDS = 30;

class SeedStrip {
  private readonly cells = element('div', {
    class: 'seeds',
    role: 'group',
    'aria-label': 'Seeds. Use the arrow keys to move between them.',
  });
  private readonly sum = element('p', { class: 'cut' });
  private readonly known = new Map<number, PlaySummary>();

  constructor(place: HTMLElement, choose: (seed: number) => void) {
    fill(place, this.cells, this.sum);
    whenClicked(this.cells, 'seed', (seed) => choose(Number(seed)));
    arrowsWithin(this.cells);
  }

  /** Begins again with an empty cell for each seed; `present` is the seed on show. */
  show(seeds: readonly number[], present: number): void {
    this.known.clear();
    refill(
      this.cells,
      html`${seeds.map(
        (seed) =>
          html`<button
            type="button"
            data-seed="${seed}"
            aria-pressed="${String(seed === present)}"
            aria-label="seed ${seed}"
          ></button>`,
      )}`,
    );
    this.sum.textContent = '';
  }

  put(seed: number, summary: PlaySummary): void {
    const cell = this.cells.querySelector<HTMLElement>(`[data-seed="${seed}"]`);
    if (cell === null) return;
    this.known.set(seed, summary);
    cell.className = `is-${summary.gravity}`;
    cell.textContent = summary.mark;
    cell.title = `seed ${seed}: ${summary.words}`;
    cell.setAttribute('aria-label', cell.title);
    if (this.known.size < 2) return;
    const { words, legend } = tallySeeds([...this.known.values()]);
    const entries = legend.map(
      ({ mark, label, rating }) =>
        html`<span class="mark-legend"><b class="is-${rating}">${mark}</b> ${label}</span>`,
    );
    fill(this.sum, `${words}.`, ...entries);
  }
}
