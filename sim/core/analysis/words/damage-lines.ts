/** Damage by cause in words: the short entries below the chain of "Why", and the list of `--details`. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { Answer } from '../result/answer.ts';
import {
  type DamageCause,
  type DamagedService,
  type DamageFault,
  type DamageOutcome,
  type DelayCause,
  sumCounts,
} from '../result/damage-cause.ts';
import { isSubstantial } from '../result/substantial.ts';
import { formatDuplicateSize } from './duplicate-size.ts';
import { capitalise, formatCounted, formatMoment, formatNumber, list } from './phrases.ts';
import { nameOutcome, type Vocabulary } from './vocabulary.ts';
import { formatCause } from './why-lines.ts';
import { joinWaits, summariseDelay } from './delay-lines.ts';
import { DestroyingFaults } from './destroying-faults.ts';
import { replaceSubject, sharesWait } from './subjects.ts';
import { chooseDamagePlaces, type DamagePlace } from './damage-places.ts';

const ENTRIES_MAX = 3;

export interface WhyEntries {
  readonly main: readonly string[];
  /** The entries for which the first screen has no room. */
  readonly rest: readonly string[];
  /** Redeliveries that did no damage, unless `main` has them. */
  readonly harmless: readonly string[];
  /** The workloads of which `main` says that they did not recover. */
  readonly unrecovered: readonly string[];
  /** The number of stuck messages that `main` counts. */
  readonly stuck: number;
}

interface DamageEntries extends Pick<WhyEntries, 'main' | 'rest'> {
  /** The causes that the chain or `main` states. */
  readonly stated: readonly DamageCause[];
}

/** The substantial damage that the chain leaves unexplained. */
export function listDamageEntries(
  { damages = [], delays = [], chain }: Answer,
  words: Vocabulary,
): WhyEntries {
  const isSystem = damages.some(({ services }) => services !== undefined);
  const open = (isSystem ? damages : listUnexplained(damages)).filter(
    ({ substantial, text }) => substantial && text !== '',
  );
  const harmful = open.filter(({ outcome }) => outcome !== 'redelivered');
  const harmless = open.filter(({ outcome }) => outcome === 'redelivered');
  const faults = new DestroyingFaults(chain);
  const { main, rest, stated } = (isSystem ? listByPlace : listByOutcome)(harmful, words, faults);
  const ofFaults = faults.describeRest(damages.filter(({ substantial }) => substantial));
  const isStated = ({ outcome, kind, text, clients }: DelayCause): boolean =>
    clients.every((name) => stated.some((damage) => damage.kind === kind && damage.actor === name)) ||
    (outcome === 'not_recovered' &&
      stated.some((damage) => damage.outcome === 'stuck' && damage.text === text));
  const unstated = joinWaits(
    delays.filter((delay) => !isStated(delay) && !chain?.links.some((link) => sharesWait(delay, link))),
  );
  const shown = chooseDelays(unstated, ENTRIES_MAX - main.length);
  const summarise = (delay: DelayCause): string => summariseDelay(delay, isSystem);
  const entries = [...main, ...ofFaults, ...shown.map(summarise)];
  const isNeeded = !isSystem || harmless.some(({ fails }) => fails);
  const ofHarmless = isSubstantial('redelivered', sumCounts(harmless), isNeeded)
    ? describeRedeliveries(harmless, words)
    : [];
  // In a system of services, harmless redeliveries are only shown if they fail a check or are all there is.
  const hasRoom =
    isNeeded ||
    (entries.length === 0 && !damages.some((each) => each.substantial && each.outcome !== 'redelivered'));
  const redeliveries = hasRoom ? ofHarmless : [];
  // An entry that refers to the chain has to follow it.
  const isOfChain = harmless.some(({ in_chain: inChain }) => inChain !== undefined);
  const referring = isSystem
    ? 0
    : Math.min(main.length, harmful.filter(({ in_chain: inChain }) => inChain !== undefined).length);
  return {
    main: isOfChain
      ? [...main.slice(0, referring), ...redeliveries, ...entries.slice(referring)]
      : [...entries, ...redeliveries],
    rest: [...rest, ...unstated.filter((each) => !shown.includes(each)).map(summarise)],
    harmless: hasRoom ? [] : ofHarmless,
    unrecovered: shown.flatMap(({ outcome, clients }) => (outcome === 'not_recovered' ? clients : [])),
    stuck: sumCounts(stated.filter(({ outcome, in_chain: inChain }) => outcome === 'stuck' && !inChain)),
  };
}

/** Failed expectations, the first lateness and a client that did not recover get entries even if there is no `room`. */
function chooseDelays(delays: readonly DelayCause[], room: number): readonly DelayCause[] {
  const needed = new Set([
    ...['not_recovered', 'late'].flatMap((each) => delays.find(({ outcome }) => outcome === each) ?? []),
    ...delays.filter(({ fails }) => fails).slice(0, ENTRIES_MAX),
  ]);
  return [...new Set([...needed, ...delays])].slice(0, Math.max(1, needed.size, room));
}

function listByOutcome(
  open: readonly DamageCause[],
  words: Vocabulary,
  faults: DestroyingFaults,
): DamageEntries {
  const byOutcome = [...groupBy(open, (each) => weigh(each).outcome).values()].map((own) =>
    own.toSorted((a, b) => weigh(b).count - weigh(a).count),
  );
  // Each outcome gets its main cause before any gets a second.
  const turns = Array.from({ length: ENTRIES_MAX }, (_, turn) =>
    byOutcome.flatMap((own) => own[turn] ?? []),
  ).flat();
  const chosen = turns.slice(0, ENTRIES_MAX);
  const main = open
    .filter((each) => chosen.includes(each))
    .toSorted((a, b) => Number(b.in_chain !== undefined) - Number(a.in_chain !== undefined))
    .map((each) => formatEntry(each, words, faults.claim(each)));
  return {
    main,
    stated: chosen,
    rest: open.filter((each) => !chosen.includes(each)).map((each) => describeDamage(each, words)),
  };
}

function listByPlace(
  open: readonly DamageCause[],
  words: Vocabulary,
  faults: DestroyingFaults,
): DamageEntries {
  const { main, rest } = chooseDamagePlaces(open);
  // A cause that is shared with the chain is only referred to, because its text names another queue.
  const describe = (place: DamagePlace, isShown: boolean): string =>
    place.sharedWith === undefined
      ? describeDamage(place, words, isShown ? faults.claim(place) : undefined)
      : `${formatDamage(place, words)}, for the same reason as at "${place.sharedWith}".`;
  return {
    main: main.map((place) => describe(place, true)),
    rest: rest.map((place) => describe(place, false)),
    stated: [...open.filter(({ in_chain: inChain }) => inChain === 'messages'), ...main],
  };
}

/** Redeliveries that made no duplicate share one entry. */
function describeRedeliveries(all: readonly DamageCause[], words: Vocabulary): readonly string[] {
  if (all.length <= 1) return all.map((each) => formatEntry(each, words));
  const [largest] = all.toSorted((a, b) => b.count - a.count);
  const whole = { ...largest!, count: sumCounts(all), is_mixed: true } as const;
  const isAbove = whole.in_chain === 'cause' || whole.in_chain === 'messages';
  return [
    isAbove
      ? `${formatDamage(whole, words)}, most often for the reason above.`
      : describeDamage(whole, words),
  ];
}

/** Weighs a damage by its redeliveries if these are substantial and its duplicates are not. */
function weigh({ outcome, count, redeliveries = 0 }: DamageCause): Pick<DamageCause, 'outcome' | 'count'> {
  return !isSubstantial('duplicates', count) && isSubstantial('redelivered', redeliveries)
    ? { outcome: 'redelivered', count: redeliveries }
    : { outcome, count };
}

function formatEntry(damage: DamageCause, words: Vocabulary, fault?: DamageFault): string {
  if (damage.in_chain === undefined) return describeDamage(damage, words, fault);
  const { other_step: step } = damage;
  if (step)
    return `${formatDamage(damage, words)} in this way, some after the step at ${formatMoment(step.time)}: ${step.text}`;
  if (damage.in_chain === 'some') return `In all, ${describeDamage(damage, words, fault)}`;
  if (fault) return describeDamage(damage, words, fault);
  return `${formatDamage(damage, words)}, for the reason above.`;
}

/**
 * Drops the damages that the chain explains. A chain about duplicates does not report the other redeliveries
 * with the same cause, so these are summed over all queues into one entry, if there are substantially more.
 */
function listUnexplained(damages: readonly DamageCause[]): readonly DamageCause[] {
  const ofChain = damages.filter(({ outcome, redeliveries, in_chain: inChain }) =>
    outcome === 'redelivered' ? inChain === 'cause' : inChain === 'messages' && redeliveries !== undefined,
  );
  const count = ofChain.reduce((sum, each) => sum + (each.redeliveries ?? each.count), 0);
  const repeated = ofChain.reduce((sum, each) => sum + (each.outcome === 'duplicates' ? each.count : 0), 0);
  const addsNews = repeated === 0 || isSubstantial('redelivered', count - repeated);
  return damages.flatMap((damage): DamageCause | [] => {
    if (damage === ofChain[0] && addsNews) return { ...damage, outcome: 'redelivered', count };
    return damage.in_chain === 'messages' || ofChain.includes(damage) ? [] : damage;
  });
}

/** `fault` is the step behind the damage, if no earlier line has named it. */
export function describeDamage(damage: DamageCause, words: Vocabulary, fault?: DamageFault): string {
  const { services = [], decided_by: before, is_mixed: isMixed } = damage;
  const when = fault ? ` after ${formatMoment(fault.time)}` : '';
  const causes = [fault?.text, before && formatCause(before), formatCause(damage)].filter(
    (text) => text !== undefined,
  );
  const text = replaceSubject(
    [...new Set(causes)].join(' '),
    services.map(({ name }) => name),
  );
  return `${formatDamage(damage, words)}${when}${isMixed ? ', most often' : ''}: ${text}`;
}

const COUNTED: Readonly<Partial<Record<DamageOutcome, (count: number) => string>>> = {
  circling: (count) => `${formatNumber(count)} retrying`,
  'failed calls': (count) => formatCounted(count, 'failed call'),
  interrupted: (count) => `${formatCounted(count, 'handler')} interrupted`,
};

const SERVICES_NAMED_MAX = 3;

/** Such as `101 lost at "stock", 40 of the 52 at "mailer"`. */
function formatDamage(damage: DamageCause, words: Vocabulary): string {
  const { outcome, services = [] } = damage;
  if (services.length === 0) return formatOutcome(damage, words);
  const named = services.slice(0, SERVICES_NAMED_MAX);
  const alike = [...groupBy(named, (each) => `${formatShare(each)}${each.of}`).values()];
  const places = alike.map((own, nth) => {
    const { of } = own[0]!;
    const total = nth === 0 ? formatOutcome({ outcome, count: of }, words) : formatNumber(of);
    const names = list(own.map(({ name }) => `"${name}"`));
    return `${formatShare(own[0]!)}${total} at ${own.length > 1 ? 'each of ' : ''}${names}`;
  });
  const others = services.length - named.length;
  return capitalise(
    [...places, ...(others > 0 ? [`more at ${formatCounted(others, 'other service')}`] : [])].join(', '),
  );
}

function formatShare({ count, of, is_estimate: isEstimate }: DamagedService): string {
  if (isEstimate) return 'some of the ';
  return count < of ? `${formatNumber(count)} of the ` : '';
}

type DamageSize = Pick<
  DamageCause,
  'outcome' | 'count' | 'without_confirms' | 'redeliveries' | 'processed_max'
>;

function formatOutcome(damage: DamageSize, words: Vocabulary): string {
  const { outcome, count } = damage;
  if (outcome === 'duplicates') return formatDuplicates(damage);
  const counted = COUNTED[outcome]?.(count) ?? `${formatNumber(count)} ${nameOutcome(outcome, words)}`;
  return damage.without_confirms ? `${counted}, sent without ${words.confirms}` : counted;
}

function formatDuplicates({ count, redeliveries = 0, processed_max: most = 0 }: DamageSize): string {
  const size = formatDuplicateSize(most, count);
  const duplicates = formatCounted(count, 'duplicate') + (size && ` (processed ${size})`);
  if (redeliveries === 0) return duplicates;
  return `${duplicates}, ${redeliveries === count ? '' : `${formatNumber(redeliveries)} `}redelivered`;
}
