/** Chooses the entries of "Why" for a system of services: the places where damage began, the worst first. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { type DamageCause, type DamagedService, sumCounts } from '../result/damage-cause.ts';
import type { JobOutcome } from '../result/job-outcomes.ts';
import { findOutcomeMeasure } from '../result/services.ts';
import { isSubstantial } from '../result/substantial.ts';
import { formatCounted } from './phrases.ts';

const PLACES_MAX = 3;

export interface DamagePlace extends DamageCause {
  /** The service for which the chain has stated this very cause. */
  readonly sharedWith?: string | undefined;
}

/** `damages` has the worst outcome first. Inherited damage gets no entry, and places with one cause share theirs. */
export function chooseDamagePlaces(damages: readonly DamageCause[]): {
  readonly main: readonly DamagePlace[];
  readonly rest: readonly DamagePlace[];
} {
  const open = damages.flatMap((damage): DamagePlace | [] => {
    if (damage.services === undefined) return damage.in_chain === 'messages' ? [] : damage;
    const services = damage.services.filter((service) => !service.in_chain && deservesCause(service, damage));
    const sharedWith = damage.services.find((service) => service.in_chain)?.name;
    return services.length === 0 ? [] : { ...damage, services, sharedWith };
  });
  const entries = [...groupBy(open, ({ outcome }) => outcome).values()].flatMap((own) =>
    [...groupBy(own, (damage) => damage.cause_number ?? damage).values()]
      .map(joinPlaces)
      .toSorted((a, b) => b.count - a.count),
  );
  // Each service gets its main cause before any gets a second.
  const named = new Set(
    damages.flatMap(({ services = [] }) => services.flatMap((each) => (each.in_chain ? each.name : []))),
  );
  const firsts = entries.filter(({ services }) => {
    const isNew = services?.some(({ name }) => !named.has(name)) ?? true;
    for (const { name } of services ?? []) named.add(name);
    return isNew;
  });
  const isFailing = ({ services = [] }: DamageCause): boolean => services.some(({ fails }) => fails);
  const seconds = entries.filter(({ count }) => isSubstantial('dropped', count));
  const chosen = [
    ...new Set([...firsts.filter(isFailing), ...entries.filter(isFailing), ...firsts, ...seconds]),
  ].slice(0, PLACES_MAX);
  return {
    main: entries.filter((each) => chosen.includes(each)),
    rest: entries.filter((each) => !chosen.includes(each)),
  };
}

function deservesCause({ of, fails }: DamagedService, { outcome }: DamageCause): boolean {
  // Only the outcomes of jobs have services.
  return isSubstantial(findOutcomeMeasure(outcome as JobOutcome), of, fails);
}

/** The entry has the text of the service that it names first. */
function joinPlaces(alike: readonly DamagePlace[]): DamagePlace {
  if (alike[0]!.services === undefined) return alike[0]!;
  const services = [
    ...groupBy(
      alike.flatMap((each) => each.services!),
      ({ name }) => name,
    ).values(),
  ]
    .map((own): DamagedService => ({
      ...own[0]!,
      count: sumCounts(own),
      ...(own.some((each) => each.is_estimate) && { is_estimate: true }),
    }))
    .toSorted((a, b) => Number(b.fails ?? false) - Number(a.fails ?? false) || b.count - a.count);
  const first = alike.find((each) => each.services!.some(({ name }) => name === services[0]!.name))!;
  const joined = { ...first, services, count: sumCounts(services) };
  const others = new Set(alike.flatMap(({ queues }) => queues)).size - new Set(first.queues).size;
  if (others === 0) return joined;
  return {
    ...joined,
    settings: [],
    text: `${first.text.slice(0, -1)} (likewise in ${formatCounted(others, 'other queue')}).`,
  };
}
