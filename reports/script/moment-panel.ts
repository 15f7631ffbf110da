/** All values of one moment: beside the pointer, or below the charts while the moment is pinned. */
import { formatTime } from '../page/format.ts';
import { html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import type { ChartData } from '../views/chart-data.ts';
import { describeMoment } from '../views/moment.ts';
import { button, element, fill } from './dom.ts';

const POINTER_GAP_PX = 18;

export class MomentPanel {
  readonly element = element('aside', { class: 'moment-panel', 'aria-label': 'Values at one moment' });
  private readonly values = element('div', { class: 'moment-values' });
  private readonly time = element('b');
  private readonly unpin: HTMLElement;
  private pinnedUs: number | null = null;

  /**
   * `unpinned` is called when the reader unpins the moment; null on pages whose moments cannot be pinned.
   * `hint` is displayed while no moment is shown.
   */
  constructor(
    private readonly data: () => ChartData,
    private readonly hint: string,
    unpinned: (() => void) | null,
  ) {
    this.unpin = button(() => unpinned?.(), { hidden: true }, 'Unpin');
    fill(this.element, element('p', {}, this.time, this.unpin), this.values);
    this.draw(null);
    addEventListener('pointermove', (event) => this.follow(event));
  }

  /** Shows the moment under the pointer, unless another one is pinned. Null: the pointer has left the charts. */
  point(us: number | null): void {
    if (this.pinnedUs === null) this.draw(us);
  }

  pin(us: number | null): void {
    if (us === this.pinnedUs) return;
    this.pinnedUs = us;
    this.unpin.hidden = us === null;
    this.draw(us);
  }

  /** The charts get the event first, so the panel already has its new size. */
  private follow({ clientX, clientY }: PointerEvent): void {
    if (this.element.matches('.is-empty, .is-pinned')) return;
    const { offsetWidth, offsetHeight, style } = this.element;
    const fitsRight = clientX + POINTER_GAP_PX + offsetWidth <= document.documentElement.clientWidth;
    const x = fitsRight ? clientX + POINTER_GAP_PX : clientX - POINTER_GAP_PX - offsetWidth;
    const y = Math.min(clientY + POINTER_GAP_PX, innerHeight - offsetHeight);
    style.setProperty('--x', `${Math.max(0, x)}px`);
    style.setProperty('--y', `${Math.max(0, y)}px`);
  }

  private draw(us: number | null): void {
    this.element.classList.toggle('is-empty', us === null);
    this.element.classList.toggle('is-pinned', this.pinnedUs !== null);
    this.time.textContent = us === null ? this.hint : formatTime(Math.round(us));
    const groups = us === null ? [] : describeMoment(this.data(), us, { isBrief: this.pinnedUs === null });
    fill(
      this.values,
      html`${groups.map(
        ({ title, values }) =>
          html`<dl>
            <dt>${title}</dt>
            ${values.map(([name, value]) => html`<dd><span>${markUpNames(name)}</span> ${markUpNames(value)}</dd>`)}
          </dl>`,
      )}`,
    );
  }
}
