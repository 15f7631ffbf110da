/** Shows the run behind a selected cell. A worker simulates it, so that the page need not carry every run. */
import { type SelectableRun, renderReportCommand, renderRunNote } from '../page/experiment.ts';
import type { RunView } from '../sketch/run-view.ts';
import { element, fill, button, getById } from './dom.ts';
import { trusted } from '../page/markup.ts';
import { startPlay, unpackProgram } from './start-play.ts';
import { fitSelectedRun } from './fit-timelines.ts';

const NOT_PLAYABLE = 'A page cannot simulate this scenario.';

/** The part of the playground's replies that matters here. Progress has neither field. */
interface ViewReply {
  readonly answer?: { readonly view?: RunView };
  readonly error?: string;
}

export class RunPanel {
  private programUrl: string | undefined;
  private worker: Worker | undefined;
  private isBusy = false;

  constructor(readonly box: HTMLElement) {}

  /** `shared` completes the experiment of the run. */
  show(run: SelectableRun, shared: object): void {
    const { title, verdict, opened } = run;
    const status = element('p', { role: 'status' }, opened === null ? NOT_PLAYABLE : 'Simulating…');
    const body = element('div', {}, element('p', {}, verdict), status);
    fill(this.box, element('h2', {}, title), renderRunNote(run), body, renderReportCommand(run));
    if (opened === null) return;
    this.offerPlayground(run, shared);
    this.simulate(
      { ask: 'view', experiment: { ...opened.experiment, ...shared }, changes: opened.overrides },
      (view) => {
        if (view === undefined) return fill(status, NOT_PLAYABLE);
        fill(body, trusted(view.markup));
        fitSelectedRun(body, view.sketch.timeline);
      },
    );
  }

  offerPlayground({ opened }: SelectableRun, shared: object): void {
    if (opened === null) return;
    const play = (): void => {
      getById('experiment').textContent = JSON.stringify({
        ...opened,
        experiment: { ...opened.experiment, ...shared },
      });
      opener.disabled = true;
      // The playground gives up if the cell changes something that only an imported file has.
      addEventListener('unhandledrejection', () => fill(opener, 'The playground cannot open this run'));
      startPlay();
    };
    const opener = button(play, {}, 'Change it in the playground');
    this.box.append(opener);
  }

  private simulate(question: object, onEnd: (view: RunView | undefined) => void): void {
    this.programUrl ??= URL.createObjectURL(new Blob([unpackProgram()], { type: 'text/javascript' }));
    // A run cannot be interrupted, only its worker ended.
    if (this.isBusy) this.worker!.terminate();
    const worker = (this.worker = this.isBusy || !this.worker ? new Worker(this.programUrl) : this.worker);
    this.isBusy = true;
    const listening = new AbortController();
    const receive = ({ data: { answer, error } }: MessageEvent<ViewReply>): void => {
      if (worker !== this.worker || (answer ?? error) === undefined) return;
      listening.abort();
      this.isBusy = false;
      onEnd(answer?.view);
    };
    worker.addEventListener('message', receive, { signal: listening.signal });
    worker.addEventListener('error', () => onEnd(undefined), { signal: listening.signal });
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- workers have none
    worker.postMessage({ id: 1, question });
  }
}
