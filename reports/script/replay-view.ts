/**
 * Plays the replay of a report. The picture, its caption and the line on the time axis always show the same moment. A
 * moment that the reader chooses gets an address, so that Back undoes the choice and a link opens it.
 */
import { toSeconds } from '../page/format.ts';
import { trusted } from '../page/markup.ts';
import { renderCaption } from '../replay/box.ts';
import { drawFrame } from '../replay/frame.ts';
import type { Replay } from '../replay/replay.ts';
import { fill } from './dom.ts';

export interface ReplayActions {
  readonly shown: (us: number) => void;
  /** Called with each moment that the reader chooses. */
  readonly pinned: (us: number) => void;
}

export class ReplayView {
  private readonly box = selectOne('.replay');
  private readonly slider = selectOne('.replay-controls input') as HTMLInputElement;
  private readonly caption = selectOne('.caption');
  private readonly playButton = selectOne('.replay-controls .play');
  private readonly stillButtons = [...document.querySelectorAll<HTMLElement>('.replay-stills button')];
  private readonly isStill = matchMedia('(prefers-reduced-motion: reduce)');
  private us: number;
  private widthPx = 0;
  private isPlaying = false;
  private lastMs: number | null = null;

  constructor(
    private readonly replay: Replay,
    private readonly actions: ReplayActions,
  ) {
    this.us = this.replay.worstUs;
    this.playButton.addEventListener('click', () => (this.isPlaying ? this.pause() : this.play()));
    for (const button of this.stillButtons)
      button.addEventListener('click', () => actions.pinned(Number(button.dataset['at'])));
    const sliderUs = (): number => Math.round(this.slider.valueAsNumber * 1_000) * 1_000;
    this.slider.addEventListener('input', () => this.show(sliderUs()));
    this.slider.addEventListener('change', () => actions.pinned(sliderUs()));
    this.slider.addEventListener('keydown', (event) => {
      if (event.key !== ' ') return;
      event.preventDefault();
      this.playButton.click();
    });
    this.rest();
    addEventListener('resize', () => this.box.clientWidth !== this.widthPx && this.draw());
  }

  /** Shows a moment; null shows the worst one. */
  show(us: number | null): void {
    this.rest();
    this.us = Math.min(this.replay.endUs, Math.max(0, us ?? this.replay.worstUs));
    this.draw();
  }

  /** Shows the moment under the pointer. Null returns to the chosen moment. */
  preview(us: number | null): void {
    if (!this.isPlaying) this.drawPicture(Math.min(this.replay.endUs, us ?? this.us));
  }

  private draw(): void {
    const { us, slider } = this;
    this.drawPicture(us);
    slider.value = String(toSeconds(us));
    slider.setAttribute('aria-valuetext', this.caption.textContent);
    for (const button of this.stillButtons)
      button.setAttribute('aria-pressed', String(Number(button.dataset['at']) === us));
    this.actions.shown(us);
  }

  private drawPicture(us: number): void {
    this.widthPx = this.box.clientWidth;
    if (this.widthPx === 0) return;
    fill(this.box, trusted(drawFrame(this.replay, us, this.widthPx)));
    fill(this.caption, renderCaption(this.replay, us));
  }

  // --- playing -------------------------------------------------------------------------------------------------

  private play(): void {
    const { stills, parts } = this.replay;
    if (this.isStill.matches) {
      const next = stills.find(({ atUs }) => atUs > this.us) ?? stills[0]!;
      return this.actions.pinned(next.atUs);
    }
    const first = parts[0]!;
    const last = parts.at(-1)!;
    if (this.us >= last.toUs || this.us < first.fromUs) this.us = first.fromUs;
    this.isPlaying = true;
    this.lastMs = null;
    this.playButton.textContent = '❚❚ Pause';
    requestAnimationFrame((ms) => this.step(ms));
  }

  private step(ms: number): void {
    if (!this.isPlaying) return;
    const { parts } = this.replay;
    const part = parts.find(({ toUs }) => this.us < toUs);
    const pace = part === undefined ? 0 : (part.toUs - part.fromUs) / part.seconds;
    // A frame never jumps over a part, however slow the machine is.
    const next = this.us + ((ms - (this.lastMs ?? ms)) / 1000) * pace;
    this.us = part === undefined ? parts.at(-1)!.toUs : Math.min(next, part.toUs);
    this.lastMs = ms;
    this.draw();
    if (this.us >= parts.at(-1)!.toUs) this.pause();
    else requestAnimationFrame((later) => this.step(later));
  }

  private pause(): void {
    this.rest();
    this.us = Math.round(this.us);
    this.draw();
    this.actions.pinned(this.us);
  }

  private rest(): void {
    this.isPlaying = false;
    this.playButton.textContent = this.isStill.matches ? 'Next frame' : '▶ Play';
  }
}

function selectOne(selector: string): HTMLElement {
  return document.querySelector<HTMLElement>(selector)!;
}
