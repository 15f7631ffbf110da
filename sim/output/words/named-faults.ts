/** Makes sure that "Why" names each fault behind a problem, and names it once. */
import type { Chain } from '../../analysis/result/chain.ts';
import type { DamageFault } from '../../analysis/result/damage-shares.ts';
import type { ProblemCause } from '../../analysis/result/problems.ts';

export class NamedFaults {
  /** The timers whose line number a part of a wait has already cited. */
  readonly timers = new Set<string>();
  private readonly named: DamageFault[];
  private readonly repeatedLines: ReadonlySet<number>;

  constructor(private readonly chain: Chain | undefined) {
    const shown = chain?.links.filter(({ key }) => key) ?? [];
    this.named = shown.flatMap(({ fault, text }) => (fault ? { ...fault, text } : []));
    const attributed = chain?.attribution?.cause === 'unknown' ? [] : (chain?.attribution?.steps ?? []);
    this.repeatedLines = new Set([
      ...shown.flatMap((link) => link.repeated_at ?? []),
      ...attributed.map(({ line }) => line),
    ]);
  }

  /** True if a line of the chain states this very cause. */
  isStated({ kind, text }: ProblemCause): boolean {
    return this.chain?.links.some((link) => link.key && link.kind === kind && link.text === text) === true;
  }

  /** Returns the faults that nothing has named yet, in the order of time, and marks them. The caller must name them. */
  claim(faults: readonly DamageFault[]): readonly DamageFault[] {
    const claimed = this.listUnnamed(faults);
    this.named.push(...claimed);
    return claimed;
  }

  /** Like `claim`, but skips the steps that reruns of the chain have shown to be unnecessary for its problem. */
  claimBeside(faults: readonly DamageFault[]): readonly DamageFault[] {
    const isCleared = ({ line, time }: DamageFault): boolean =>
      (this.chain?.links ?? []).some(
        (link) =>
          link.kind === 'fault_began' &&
          !link.fault &&
          (link.repeated_at?.includes(line) ?? link.time === time),
      );
    return this.claim(faults.filter((fault) => !isCleared(fault)));
  }

  /**
   * Lists the faults that nothing has named yet. A fault is named if an earlier one has its line, and its time or text.
   * The line alone is not enough, because several steps can be written on one.
   */
  private listUnnamed(faults: readonly DamageFault[]): readonly DamageFault[] {
    const unnamed: DamageFault[] = [];
    for (const fault of faults.toSorted((a, b) => a.time - b.time)) {
      const { line, time, text } = fault;
      const isNamed = (each: DamageFault): boolean =>
        each.line === line && (each.time === time || each.text === text);
      if (!this.repeatedLines.has(line) && !this.named.some(isNamed) && !unnamed.some(isNamed))
        unnamed.push(fault);
    }
    return unnamed;
  }
}
