/** The page of `watership play`. The editor holds the experiment, and all other parts change it there or show it. */
import {
  copyAddress,
  element,
  fill,
  followLinksInPlace,
  PlayedCharts,
} from '../../../../core/public/browser.ts';
import type { Problem } from '../../../../core/public/parsing.ts';
import { getOrInsert } from '../../../../core/public/utilities.ts';
import type {
  EngineReply,
  DetailsAnswer,
  NumberedExperiment,
  EngineRequest,
  RunAnswer,
} from '../engine/engine.ts';
import {
  type PlayExperiment,
  setValues,
  compareOutcomes,
  type PlaySummary,
  parsePathValue,
  type PathValue,
} from '../../../../core/public/playground.ts';
import { BackgroundRuns } from './background-runs.ts';
import { FaultAxis } from './axis.ts';
import { Editor } from './editor.ts';
import { DroppedError, EngineReserve, EngineWorker } from './engines.ts';
import { SettingsPanel } from './settings-panel.ts';
import { readPageContent } from './page-content.ts';
import { createParts } from './parts.ts';
import { type Choosable, ScenarioPicker } from './scenario-picker.ts';
import { PlayedPicture } from './picture.ts';
import { showRemedies } from './remedies.ts';
import { SeedField } from './seed-field.ts';
import { formatCommand, decodeExperiment, chooseFileName, encodeFragment } from './sharing.ts';
import { describeCells, extractFirstSentence, stripHazardId } from '../text/descriptions.ts';
import { STYLE } from './style.ts';
import { addFault, type MenuFault, chooseGrid, roundToGrid, formatScenarioTime } from '../text/steps.ts';

/** Runs that take longer than this wait until the reader pauses. */
const FLUENT_MS = 500;
/** The pause after which a change counts as finished. */
const QUIET_MS = 350;
/** The time that the browser needs, at most, to compile an engine on its first run. */
const COMPILING_MS = 2_000;
/** After this pause, "Before" is the outcome that was shown when the next change began. */
const REST_MS = 1_500;

/** Opens the page. `script` is the text of this program, from which the workers are made. */
export async function openPlayPage(script: string): Promise<void> {
  const opened = await readPageContent();
  const shared = await decodeExperiment(location.hash.slice(1));
  const experiment = shared ?? opened.experiment;
  const page = new PlayPage(script, experiment, opened.scenarios);
  if (shared === null) page.begin(opened.ran, opened.details);
  else page.begin(null, null);
  await page.keepAddress(shared !== null);
}

interface ShownRun extends NumberedExperiment {
  readonly ran: RunAnswer;
}

class PlayPage {
  private readonly root = element('main', { class: 'lab' });
  private readonly parts = createParts(this.root);
  private readonly aboveAxis = this.root.querySelectorAll<HTMLElement>('.now');
  private readonly reserve: EngineReserve;
  private readonly engine: EngineWorker;
  private readonly editor: Editor;
  private readonly axis: FaultAxis;
  private readonly picture = new PlayedPicture(this.parts, {
    when: () => formatScenarioTime(this.axis.momentUs),
    choose: (fault) => this.add(fault),
  });
  private readonly charts = new PlayedCharts(
    this.parts.charts,
    'Hover over the charts to see the cluster and these values at that moment.',
    {
      point: (us) => this.picture.at(us),
      redrawn: (axis) => this.axis.lay(axis),
      zoomed: () => void this.toAddress(this.editor.experiment),
    },
  );
  private readonly seedField = new SeedField(this.parts.seed, (seed) => this.setSeed(seed));
  private readonly controls: SettingsPanel;
  private readonly picker: ScenarioPicker;
  private readonly background: BackgroundRuns;
  /** Each experiment as it was before any change, by its file. */
  private readonly untouched = new Map<string, PlayExperiment>();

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
  private wasChanged = false;
  private changedMs = Number.NEGATIVE_INFINITY;
  private quiet = 0;
  /** The experiment of the address to which Back or Forward has led, until it is shown. */
  private followed: PlayExperiment | null = null;

  constructor(script: string, experiment: PlayExperiment, scenarios: readonly Choosable[]) {
    document.head.append(element('style', {}, STYLE));
    const url = URL.createObjectURL(new Blob([script], { type: 'text/javascript' }));
    this.reserve = new EngineReserve(url);
    this.engine = new EngineWorker(this.reserve, (us) => this.sayHowFar(us));
    this.background = new BackgroundRuns(new EngineWorker(this.reserve), this.parts, {
      seed: (seed) => this.setSeed(seed),
      text: (text) => this.editor.setText(text),
      tooLate: (us) => this.axis.markTooLate(us),
    });
    this.editor = new Editor(this.parts.editor, this.remembered(experiment), () => this.changed());
    this.axis = new FaultAxis({
      text: () => this.editor.text,
      drag: (text) => {
        this.holdStill();
        this.editor.drag(text);
      },
      drop: () => this.editor.drop(),
      change: (text) => this.editor.setText(text),
      reveal: (line) => this.editor.reveal(line),
    });
    this.controls = new SettingsPanel(this.parts.settings, ({ set }) => this.set(set));
    this.picker = new ScenarioPicker(this.parts.scenario, scenarios, (chosen) =>
      this.editor.setExperiment(this.remembered({ ...chosen, seed: null })),
    );
    this.picker.name(experiment.file);
    this.seedField.follow(experiment);
    this.charts.restoreZoom(location.hash.slice(1));
    this.listen();
  }

  /**
   * Replaces the report or the first view by the played page. Shows the outcome that came with the page, or runs the
   * experiment.
   */
  begin(ran: RunAnswer | null, details: DetailsAnswer | null): void {
    for (const old of document.querySelectorAll('body > header, body > main, body > footer'))
      if (old !== this.root) old.remove();
    delete document.documentElement.dataset['view'];
    document.body.prepend(this.root);
    if (ran === null || details === null) {
      void this.settle();
      return;
    }
    const { experiment } = this.editor;
    this.isStale = false;
    const shown = { ran, number: 0, experiment };
    this.show(shown);
    this.showDetails(shown, details);
    void this.prepare(shown, details);
  }

  /** Waits for the remedies, warms up the engine, and then starts the background runs, since all need the processor. */
  private async prepare(shown: ShownRun, { controls }: DetailsAnswer): Promise<void> {
    const { signal } = this.untilChange;
    await this.remedies;
    await this.warm(shown);
    if (signal.aborted) return;
    this.background.begin({ ...shown, controls, board: this.controls });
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
    const { undo, redo, restart, cell, save, link, why } = this.parts;
    undo.addEventListener('click', () => this.editor.undo());
    redo.addEventListener('click', () => this.editor.redo());
    restart.addEventListener('click', () => this.editor.setExperiment(this.beginning));
    cell.addEventListener('change', () => {
      this.editor.setExperiment({
        ...this.editor.experiment,
        matrix: JSON.parse(cell.value) as DetailsAnswer['cell'],
      });
    });
    save.addEventListener('click', () => this.save());
    link.addEventListener('click', () => {
      void copyAddress().then((outcome) => (link.textContent = outcome));
    });
    why.addEventListener('click', ({ target }) => {
      const item =
        target instanceof Element && target.matches('button') ? target.closest('[data-set]') : null;
      const changes = JSON.parse(item?.getAttribute('data-set') ?? '[]') as readonly string[];
      if (changes.length > 0) this.set(changes.map(parsePathValue));
    });
    // The address holds the experiment, so no link may change it.
    followLinksInPlace(this.root, (line) => {
      this.editor.reveal(line);
      this.parts.editor.scrollIntoView({ block: 'center' });
    });
    addEventListener('keydown', (event) => {
      const isHistory = (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'z';
      if (
        !isHistory ||
        (event.target instanceof Element && event.target.closest('.cm-editor, input') !== null)
      )
        return;
      event.preventDefault();
      if (event.shiftKey) this.editor.redo();
      else this.editor.undo();
    });
  }

  /** Remembers the experiment for "Start over", and returns it. */
  private remembered(experiment: PlayExperiment): PlayExperiment {
    const { file, text, written = text } = experiment;
    const remembered = { ...experiment, written };
    getOrInsert(this.untouched, file, () => ({ ...remembered, text: written }));
    return remembered;
  }

  private get beginning(): PlayExperiment {
    const { experiment } = this.editor;
    return this.untouched.get(experiment.file) ?? experiment;
  }

  private set(values: readonly PathValue[]): void {
    const text = setValues(this.editor.text, values);
    if (text !== null) this.editor.setText(text);
  }

  private setSeed(seed: number): void {
    this.editor.setExperiment({ ...this.editor.experiment, seed });
  }

  /** Adds a fault at the moment that is chosen on the axis. The moment stays chosen for the next fault. */
  private add(fault: MenuFault): void {
    const { ran } = this.shown ?? {};
    if (ran === undefined) return;
    const atUs = this.axis.takeMoment();
    const text = addFault(this.editor.text, fault, atUs, chooseFaultDuration(ran, atUs));
    if (text === null) return;
    this.editor.setText(text);
    this.axis.focus(ran.steps.length);
  }

  private changed(): void {
    const { experiment } = this.editor;
    if (this.shown?.experiment.file !== experiment.file) {
      // The outcome of another scenario is not comparable.
      this.shown = null;
      this.before = null;
    }
    this.picker.name(experiment.file);
    this.seedField.follow(experiment);
    const now = performance.now();
    if (now - this.changedMs > REST_MS && this.shown !== null) this.before = this.shown;
    this.changedMs = now;
    this.wasChanged = true;
    this.untilChange.abort();
    this.untilChange = new AbortController();
    this.isStale = true;
    this.background.stop();
    this.engine.drop(this.isLong);
    this.settleLater();
    const { undo, redo, restart, was } = this.parts;
    enable(undo, this.editor.canUndo);
    enable(redo, this.editor.canRedo);
    enable(restart, !isSame(experiment, this.beginning));
    if (!this.isLong) void this.run();
    else
      was.textContent = `This scenario takes about ${(this.lastMs / 1000).toFixed(1)} s, so it runs when you stop editing.`;
  }

  /** Shows how much virtual time a long run has simulated. */
  private sayHowFar(us: number): void {
    if (this.running !== null && performance.now() - this.beganMs > FLUENT_MS)
      this.parts.was.textContent = `Running: ${Math.floor(us / 1_000_000)} s simulated.`;
  }

  private get isLong(): boolean {
    return this.lastMs > FLUENT_MS;
  }

  private settleLater(): void {
    clearTimeout(this.quiet);
    this.quiet = setTimeout(() => void this.settle(), QUIET_MS);
  }

  /**
   * After a pause: runs an experiment that takes long, puts the experiment into the address and draws the parts that
   * people read.
   */
  private async settle(): Promise<void> {
    if (this.axis.isDragging && this.isLong) return this.settleLater();
    const { signal } = this.untilChange;
    while (this.isStale || this.running !== null) {
      await this.run();
      if (signal.aborted) return;
    }
    const { experiment } = this.editor;
    if (this.wasChanged) await this.toAddress(experiment);
    this.showProblems();
    const { shown } = this;
    if (shown === null) return;
    // The details are drawn even if the text has an error by now: all parts then show the last experiment that could
    // be run.
    const details = await this.ask({ ask: 'details', number: shown.number, experiment: shown.experiment });
    if (details?.kind !== 'details' || signal.aborted) return;
    this.showDetails(shown, details);
    if (this.problems.length === 0) void this.prepare(shown, details);
  }

  /** Each changed experiment and each zoom has an address, so that Back undoes it. */
  private async toAddress(experiment: PlayExperiment): Promise<void> {
    const isThere = this.followed !== null && isSame(experiment, this.followed);
    this.followed = null;
    if (isThere) return;
    const fragment = `#${await encodeFragment(experiment, this.charts.saveZoom())}`;
    if (location.hash !== fragment) history.pushState(null, '', fragment);
  }

  /** Follows Back and Forward. `isShared`: the page was opened by an address that has an experiment. */
  async keepAddress(isShared: boolean): Promise<void> {
    const opened = this.editor.experiment;
    const isReport = document.getElementById('run-data') !== null;
    if (isReport && !isShared) await this.toAddress(opened);
    addEventListener('popstate', () => {
      // The report was removed from the page, so the browser opens it again.
      if (isReport && !location.hash.startsWith('#play=')) return location.reload();
      void this.followAddress(opened);
    });
  }

  /** Shows the experiment of the address, or the one with which the page was opened. */
  private async followAddress(opened: PlayExperiment): Promise<void> {
    const followed = (await decodeExperiment(location.hash.slice(1))) ?? opened;
    this.charts.restoreZoom(location.hash.slice(1));
    if (isSame(followed, this.editor.experiment)) return;
    this.followed = followed;
    this.editor.setExperiment(this.remembered(followed));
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
    const { experiment } = this.editor;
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
    this.problems = answer.kind === 'refused' ? answer.problems : [];
    if (answer.kind === 'ran') this.show({ ran: answer, number, experiment });
  }

  /** Asks the engine. Null if the question was dropped. */
  private async ask(question: EngineRequest): Promise<EngineReply | null> {
    try {
      return await this.engine.ask(question);
    } catch (error) {
      if (error instanceof DroppedError) return null;
      const message = `internal error in Watership: ${error instanceof Error ? error.message : String(error)}`;
      const place = { file: this.editor.experiment.file, line: 1, column: 1, excerpt: '' };
      return { kind: 'refused', problems: [{ kind: 'invalid', ...place, message }] };
    }
  }

  /**
   * Marks the errors of the text after the reader has stopped typing. The other parts of the page are greyed meanwhile.
   */
  private showProblems(): void {
    const { problems, parts } = this;
    const [first] = problems;
    this.editor.showProblems(problems, this.editor.experiment.file);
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
    this.seedField.showRun(shown.experiment, ran.seed);
    if (!parts.wrong.hidden) this.showProblems();
    putMarkup(parts.now, ran.headline);
    putMarkup(parts.why, ran.reasons);
    parts.now.className = `is-${ran.summary.gravity}`;
    if (this.before === null) fill(parts.was, 'Drag a fault, click a node, or change a setting.');
    else showChange(parts.was, this.before.ran.summary, ran.summary);
    this.axis.show(ran, () => this.charts.show(ran));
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
        first,
      ),
      element('p', {}, description.slice(first.length)),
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
    this.controls.show(details.controls, ran.summary);
    parts.cell.closest('label')!.hidden = details.cells.length < 2;
    const texts = describeCells(details.cells);
    fill(
      parts.cell,
      ...details.cells.map((cell, nth) => element('option', { value: JSON.stringify(cell) }, texts[nth])),
    );
    parts.cell.value = JSON.stringify(details.cell);
    const file = chooseFileName(experiment);
    const isSaved = file === experiment.file;
    fill(
      parts.command,
      isSaved ? 'Rerun in a terminal: ' : 'Save the scenario, then rerun it in a terminal: ',
      element('code', {}, formatCommand({ ...experiment, file, matrix: details.cell }, ran.seed)),
    );
    document.title = `${isSaved ? experiment.file : file}, Watership`;
  }

  private save(): void {
    const url = URL.createObjectURL(new Blob([this.editor.text], { type: 'application/yaml' }));
    const [name] = chooseFileName(this.editor.experiment).split(/[/\\]/).slice(-1);
    element('a', { href: url, download: name }).click();
    URL.revokeObjectURL(url);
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

function isSame(a: PlayExperiment, b: PlayExperiment): boolean {
  return (
    a.text === b.text &&
    a.seed === b.seed &&
    JSON.stringify(a.matrix ?? {}) === JSON.stringify(b.matrix ?? {})
  );
}

/** Turns a button on or off. A button that is off keeps the keyboard's focus, which `disabled` would take away. */
function enable(button: HTMLElement, isOn: boolean): void {
  button.setAttribute('aria-disabled', String(!isOn));
}

/** Long enough for nodes to notice a silent one, but no longer than the workloads run: the axis would grow. */
function chooseFaultDuration({ endUs, data, netTicktimeUs }: RunAnswer, atUs: number): number {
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
