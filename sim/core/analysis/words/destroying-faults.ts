/** Makes sure that "Why" names each fault that destroyed messages, and names it once. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { Chain } from '../result/chain.ts';
import type { DamageCause, DamageFault } from '../result/damage-cause.ts';
import { formatMoment, list } from './phrases.ts';

/** More faults than this share a line, which has only their times. */
const LINES_MAX = 2;

export class DestroyingFaults {
  private readonly named: DamageFault[];
  private readonly repeatedLines: ReadonlySet<number>;

  constructor(private readonly chain: Chain | undefined) {
    const shown = chain?.links.filter(({ key }) => key) ?? [];
    this.named = shown.flatMap(({ fault, text }) => (fault ? { ...fault, text } : []));
    this.repeatedLines = new Set(shown.flatMap((link) => link.repeated_at ?? []));
  }

  /** The fault that the entry of this damage has to name; undefined if it has several, or an earlier line names it. */
  claim(damage: DamageCause): DamageFault | undefined {
    const { faults = [], other_step: step } = damage;
    const [fault] = this.listUnnamed(damage).filter(({ time }) =>
      step ? time === step.time : faults.length === 1,
    );
    if (fault !== undefined) this.named.push(fault);
    return fault;
  }

  /** Lines for the faults that no entry has claimed. */
  describeRest(damages: readonly DamageCause[]): readonly string[] {
    const open = damages.flatMap((damage) => this.listUnnamed(damage).map((fault) => ({ ...fault, damage })));
    const faults = [...groupBy(open, ({ line, text }) => `${line} ${text}`).values()].toSorted(
      (a, b) => a[0]!.time - b[0]!.time,
    );
    const describe = (own: typeof open): string => {
      const outcomes = new Set(own.map(({ damage }) => damage.outcome));
      const moments = new Set(own.map(({ time }) => formatMoment(time)));
      return `Messages were also ${[...outcomes].join(' or ')} after the step${moments.size > 1 ? 's' : ''} at ${list([...moments])}`;
    };
    if (faults.length > LINES_MAX) return [`${describe(faults.flat())}.`];
    return faults.map((own) => `${describe(own)}: ${own[0]!.text}`);
  }

  private listUnnamed({ faults = [], in_chain: inChain }: DamageCause): readonly DamageFault[] {
    // True if reruns have shown that the chain's own messages did not need this step.
    const isCleared = ({ line, time }: DamageFault): boolean =>
      inChain !== undefined &&
      (this.chain?.links ?? []).some(
        (link) =>
          link.kind === 'fault_began' &&
          !link.fault &&
          (link.repeated_at?.includes(line) ?? link.time === time),
      );
    // Several steps can be written on one line, and one step can recur.
    const isNamed = ({ line, time, text }: DamageFault): boolean =>
      this.repeatedLines.has(line) ||
      this.named.some((each) => each.line === line && (each.time === time || each.text === text));
    return faults.filter((fault) => !isNamed(fault) && !isCleared(fault));
  }
}
