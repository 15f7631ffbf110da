/** Selects the impacts of a run that should fire an alert, and groups those that an operator sees as one failure. */
import {
  compareKinds,
  describeUnroutable,
  type HeadlineKind,
  type Impact,
  mergeImpacts,
  type RunResult,
} from '../../../core/public/results.ts';
import type { Scenario } from '../../../core/public/scenario.ts';
import { formatCounted } from '../../../core/public/wording.ts';

export interface AlertableImpact {
  /** `refused`: consumers rejected messages, and no dead-letter exchange kept them. */
  readonly kind: HeadlineKind | 'refused';
  readonly sentence: string;
  readonly fromS: number;
  /** Null if the impact lasts to the end of the run. */
  readonly untilS: number | null;
  /** The affected queues; empty if the impact is not specific to queues. */
  readonly queues: readonly string[];
}

/** The shortest stall that needs an alert. A stall that never ends always does. */
const WAIT_S = 120;
/** Impacts this close together are one failure to an operator. */
const SAME_S = 60;

/** In order of their start. */
export function listAlertableImpacts(
  all: readonly Impact[],
  result: RunResult,
  scenario: Scenario,
): readonly AlertableImpact[] {
  const worstFirst = [
    ...listLosses(all, result, scenario),
    ...listStalls(all),
    ...listUndelivered(all, result),
    ...listDrops(all),
  ].toSorted((a, b) => rankImpact(a) - rankImpact(b));
  const distinct: AlertableImpact[] = [];
  for (const impact of worstFirst) {
    const nth = distinct.findIndex((worse) => areClose(worse, impact));
    const worse = distinct[nth];
    if (worse === undefined) distinct.push(impact);
    // Clients may stall before the cluster counts as partitioned. For an operator, the failure starts with them.
    else if (isStall(worse) && isStall(impact) && impact.fromS < worse.fromS)
      distinct[nth] = { ...worse, fromS: impact.fromS };
  }
  return distinct.toSorted((a, b) => a.fromS - b.fromS);
}

const REFUSED_RANK = 1_000;

function rankImpact({ kind }: AlertableImpact): number {
  return kind === 'refused' ? REFUSED_RANK : compareKinds(kind, 'confirmed_lost');
}

function areClose(a: AlertableImpact, b: AlertableImpact): boolean {
  return a.fromS - SAME_S <= (b.untilS ?? Infinity) && b.fromS - SAME_S <= (a.untilS ?? Infinity);
}

function isStall({ kind }: AlertableImpact): boolean {
  return !['confirmed_lost', 'unconfirmed_lost', 'lost_from_queue', 'dropped', 'refused'].includes(kind);
}

/** The losses that need an alert, by the outcome of the run. */
const SILENT_LOSSES: { readonly [kind in HeadlineKind]?: (impact: Impact) => boolean } = {
  confirmed_lost: ({ kind, isConfirmed }) => kind === 'lost' && isConfirmed === true,
  // A publisher with confirms or transactions knows which messages failed, and can republish them.
  unconfirmed_lost: ({ kind, isUnnoticed }) => kind === 'lost' && isUnnoticed === true,
  lost_from_queue: ({ kind }) => kind === 'lost_from_queue',
};

function listLosses(
  all: readonly Impact[],
  { outcome: { kind, sentence } }: RunResult,
  { chaos }: Scenario,
): readonly AlertableImpact[] {
  const loss = mergeImpacts(all.filter((impact) => SILENT_LOSSES[kind]?.(impact) === true));
  if (loss === null) return [];
  const { fromS, untilS, queues } = loss;
  return [{ kind, sentence, queues, ...(fromS === null ? findFaultPeriod(chaos) : { fromS, untilS }) }];
}

/** Stands in for the time of a loss that the timeline does not record. */
function findFaultPeriod(chaos: Scenario['chaos']): Pick<AlertableImpact, 'fromS' | 'untilS'> {
  const times = chaos.flatMap(({ when, forUs }) =>
    when.kind === 'at' ? [when.atUs / 1_000_000, (when.atUs + (forUs ?? 0)) / 1_000_000] : [],
  );
  return times.length === 0
    ? { fromS: 0, untilS: null }
    : { fromS: Math.min(...times), untilS: Math.max(...times) };
}

function listStalls(all: readonly Impact[]): readonly AlertableImpact[] {
  return all.flatMap(({ stall, sentence, fromS, untilS, queues, fault }) => {
    if (stall === undefined || fromS === null || (untilS ?? Infinity) - fromS < WAIT_S) return [];
    // The first client notices the fault only with its next message.
    const faultS = fault === null ? fromS : fault.timeUs / 1_000_000;
    const startS = faultS < fromS && fromS - faultS < SAME_S ? faultS : fromS;
    return [{ kind: stall, sentence, fromS: startS, untilS, queues }];
  });
}

/** Messages that are still in a queue, but that no consumer will get. */
function listUndelivered(
  all: readonly Impact[],
  { outcome, duration }: RunResult,
): readonly AlertableImpact[] {
  const { kind, sentence } = outcome;
  if (kind !== 'held_back' && kind !== 'confirmed_unreachable') return [];
  const waitFor = (what: Impact['awaited']) => all.find(({ awaited }) => awaited === what)?.fromS;
  const fromS = waitFor('delivery') ?? waitFor('confirm') ?? duration;
  return [{ kind, sentence, fromS, untilS: null, queues: [] }];
}

/** Messages that the broker discarded. Purges are deliberate, and so are replies to a client that has gone. */
function listDrops(all: readonly Impact[]): readonly AlertableImpact[] {
  const byLimits = all.filter(({ drop }) => drop !== undefined && drop !== 'rejected' && drop !== 'purged');
  const rejected = all.filter(({ drop }) => drop === 'rejected');
  const unroutable = all.filter(({ exchange = '' }) => exchange !== '');
  return [
    ...asOne('dropped', byLimits, () => byLimits.map(({ sentence }) => sentence).join(' ')),
    ...asOne(
      'refused',
      rejected,
      (count) =>
        `Consumers rejected ${formatCounted(count, 'message')}, and the queue has no dead-letter exchange.`,
    ),
    ...asOne('unroutable', unroutable, describeUnroutable),
  ];
}

function asOne(
  kind: AlertableImpact['kind'],
  impacts: readonly Impact[],
  describe: (messages: number) => string,
): readonly AlertableImpact[] {
  const merged = mergeImpacts(impacts);
  if (merged === null || merged.fromS === null) return [];
  const { messages, fromS, untilS, queues } = merged;
  return [{ kind, sentence: describe(messages), fromS, untilS, queues }];
}
