/** The field that shows and changes the seed. */
export class SeedField {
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

  /** Null if the seed is the scenario's own, and its text has errors. */
  show(seed: number | null): void {
    const { input } = this;
    const value = String(seed ?? '');
    this.seed = seed;
    if (this.isTyping || input.value === value) return;
    input.value = value;
    // A new value moves the cursor to its end, where the next digit would be appended.
    if (document.activeElement === input) input.select();
  }

  private endTyping(): void {
    this.isTyping = false;
    this.show(this.seed);
  }
}
