/** The hosts to which a client connects, and the order in which each attempt tries them. */
import type { Library } from './library.ts';

export class AddressList {
  private attempts = 0;
  /** Addresses that the present attempt has not tried yet. */
  private left: string[] = [];
  /** The order of `via` for a library that shuffles it only once. */
  private shuffledVia: readonly string[] | undefined;
  /** The place in `via` at which the next attempt begins, if the library does not choose it. */
  private nextIndex: number | undefined;

  constructor(
    /** Nodes and proxies. Never empty. */
    public via: readonly string[],
    private readonly order: Library['addresses'],
    private readonly shuffle: (via: readonly string[]) => string[],
  ) {}

  get isExhausted(): boolean {
    return this.left.length === 0;
  }

  /** Returns the first address of a new attempt. */
  beginAttempt(): string {
    this.left = this.listForAttempt();
    this.attempts += 1;
    return this.left.shift()!;
  }

  takeNext(): string | undefined {
    return this.left.shift();
  }

  replace(via: readonly string[]): void {
    this.via = via;
    this.left = [];
    this.shuffledVia = undefined;
    this.nextIndex = undefined;
  }

  /** The next attempt begins with the address after this one. */
  beginAfter(address: string): void {
    this.nextIndex = this.via.indexOf(address) + 1;
  }

  /** The next attempt begins one address later than the last one. */
  rotate(): void {
    this.nextIndex = (this.nextIndex ?? 0) + 1;
  }

  leaveChoiceToLibrary(): void {
    this.nextIndex = undefined;
  }

  private listForAttempt(): string[] {
    const { via, nextIndex, order } = this;
    if (order === 'one') return [via[this.attempts % via.length]!];
    if (nextIndex !== undefined) return via.map((_, nth) => via[(nextIndex + nth) % via.length]!);
    if (order === 'all-listed' || via.length === 1) return [...via];
    if (order !== 'shuffled-once') return this.shuffle(via);
    return this.isExhausted ? [...(this.shuffledVia ??= this.shuffle(via))] : this.left;
  }
}
