/** In a system of services, the loop takes each place where a damage began, and tests changes on its part alone. */
import { getOrInsert, groupBy } from '../../../model/kernel/get-or-insert.ts';
import { thinTraffic } from '../../experiments/aim-variations.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Plan } from '../candidates/complete.ts';
import type { Edits } from '../edits/edit.ts';
import type { Steps } from '../trials/trials.ts';
import type { FixCase } from './fix-case.ts';
import { groupPlaces, listOwnDamage, measurePlaces } from './places.ts';
import { listSystemParts, showsSameDamageAt } from './reduction.ts';
import type { DamageInCase, LocalDamages } from './search-terms.ts';
import type { FixSearcher } from './searcher.ts';
import type { SystemPart } from './system-part.ts';

type FixDamage = DamageInCase<FixCase>;

/** More clients or queues than this are only left out together. */
const ENTRIES_MAX = 4;

export class SystemDamages implements LocalDamages<FixCase, Edits> {
  private readonly cases = new Map<FixCase, Map<string, FixCase>>();

  /** `mayThin` is false if light traffic would hide damage, or save little. */
  constructor(
    private readonly searcher: FixSearcher,
    private readonly mayThin: boolean,
    private readonly base: Plan,
    readonly confirmsAllCases: boolean,
  ) {}

  *divide(plan: Plan, left: FixDamage): Steps<readonly FixDamage[]> {
    const { damage, each } = left;
    if (each.judge !== undefined) return [left];
    const result = yield* this.readResult(plan, each);
    const local = groupPlaces(result!, damage).map(({ places }) => ({ damage: { ...damage, places }, each }));
    const hasNoPlace =
      // Messages that are only late after an outage are cured with it.
      (local.length === 0 && damage.measure !== 'latency') ||
      (damage.measure === 'lost' && result!.at_stake !== undefined) ||
      result!.services!.queues.some((queue) => listOwnDamage(queue, damage.measure).length > 0);
    return hasNoPlace ? [...local, left] : local;
  }

  *size(plan: Plan, { damage, each }: FixDamage): Steps<number> {
    return measurePlaces((yield* this.readResult(plan, each))!, damage);
  }

  listReductions(plan: Plan, local: FixDamage): readonly (() => Steps<FixDamage | undefined>)[] {
    if (local.damage.places === undefined || local.each.within === undefined) return [];
    return (this.mayThin ? [true, false] : [false]).map((isThin) => () => this.reduce(plan, local, isThin));
  }

  private *reduce(plan: Plan, local: FixDamage, isThin: boolean): Steps<FixDamage | undefined> {
    const { damage, each } = local;
    const whole = (yield* this.readResult(plan, each))!;
    for (const part of listSystemParts(this.searcher.trials.scenario, whole, damage.places!, isThin)) {
      const narrow = this.createNarrower(part, each, isThin);
      const small = yield* this.readResult(plan, narrow(each));
      if (small === undefined || !showsSameDamageAt(whole, small, damage)) continue;
      const own = narrow(this.searcher.own);
      // Other seeds and lengths rarely refute a step, so only the whole system meets them.
      const cases = damage.cases.filter(
        (one) => one === each || one.check === 'same_fault' || one.check === 'longer_fault',
      );
      return { damage: { ...damage, cases: cases.map(narrow), own }, each: narrow(each) };
    }
    return undefined;
  }

  /** Equal parts give equal cases, so that their runs are made once. `damaged` is the case that has the damage. */
  private createNarrower(part: SystemPart, damaged: FixCase, isThin: boolean): (one: FixCase) => FixCase {
    const { own } = this.searcher;
    const name = JSON.stringify([...part.omitted]);
    const narrow = (one: FixCase): FixCase => {
      // As in any search, the other seeds and lengths have light traffic.
      const thins = isThin || (this.mayThin && one !== own && one !== damaged);
      const stage = (scenario: Scenario): Scenario =>
        thins ? thinTraffic(part.extract(scenario)) : part.extract(scenario);
      return getOrInsert(
        getOrInsert(this.cases, one, () => new Map<string, FixCase>()),
        `${name} ${isThin} ${thins}`,
        () => ({
          ...(one.within?.(stage) ?? one),
          part: { of: one, omitted: part.omitted, findOwn: () => narrow(own) },
        }),
      );
    };
    return narrow;
  }

  /** A change of several clients or queues becomes one move for each. Those of the damaged services come last. */
  *split(plan: Plan, moves: Plan, { damage: { places = [] }, each }: FixDamage): Steps<Plan> {
    const nodes = (yield* this.readResult(plan, each))!.services?.nodes ?? [];
    const damaged = new Set(
      nodes
        .filter(({ name }) => places.includes(name))
        .flatMap(({ workloads, sources }) => [...workloads, ...sources.flatMap(({ queues }) => queues)]),
    );
    return moves.flatMap((move) => {
      const entries = [...groupBy(move, ({ entryName }) => entryName).values()];
      if (entries.length === 1 || !this.searcher.isOneChange(move)) return [move];
      const [own, others] = [true, false].map((isDamaged) =>
        entries.filter(([edit]) => damaged.has(edit!.entryName) === isDamaged),
      );
      return [others!, own!].flatMap((some) => (some.length > ENTRIES_MAX ? [some.flat()] : some));
    });
  }

  private *readResult(plan: Plan, each: FixCase) {
    return (yield* this.searcher.run([...this.base, ...plan], each))?.run.result;
  }
}
