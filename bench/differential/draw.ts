/** Random choices for generators. */
import { RandomStream } from '../../sim/kernel/random.ts';

export class ProgramDice extends RandomStream {
  between(lowest: number, highest: number): number {
    return lowest + this.integer(highest - lowest + 1);
  }

  /** Returns undefined otherwise, which leaves a field out of the JSON. */
  maybe<Value>(probability: number, value: Value): Value | undefined {
    return this.chance(probability) ? value : undefined;
  }

  flag(probability: number): true | undefined {
    return this.maybe(probability, true);
  }

  /** Sets each flag with its probability. */
  flags<Name extends string>(probabilities: Readonly<Record<Name, number>>): { [Key in Name]?: true } {
    const entries = Object.entries<number>(probabilities).filter(([, share]) => this.chance(share));
    return Object.fromEntries(entries.map(([name]) => [name, true])) as { [Key in Name]?: true };
  }

  repeat<Value>(fewest: number, most: number, draw: (index: number) => Value): Value[] {
    return Array.from({ length: this.between(fewest, most) }, (_, index) => draw(index));
  }

  weighted<Value>(choices: readonly (readonly [weight: number, value: Value])[]): Value {
    let rest = this.next() * choices.reduce((sum, [weight]) => sum + weight, 0);
    return choices.find(([weight]) => (rest -= weight) < 0)![1];
  }
}

/** Removes the fields that are undefined. */
export function compact<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value)) as Value;
}
