/**
 * Collects integers until they are all taken together. Usually there is only one, so the first integer makes an array
 * of length one. A `push` onto an empty array would reserve room for seventeen, which was a tenth of all memory that a
 * mirrored message cost.
 */

const NONE: readonly number[] = [];

export class NumberBatch {
  private numbers: number[] | undefined = undefined;

  get length(): number {
    return this.numbers === undefined ? 0 : this.numbers.length;
  }

  add(number: number): void {
    if (this.numbers === undefined) this.numbers = [number];
    else this.numbers.push(number);
  }

  /** Removes and returns all collected numbers, in order. */
  take(): readonly number[] {
    const { numbers } = this;
    if (numbers === undefined) return NONE;
    this.numbers = undefined;
    return numbers;
  }
}
