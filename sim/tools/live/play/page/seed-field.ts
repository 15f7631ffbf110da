/** The field that shows and changes the seed. Outcomes arrive late, so it follows the experiment in the editor. */
import type { PlayExperiment } from '../../../../core/public/playground.ts';

type SeedChoice = Pick<PlayExperiment, 'file' | 'seed'>;

export class SeedField {
  private choice: SeedChoice | null = null;
  /** Null until a run has shown the scenario's own seed. */
  private seed: number | null = null;
  /** True while the field has input that is not committed yet. */
  private isTyping = false;

  constructor(
    private readonly input: HTMLInputElement,
    choose: (seed: number) => void,
  ) {
    input.addEventListener('input', () => (this.isTyping = true));
    input.addEventListener('change', () => {
      if (Number.isSafeInteger(input.valueAsNumber)) choose(input.valueAsNumber);
      this.endTyping();
    });
    input.addEventListener('blur', () => this.endTyping());
  }

  /** Shows the seed of a changed experiment. */
  follow(choice: SeedChoice): void {
    if (this.isPresent(choice)) return;
    this.choice = choice;
    this.show(choice.seed);
  }

  /** Shows the seed with which an experiment ran, unless the reader has chosen another one since. */
  showRun(choice: SeedChoice, seed: number): void {
    if (this.isPresent(choice)) this.show(seed);
  }

  private isPresent({ file, seed }: SeedChoice): boolean {
    return file === this.choice?.file && seed === this.choice.seed;
  }

  private endTyping(): void {
    this.isTyping = false;
    this.show(this.seed);
  }

  private show(seed: number | null): void {
    const { input } = this;
    const value = String(seed ?? '');
    this.seed = seed;
    if (this.isTyping || input.value === value) return;
    input.value = value;
    // A new value moves the cursor to its end, where the next digit would be appended.
    if (document.activeElement === input) input.select();
  }
}
