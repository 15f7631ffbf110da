/** The page of `watership play`. Its parts send actions, and are drawn from the one state that these change. */
import { copyLinkOnClick } from '../../../../reports/script/copying.ts';
import { element, fill } from '../../../../reports/script/dom.ts';
import { followLinksInPlace } from '../../../../reports/script/links-in-place.ts';
import { PlayedCharts } from '../../../../reports/script/played-charts.ts';
import type { Problem } from '../../../scenario/problem.ts';
import type { ChaosStep } from '../../adapters/playground/chaos-steps.ts';
import { compareOutcomes, type PlaySummary } from '../../adapters/playground/summary.ts';
import { parsePathValue } from '../../adapters/playground/rewrite.ts';
import type {
  DetailsAnswer,
  EngineReply,
  EngineRequest,
  NumberedExperiment,
  RunReply,
} from '../engine/engine.ts';
import { describeRefusal, type PlayAction } from '../state/actions.ts';
import { listSavedFiles } from '../state/saving.ts';
import { isSameRun, listStateSteps, type PlayState, toExperiment } from '../state/state.ts';
import { extractFirstSentence } from '../../../output/words/prose.ts';
import { renderDescription, stripHazardId } from '../text/descriptions.ts';
import {
  chooseGrid,
  findOutage,
  formatScenarioTime,
  locateStep,
  type MenuFault,
  type OutageSteps,
  roundToGrid,
} from '../text/steps.ts';
import { FaultAxis } from './axis.ts';
import { BackgroundRuns } from './background-runs.ts';
import { Editor } from './editor.ts';
import { DroppedError, EngineReserve, EngineWorker } from './engines.ts';
import { FaultBar } from './fault-bar.ts';
import { createParts } from './parts.ts';
import { PlayedPicture } from './picture.ts';
import { showRemedies } from './remedies.ts';
import type { Choosable } from './scenario-picker.ts';
import { StateControls } from './state-controls.ts';
import { PlayStore } from './store.ts';
import { STYLE } from './style.ts';

/** Runs that take longer than this wait until the reader pauses. */
const FLUENT_MS = 500;
/** The pause after which a change counts as finished. */
const QUIET_MS = 350;
/** The time that the browser needs, at most, to compile an engine on its first run. */
const COMPILING_MS = 2_000;
/** After this pause, "Before" is the outcome that was shown when the next change began. */
const REST_MS = 1_500;

interface ShownRun extends NumberedExperiment {
  readonly ran: RunReply;
}

export class PlayPage {
  readonly root = element('main', { class: 'lab' });
  private readonly parts = createParts(this.root);
  private readonly aboveAxis = this.root.querySelectorAll<HTMLElement>('.now');
  private readonly store: PlayStore;
  private readonly reserve: EngineReserve;
  private readonly engine: EngineWorker;
  private readonly editor: Editor;
  private readonly axis: FaultAxis;
  private readonly picture = new PlayedPicture(this.parts, {
    when: () => formatScenarioTime(this.axis.momentUs),
    choose: (fault) => this.add(fault),
  });
  private readonly charts: PlayedCharts = new PlayedCharts(
    this.parts.charts,
    'Hover over the charts to see the cluster and these values at that moment.',
    {
      point: (us) => this.picture.at(us),
      redrawn: (axis) => this.axis.lay(axis),
      zoomed: () => this.store.act({ kind: 'zoom', zoom: this.charts.saveZoom() }),
    },
  );
  private readonly faultBar = new FaultBar(this.parts, {
    select: (index) =>
      index === null ? this.store.act({ kind: 'select', step: null }) : this.select(this.drawnSteps, index),
    remove: () => this.store.act({ kind: 'remove' }),
  });
  private readonly controls: StateControls;
  private readonly background: BackgroundRuns;

  private shown: ShownRun | null = null;
  /** The run that the present outcome is compared with. */
  private before: ShownRun | null = null;
  private runs = 0;
  private running: Promise<void> | null = null;
  /** Resolves when the search for remedies has ended. */
  private remedies: Promise<void> = Promise.resolve();
  /** True while the page shows the outcome of an older experiment. */
  private isStale = true;
  private problems: readonly Problem[] = [];
  private lastMs = 0;
  private beganMs = 0;
  /** Aborted by the next change of the experiment. Work for the present experiment then ends. */
  private untilChange = new AbortController();
  private changedMs = Number.NEGATIVE_INFINITY;
  private quiet = 0;

  /** `script` is the text of this program, from which the workers are made. */
  constructor(script: string, state: PlayState, scenarios: readonly Choosable[]) {
    document.head.append(element('style', {}, STYLE));
    const store = new PlayStore(
      state,
      (before, isInterim) => this.draw(before, isInterim),
      (notice) => (this.parts.notice.textContent = notice),
    );
    const act = (action: PlayAction): void => store.act(action);
    this.store = store;
    this.reserve = new EngineReserve(URL.createObjectURL(new Blob([script], { type: 'text/javascript' })));
    this.engine = new EngineWorker(this.reserve, (us) => this.sayHowFar(us));
    this.background = new BackgroundRuns(new EngineWorker(this.reserve), this.parts, {
      seed: (seed) => act({ kind: 'seed', seed }),
      select: (steps, index) => this.select(steps, index),
      place: (steps, index, cell) => {
        const step = this.locate(steps, index);
        if (step !== null) act({ kind: 'place', step, ...cell });
      },
      tooLate: (us) => this.axis.markTooLate(us),
    });
    this.editor = new Editor(this.parts.editor, state.text, {
      type: (text) => act({ kind: 'type', text }),
      undo: () => store.undo(),
      redo: () => store.redo(),
    });
    this.axis = new FaultAxis({
      select: (index) => this.select(this.drawnSteps, index),
      findSelected: () => this.findSelected(),
      act,
      limit: (action) => store.limit(action),
      drag: (action) => {
        this.holdStill();
        store.drag(action);
      },
      drop: () => {
        store.drop();
        if (this.isCurrent) this.letGo();
      },
      isCurrent: () => this.isCurrent,
      reveal: (line) => this.editor.reveal(line),
      passFocus: () => this.parts.fault.focus({ preventScroll: true }),
    });
    this.controls = new StateControls(this.parts, store, scenarios);
    this.charts.restoreZoom(state.zoom ?? '');
    this.listen();
  }

  /** Shows the outcome that came with the page, or else runs the experiment. */
  begin(first: { readonly ran: RunReply; readonly details: DetailsAnswer } | null): void {
    this.controls.show();
    this.markBusy(true);
    if (first === null) return void this.settle();
    this.isStale = false;
    const shown = { ran: first.ran, number: 0, experiment: toExperiment(this.store.state) };
    this.show(shown);
    this.showDetails(shown, first.details);
    void this.prepare(shown);
  }

  /** Makes the present state an entry of the browser's history. */
  addHistoryEntry(): void {
    this.store.address.keep(this.store.state, true);
  }

  /** Shows the state to which Back or Forward has led. */
  restore(state: PlayState): void {
    this.store.restore(state);
  }

  /** Waits for the remedies, warms up the engine, and then starts the background runs, since all need the processor. */
  private async prepare(shown: ShownRun): Promise<void> {
    const { signal } = this.untilChange;
    await this.remedies;
    await this.warm(shown);
    if (signal.aborted) return;
    this.background.begin({ ...shown, state: this.store.state, board: this.controls.settings });
    this.reserve.fill();
  }

  /**
   * Repeats the run until the browser has compiled the engine: the first runs take several times as long as later ones.
   * Afterwards `lastMs` is the true time of a run, and the engine has the run that the next outcome is compared with.
   */
  private async warm({ number, experiment }: NumberedExperiment): Promise<void> {
    const { signal } = this.untilChange;
    // The second run may still take twice its time.
    while (!this.engine.isHot && this.lastMs < 2 * FLUENT_MS && !signal.aborted) {
      const compilingMs = this.engine.isWarm ? 0 : COMPILING_MS;
      const beganMs = performance.now();
      await this.ask({ ask: 'run', number, before: null, experiment });
      if (!signal.aborted) this.lastMs = Math.max(0, performance.now() - beganMs - compilingMs);
    }
  }

  private listen(): void {
    const { store } = this;
    const { save, link, why } = this.parts;
    save.addEventListener('click', () => void this.save());
    copyLinkOnClick(link, () => {
      this.controls.show();
      store.address.keep(store.state, false);
      return store.address.flush();
    });
    why.addEventListener('click', ({ target }) => {
      const item =
        target instanceof Element && target.matches('button') ? target.closest('[data-set]') : null;
      const changes = JSON.parse(item?.getAttribute('data-set') ?? '[]') as readonly string[];
      if (changes.length === 0) return;
      // A second click before the next outcome would add the same rows again.
      item!.removeAttribute('data-set');
      store.act({ kind: 'set', values: changes.map(parsePathValue) });
    });
    // The address holds the experiment, so no link may change it.
    followLinksInPlace(this.root, (line) => {
      this.editor.reveal(line);
      this.parts.editor.scrollIntoView({ block: 'center' });
    });
  }

  private get drawnSteps(): readonly ChaosStep[] {
    return this.shown?.ran.steps ?? [];
  }

  /** The index that a step of an outcome has in the latest text. */
  private locate(steps: readonly ChaosStep[], index: number): number | null {
    return index < steps.length ? locateStep(steps, index, listStateSteps(this.store.state)) : null;
  }

  private select(steps: readonly ChaosStep[], index: number): OutageSteps | undefined {
    const step = this.locate(steps, index);
    if (step !== this.store.state.selected) this.store.act({ kind: 'select', step });
    return step === null ? undefined : findOutage(listStateSteps(this.store.state), step);
  }

  /** The index of the selected step among the drawn ones. */
  private findSelected(): number | null {
    const { state } = this.store;
    // A drag adds and removes no step, and has no time to read each of its texts.
    if (state.selected === null || this.axis.isDragging) return state.selected;
    return (
      this.drawnSteps.find(({ index }) => this.locate(this.drawnSteps, index) === state.selected)?.index ??
      null
    );
  }

  /** Adds a fault at the moment that is chosen on the axis. The moment stays chosen for the next fault. */
  private add(fault: MenuFault): void {
    const { ran } = this.shown ?? {};
    if (ran === undefined) return;
    const atUs = this.axis.takeMoment();
    this.store.act({ kind: 'add', fault, atUs, forUs: chooseFaultDuration(ran, atUs) });
  }

  /** Follows a change of the state. `isInterim`: it comes from typing or dragging, so that more will follow. */
  private draw(before: PlayState, isInterim: boolean): void {
    const { state } = this.store;
    // The run begins first, so that the engine works while the page draws.
    if (!isSameRun(before, state)) this.rerun();
    else if (state.selected !== before.selected) this.background.followSelection(state);
    this.editor.show(state.text);
    this.controls.showHistory();
    if (!isInterim) this.controls.show();
    if (state.zoom !== before.zoom) this.charts.restoreZoom(state.zoom ?? '');
    this.markSelected();
  }

  private markSelected(): void {
    this.axis.markSelected();
    this.faultBar.markSelected(this.findSelected(), this.store.state.selected !== null);
  }

  private rerun(): void {
    if (this.shown?.experiment.file !== this.store.state.origin.file) {
      // The outcome of another scenario is not comparable.
      this.shown = null;
      this.before = null;
    }
    const now = performance.now();
    if (now - this.changedMs > REST_MS && this.shown !== null) this.before = this.shown;
    this.changedMs = now;
    this.untilChange.abort();
    this.untilChange = new AbortController();
    this.isStale = true;
    this.markBusy(true);
    this.background.stop();
    this.engine.drop(this.isLong);
    this.settleLater();
    if (!this.isLong) void this.run();
    else
      this.parts.was.textContent = `This scenario takes about ${(this.lastMs / 1000).toFixed(1)} s, so it runs when you stop editing.`;
  }

  /** Shows how much virtual time a long run has simulated. */
  private sayHowFar(us: number): void {
    if (this.running !== null && performance.now() - this.beganMs > FLUENT_MS)
      this.parts.was.textContent = `Running: ${Math.floor(us / 1_000_000)} s simulated.`;
  }

  /** True if the outcome on the page is that of the present state. */
  private get isCurrent(): boolean {
    return !this.isStale && this.running === null;
  }

  private get isLong(): boolean {
    return this.lastMs > FLUENT_MS;
  }

  private settleLater(): void {
    clearTimeout(this.quiet);
    this.quiet = setTimeout(() => void this.settle(), QUIET_MS);
  }

  /** After a pause: runs an experiment that takes long, and draws the parts that people read. */
  private async settle(): Promise<void> {
    if (this.axis.isDragging && this.isLong) return this.settleLater();
    const { signal } = this.untilChange;
    this.controls.show();
    while (this.isStale || this.running !== null) {
      await this.run();
      if (signal.aborted) return;
    }
    this.showProblems();
    const { shown } = this;
    if (shown === null) return this.markBusy(false);
    // The details are drawn even if the text has an error by now: all parts then show the last experiment that could
    // be run.
    const details = await this.ask({ ask: 'details', number: shown.number, experiment: shown.experiment });
    if (details?.kind !== 'details' || signal.aborted) return;
    this.showDetails(shown, details);
    if (this.problems.length === 0) void this.prepare(shown);
  }

  /** Resolves when the page shows the outcome of the present experiment, or when its run was ended. */
  private run(): Promise<void> {
    this.running ??= this.catchUp();
    return this.running;
  }

  private async catchUp(): Promise<void> {
    this.root.classList.add('running');
    while (this.isStale) {
      this.isStale = false;
      await this.runOnce();
      // The loop stops if the run was ended because it took long. The next run begins when the reader pauses.
      if (this.isStale && this.isLong) break;
    }
    this.root.classList.remove('running');
    this.running = null;
    const { shown } = this;
    if (shown === null || this.problems.length > 0 || this.isLong || this.axis.isDragging) return;
    if (shown.ran.summary.gravity !== 'good')
      this.remedies = showRemedies(
        this.parts.why,
        shown,
        (question) => this.ask(question),
        this.untilChange.signal,
      );
  }

  private async runOnce(): Promise<void> {
    const number = (this.runs += 1);
    const began = performance.now();
    const compilingMs = this.engine.isWarm ? 0 : COMPILING_MS;
    const { state } = this.store;
    const experiment = toExperiment(state);
    const before = this.before && { number: this.before.number, experiment: this.before.experiment };
    this.beganMs = began;
    const answer = await this.ask({ ask: 'run', number, before, experiment });
    const tookMs = performance.now() - began - compilingMs;
    if (answer === null) {
      this.isStale = true;
      this.lastMs = Math.max(tookMs, this.lastMs);
      return;
    }
    if (tookMs > 0) this.lastMs = tookMs;
    const problems = answer.kind === 'refused' ? answer.problems : [];
    // Only the run shows some errors, such as a queue that the broker refuses to declare.
    const [first] = problems;
    const isWithdrawn =
      first !== undefined &&
      isSameRun(state, this.store.state) &&
      this.store.withdraw(describeRefusal(first));
    this.problems = isWithdrawn ? [] : problems;
    if (answer.kind === 'ran') this.show({ ran: answer, number, experiment });
  }

  /** Asks the engine. Null if the question was dropped. */
  private async ask(question: EngineRequest): Promise<EngineReply | null> {
    try {
      return await this.engine.ask(question);
    } catch (error) {
      if (error instanceof DroppedError) return null;
      const message = `internal error in Watership: ${error instanceof Error ? error.message : String(error)}`;
      const place = { file: this.store.state.origin.file, line: 1, column: 1, excerpt: '' };
      return { kind: 'refused', problems: [{ kind: 'invalid', ...place, message }] };
    }
  }

  /**
   * Marks the errors of the text after the reader has stopped typing. The other parts of the page are greyed meanwhile.
   */
  private showProblems(): void {
    const { problems, parts } = this;
    const [first] = problems;
    this.editor.showProblems(problems, this.store.state.origin.file);
    parts.wrong.hidden = first === undefined;
    this.root.classList.toggle('outdated', first !== undefined);
    for (const part of this.root.querySelectorAll<HTMLElement>('[data-plays]'))
      part.inert = first !== undefined;
    if (first === undefined) return;
    for (const trying of parts.why.querySelectorAll('.trying')) trying.remove();
    parts.was.textContent = 'Showing the last valid scenario.';
    const { line, message, hint } = first;
    fill(
      parts.wrong,
      element('a', { href: `#L${line}` }, `Line ${line}`),
      `: ${message}${hint === undefined ? '' : `\n${hint}`}`,
    );
    if (!this.axis.isDragging) this.letGo();
  }

  private show(shown: ShownRun): void {
    this.shown = shown;
    const { ran } = shown;
    const { parts } = this;
    if (!parts.wrong.hidden) this.showProblems();
    putMarkup(parts.now, ran.headline);
    putMarkup(parts.why, ran.reasons);
    parts.now.className = `is-${ran.summary.gravity}`;
    if (this.before === null) fill(parts.was, 'Drag a fault, click a node, or change a setting.');
    else showChange(parts.was, this.before.ran.summary, ran.summary);
    this.axis.show(ran, () => this.charts.show(ran));
    this.faultBar.show(ran.steps);
    this.markSelected();
  }

  /**
   * Fixes the heights of the parts above the time axis during a drag, so that the axis stays in place when the texts
   * above change.
   */
  private holdStill(): void {
    for (const each of this.aboveAxis) each.style.height ||= `${each.offsetHeight}px`;
  }

  private letGo(): void {
    for (const each of this.aboveAxis) each.removeAttribute('style');
  }

  /** Draws the details, which nobody reads while something moves. */
  private showDetails({ ran, experiment }: ShownRun, details: DetailsAnswer): void {
    const { parts } = this;
    if (!this.axis.isDragging) this.letGo();
    // Screen readers read this text after each change, but not during a drag.
    const sentence = parts.now.querySelector('.sentence')?.textContent ?? '';
    parts.said.textContent = `${sentence} ${this.before === null ? '' : parts.was.textContent}`;
    const { text, written } = experiment;
    const description = stripHazardId(details.description);
    const first = extractFirstSentence(description);
    fill(
      parts.about,
      element(
        'summary',
        {},
        element('b', {}, text === written ? '' : 'Edited. Original description: '),
        renderDescription(first),
      ),
      element('p', {}, renderDescription(description.slice(first.length))),
    );
    parts.about.hidden = description === '';
    this.picture.show(details);
    putMarkup(parts.services, details.services);
    putMarkup(parts.metrics, details.figures);
    putMarkup(parts.keyEvents, details.story);
    // The list of rules is long, so it stays closed until a link leads into it.
    const isOpen = parts.rules.querySelector('details')?.open ?? false;
    putMarkup(parts.rules, details.rules);
    parts.rules.querySelector('details')!.open = isOpen;
    parts.version.textContent = `RabbitMQ ${details.rabbitmq}`;
    if (this.problems.length === 0) this.controls.settings.showPresent(ran.summary);
    this.markBusy(false);
  }

  /** The metrics are drawn last, and belong to an older experiment until then. */
  private markBusy(isBusy: boolean): void {
    this.parts.metrics.setAttribute('aria-busy', String(isBusy));
  }

  private async save(): Promise<void> {
    const { state } = this.store;
    this.controls.show();
    const answer = await this.ask({ ask: 'save', state });
    // After a defect of the simulator, the text is saved as it is.
    const files = answer?.kind === 'files' ? answer.files : listSavedFiles(state, state.text);
    for (const { name, text } of files) {
      const href = URL.createObjectURL(new Blob([text], { type: 'application/octet-stream' }));
      element('a', { href, download: name }).click();
      URL.revokeObjectURL(href);
    }
  }
}

function showChange(place: HTMLElement, before: PlaySummary, now: PlaySummary): void {
  const verdict = compareOutcomes(now, before);
  fill(
    place,
    'Before: ',
    element('b', {}, before.words),
    ' → now: ',
    element('b', {}, now.words),
    verdict !== 'alike' && ` (${verdict})`,
  );
}

/** Long enough for nodes to notice a silent one, but no longer than the workloads run: the axis would grow. */
function chooseFaultDuration({ endUs, data, netTicktimeUs }: RunReply, atUs: number): number {
  const busyUntilUs = data.settleFromUs ?? endUs;
  const gridUs = Math.max(chooseGrid(endUs), 1_000_000);
  const shortUs = endUs / 5;
  const noticedUs = Math.max(shortUs, netTicktimeUs * 1.5);
  return Math.max(gridUs, roundToGrid(Math.min(noticedUs, Math.max(busyUntilUs - atUs, shortUs)), gridUs));
}

/** Puts markup into the page. The markup comes from the views of reports, which escape every name in it. */
function putMarkup(place: HTMLElement, markup: string): void {
  place.innerHTML = markup;
}
