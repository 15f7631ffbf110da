/** The moment at which the next fault begins: a handle on the time axis, and a slider for the keyboard. */
import { element } from '../../../../reports/script/dom.ts';
import { formatCounted } from '../../../text/phrases.ts';
import { chooseGrid, floorToGrid, roundToGrid, formatScenarioTime } from '../text/steps.ts';

/** The number of arrow steps that a Page key moves the handle. */
const PAGE = 10;

export class MomentSlider {
  readonly handle = element('div', {
    class: 'next',
    role: 'slider',
    tabindex: 0,
    title: 'The next fault starts here. Click the axis or drag this marker.',
    'aria-label': 'Start time of the next fault',
    'aria-valuemin': 0,
  });
  private readonly label = element('span');
  private chosenUs: number | null = null;
  private endUs = 1;
  private shown = { fromUs: 0, endUs: 1 };

  constructor() {
    this.handle.append(this.label);
    this.handle.addEventListener('keydown', (event) => this.press(event));
    this.handle.addEventListener('pointerdown', (event) => this.hold(event));
  }

  /** The chosen moment, or a quarter of the run if none was chosen. Always on the axis. */
  get us(): number {
    const { chosenUs, endUs, lastUs } = this;
    return Math.min(chosenUs ?? roundToGrid(endUs / 4, Math.max(chooseGrid(endUs), 1_000_000)), lastUs);
  }

  private get lastUs(): number {
    return floorToGrid(this.endUs, chooseGrid(this.endUs));
  }

  /** Shows the handle. `endUs` is the end of the run, and `shown` is the range of it on the axis. */
  show(endUs: number, shown: { readonly fromUs: number; readonly endUs: number }): void {
    this.endUs = endUs;
    this.shown = shown;
    this.draw();
  }

  /** Returns the moment and keeps it as the chosen one, even if it was only proposed and the axis gets longer. */
  take(): number {
    this.chosenUs = this.us;
    return this.us;
  }

  choose(us: number): void {
    this.chosenUs = Math.min(roundToGrid(us, chooseGrid(this.endUs)), this.lastUs);
    this.draw();
  }

  private draw(): void {
    const { us, lastUs, handle, shown } = this;
    handle.style.left = `${(100 * (us - shown.fromUs)) / (shown.endUs - shown.fromUs)}%`;
    handle.hidden = us < shown.fromUs || us > shown.endUs;
    handle.setAttribute('aria-valuemax', String(lastUs / 1_000_000));
    handle.setAttribute('aria-valuenow', String(us / 1_000_000));
    handle.setAttribute('aria-valuetext', formatSpokenTime(us));
    this.label.textContent = formatScenarioTime(us);
  }

  private press(event: KeyboardEvent): void {
    const { us, endUs, lastUs } = this;
    const stepUs = chooseGrid(endUs);
    const next = {
      ArrowLeft: us - stepUs,
      ArrowDown: us - stepUs,
      ArrowRight: us + stepUs,
      ArrowUp: us + stepUs,
      PageDown: us - PAGE * stepUs,
      PageUp: us + PAGE * stepUs,
      Home: 0,
      End: lastUs,
    }[event.key];
    if (next === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    this.choose(next);
  }

  private hold(event: PointerEvent): void {
    const axis = this.handle.parentElement;
    if (event.button !== 0 || axis === null) return;
    const { left, width } = axis.getBoundingClientRect();
    // The handle keeps its distance from the pointer during the drag.
    const { fromUs, endUs } = this.shown;
    const perPixelUs = (endUs - fromUs) / width;
    const offsetX = event.clientX - left - (this.us - fromUs) / perPixelUs;
    this.handle.setPointerCapture(event.pointerId);
    const follow = ({ clientX }: PointerEvent): void =>
      this.choose(fromUs + (clientX - offsetX - left) * perPixelUs);
    this.handle.addEventListener('pointermove', follow);
    this.handle.addEventListener(
      'lostpointercapture',
      () => this.handle.removeEventListener('pointermove', follow),
      { once: true },
    );
  }
}

/** A time for screen readers: in seconds, and from ten minutes on in minutes, as on the axis. */
function formatSpokenTime(us: number): string {
  const seconds = us / 1_000_000;
  const minutes = seconds < 600 ? 0 : Math.floor(seconds / 60);
  const rest = Number((seconds - 60 * minutes).toFixed(3));
  return `${minutes === 0 ? '' : `${minutes} minutes `}${formatCounted(rest, 'second')}`;
}
