/** The random choices of one planted case. */
import { RandomStream } from '../../sim/kernel/random.ts';

export class SetupDice extends RandomStream {
  /** A whole number from `least` to `most`. */
  between(least: number, most: number): number {
    return least + this.integer(most - least + 1);
  }

  seconds(least: number, most: number): string {
    return `${this.between(least, most)}s`;
  }
}
