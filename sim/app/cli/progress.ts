/** Progress line on stderr. It disappears when there is other output. The clock decides only when it is drawn. */
import { formatNumber, formatSeconds } from '../../text/phrases.ts';
import { toExcerpt, toPrintable } from '../../text/printable.ts';
import type { Terminal } from './terminal.ts';
import type { FeatureProgress, RunProgress } from '../../runner/progress.ts';

/** Time until the line first appears. Shorter waits need no explanation. */
const delayMs = 1_000;
const redrawMs = 100;
/** Time between two lines in a log, which keeps them all. Often enough to show that the command is alive. */
const loggedMs = 30_000;
const clearLine = '\r\u001b[2K';
const barCharacters = 24;
/** A run that ends sooner is not worth starting again with another option. */
const hintedMs = 10_000;

export class ProgressDisplay {
  /** True if stderr is not a terminal, so lines cannot be redrawn. */
  private readonly isLog: boolean;
  private readonly stop: () => void;
  private latest: (() => string) | null = null;
  private unconfirmed: string | undefined;
  private drawnMs: number;
  private isShown = false;

  /** Callers must call `end`. A log gets its first line after `firstLoggedMs`. */
  constructor(
    private readonly terminal: Terminal,
    private readonly quiet: boolean,
    firstLoggedMs = loggedMs,
  ) {
    this.isLog = !terminal.errIsTerminal;
    // On a terminal, the first line is due after `delayMs`.
    this.drawnMs =
      (quiet ? 0 : terminal.nowMs()) + (this.isLog ? firstLoggedMs - loggedMs : delayMs - redrawMs);
    this.stop = quiet ? () => undefined : terminal.periodically(() => this.draw());
  }

  /** `hint` says how the current run could be faster. */
  show(
    { done, total, status, remainingMs, running, phase, unconfirmed }: FeatureProgress,
    hint?: string,
  ): void {
    const advice = hint !== undefined && (running?.remainingMs ?? 0) >= hintedMs ? `; ${hint}` : '';
    this.unconfirmed = unconfirmed;
    if (phase !== undefined) this.latest = () => `${phase.name}, ${formatTimeLeft(phase.remainingMs)}`;
    else if (running !== null && (total === 1 || done === total))
      this.latest = () => runText(running) + advice;
    // A long run would leave the bar standing still.
    else if (running !== null && running.remainingMs !== null)
      this.latest = () =>
        `${formatBar(done, total, status, remainingMs)}; this run: ${formatTimeLeft(running.remainingMs)}${advice}`;
    // A bar for a single run says nothing.
    else if (total !== 1) this.latest = () => formatBar(done, total, status, remainingMs);
    this.draw();
  }

  /** Returns the progress listener for a run that a command makes without the runner. */
  begin(label: string): { readonly onProgress: (timeUs: number) => void } {
    return {
      onProgress: (timeUs) => {
        this.latest = () => formatVirtualTime(label, timeUs);
        this.draw();
      },
    };
  }

  showText(text: string): void {
    this.latest = () => text;
    this.draw();
  }

  clear(): void {
    if (this.isShown) this.terminal.err(clearLine);
    this.isShown = false;
  }

  end(): void {
    this.stop();
    this.clear();
  }

  private draw(): void {
    if (this.quiet || this.latest === null) return;
    const nowMs = this.terminal.nowMs();
    if (nowMs - this.drawnMs < (this.isLog ? loggedMs : redrawMs)) return;
    this.drawnMs = nowMs;
    if (this.isLog) return this.terminal.err(`${toPrintable(this.latest())}\n`);
    this.isShown = true;
    const line = this.unconfirmed === undefined ? this.latest() : `${this.latest()}: ${this.unconfirmed}`;
    this.terminal.err(clearLine + toExcerpt(line, Math.max(1, this.terminal.errColumns - 1)));
  }
}

function formatBar(done: number, total: number | null, status: string, remainingMs: number | null): string {
  const filled = total === null ? 0 : Math.floor((done / total) * barCharacters);
  const bar = `[${'='.repeat(filled)}${' '.repeat(barCharacters - filled)}]`;
  const count =
    total === null
      ? `${formatNumber(done)} done`
      : `${bar} ${formatNumber(done)} of ${formatNumber(total)} done`;
  return [count, status, formatTimeLeft(remainingMs)].filter((part) => part !== '').join(', ');
}

function runText({ name, seed, timeUs, endUs, remainingMs }: RunProgress): string {
  const label = `${name}, seed ${seed}`;
  if (remainingMs === null) return formatVirtualTime(label, timeUs);
  const [now, end] = [timeUs, endUs].map((us) => formatSeconds(Math.floor(us / 1_000_000)));
  return `${label}, ${now} of ${end} simulated, ${formatTimeLeft(remainingMs)}`;
}

function formatTimeLeft(remainingMs: number | null): string {
  return remainingMs === null ? '' : `${formatSeconds(Math.ceil(remainingMs / 1_000))} left`;
}

function formatVirtualTime(label: string, timeUs: number): string {
  return `${label}, ${formatSeconds(Math.floor(timeUs / 1_000_000))} simulated`;
}
