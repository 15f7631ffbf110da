/** In a system of services, the loop takes each place where a damage began, and tests changes on its part alone. */
import { getOrInsert, groupBy } from '../../../model/kernel/get-or-insert.ts';
import { thinTraffic } from '../../experiments/aim-variations.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { Plan } from '../candidates/complete.ts';
import type { Edits } from '../edits/edit.ts';
import type { Steps } from '../trials/trials.ts';
import type { FixCase } from './fix-case.ts';
import { groupPlaces, listOwnDamage, measurePlaces } from './places.ts';
import type { DamageInCase, LocalDamages } from './search-terms.ts';
import type { FixSearcher } from './searcher.ts';
import { type SystemPart, findSystemPart } from './system-part.ts';

type FixDamage = DamageInCase<FixCase>;

/** More clients or queues than this are only left out together. */
const ENTRIES_MAX = 4;

export class SystemDamages implements LocalDamages<FixCase, Edits> {
  private readonly parts = new Map<string, SystemPart>();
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

  /** Undefined unless the part is smaller, and shows the same damage with the same cause. */
  private *reduce(plan: Plan, { damage, each }: FixDamage, isThin: boolean): Steps<FixDamage | undefined> {
    const { trials, own } = this.searcher;
    const whole = (yield* this.readResult(plan, each))!;
    const found = findSystemPart(trials.scenario, whole.services!, damage.places!);
    const name = JSON.stringify([...found.omitted]);
    const part = getOrInsert(this.parts, name, () => found);
    if (isThin ? !canThin(part.extract(trials.scenario)) : part.omitted.size === 0) return undefined;
    const narrow = (one: FixCase): FixCase => {
      // As in any search, the other seeds and lengths have light traffic.
      const thins = isThin || (this.mayThin && one !== own && one !== each);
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
    const small = yield* this.readResult(plan, narrow(each));
    const [cause, same] = [whole, small].map((result) => result && groupPlaces(result, damage)[0]?.cause);
    if (same !== cause) return undefined;
    return { damage: { ...damage, cases: damage.cases.map(narrow), own: narrow(own) }, each: narrow(each) };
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

function canThin(scenario: Scenario): boolean {
  const { workloads } = thinTraffic(scenario);
  return workloads.some((workload, nth) => isOriginator(workload) && workload !== scenario.workloads[nth]);
}
