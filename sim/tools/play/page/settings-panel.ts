/** The scenario's settings as rows of buttons. A button shows the outcome of its choice as soon as it is known. */
import { fill, whenClicked } from '../../../../reports/script/dom.ts';
import { type Html, html } from '../../../../reports/page/markup.ts';
import type { PlaySummary } from '../../adapters/playground/summary.ts';
import type { ChooseAction } from '../state/actions.ts';
import type { Control } from '../state/controls.ts';

const CHOICES_IN_SIGHT_MAX = 5;

interface ChoiceButton {
  readonly action: ChooseAction;
  readonly isPresent: boolean;
}

export class SettingsPanel {
  private buttons: readonly ChoiceButton[] = [];
  /** The markup of the buttons, without their outcomes. */
  private drawn = '';

  constructor(
    private readonly place: HTMLElement,
    choose: (action: ChooseAction) => void,
  ) {
    whenClicked(place, 'choice', (index) => choose(this.buttons[Number(index)]!.action));
  }

  /** The choices that would change the scenario. */
  get alternatives(): readonly ChooseAction[] {
    return this.buttons.flatMap(({ action, isPresent }) => (isPresent ? [] : action));
  }

  /** Shows the controls without any outcome. */
  show(controls: readonly Control[]): void {
    // The long list of versions would push the other settings out of sight.
    const isLong = ({ choices }: Control): number => Number(choices.length > CHOICES_IN_SIGHT_MAX);
    const sorted = controls.toSorted((a, b) => isLong(a) - isLong(b));
    this.buttons = sorted.flatMap(({ name, choices }) =>
      choices.map(({ label, isPresent }) => ({
        action: { kind: 'choose', control: name, choice: label } as const,
        isPresent,
      })),
    );
    this.draw(html`${sorted.map((control) => this.renderRow(control))}`);
    for (const [nth, button] of this.place.querySelectorAll('button').entries()) {
      button.setAttribute('aria-pressed', String(this.buttons[nth]!.isPresent));
      this.showWords(nth, '…', '');
    }
  }

  /** Shows the outcome of the scenario as it is. */
  showPresent(summary: PlaySummary): void {
    for (const { action, isPresent } of this.buttons) if (isPresent) this.preview(action, summary);
  }

  /** Shows the outcome of a choice. `summary` is null if the experiment cannot be run with this choice. */
  preview({ control, choice }: ChooseAction, summary: PlaySummary | null): void {
    const nth = this.findButton(control, choice);
    this.showWords(nth, summary?.words ?? 'not applicable', summary === null ? '' : `is-${summary.gravity}`);
  }

  /** Keeps the buttons if they are the same, because replacing one would swallow a click that has begun on it. */
  private draw(rows: Html): void {
    if (rows.text === this.drawn) return;
    this.drawn = rows.text;
    const focused = this.place.contains(document.activeElement) ? document.activeElement?.id : undefined;
    fill(this.place, rows);
    if (focused) document.getElementById(focused)?.focus({ preventScroll: true });
  }

  private findButton(control: string, choice: string): number {
    return this.buttons.findIndex(({ action }) => action.control === control && action.choice === choice);
  }

  private showWords(nth: number, words: string, className: string): void {
    const place = this.place.querySelector(`[data-choice="${nth}"] small`)!;
    place.textContent = words;
    place.className = className;
  }

  private renderRow({ name, words, choices }: Control): Html {
    return html`<div class="setting" role="group" aria-label="${name}: ${words}">
      <p><b>${name}</b><small>${words}</small></p>
      <div class="choices">
        ${choices.map(
          ({ label }) =>
            html`<button
              type="button"
              id="choice-${name}-${label}"
              data-choice="${this.findButton(name, label)}"
            >
              <b>${label}</b><small></small>
            </button>`,
        )}
      </div>
    </div>`;
  }
}
