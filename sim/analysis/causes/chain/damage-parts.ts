/** Splits the messages with one outcome, such as the lost ones, by their recorded cause. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { findBinEndUs } from '../../facts/jobs/publish-clock.ts';
import { sumCounts, type DamageOutcome, type DamagedService } from '../../result/damage-shares.ts';
import { classifyGroup, type JobOutcome, findMostProcessed } from '../../result/job-outcomes.ts';
import type { ProblemCause } from '../../result/problems.ts';
import type { JobGroup } from '../../result/work.ts';
import type { LedgerMetrics } from '../ledger.ts';
import { type CauseShare, countDistinct, type IdRange } from '../messages/cause-index.ts';
import type { Cause } from '../messages/cause.ts';
import { traceShares, widenToQueues } from './cause-list.ts';
import type { Explainer } from './explainer.ts';
import {
  type TracedProblem,
  traceProblem,
  traceJobs,
  traceTimeouts,
  type TracingFacts,
  listShares,
  sumMessages,
} from './problem-tracer.ts';
import { QUEUES_NAMED_MAX } from '../../result/substantial.ts';
import type { TracedChain } from './traced-chain.ts';
import type { ChainSetting } from '../../result/chain.ts';

export type DamageFacts = TracingFacts & Omit<LedgerMetrics, 'causes'> & { readonly explainer: Explainer };

/** What explains a part of the damage. */
export type PartTrace =
  | {
      readonly kind: 'chain';
      readonly cause?: Pick<Cause, 'hazard' | 'rule'> | undefined;
      readonly chain: TracedChain | undefined;
      /** True if this is only the most frequent cause of the messages. */
      readonly isMixed?: boolean;
    }
  | { readonly kind: 'no_connection'; readonly publisher: string }
  | {
      readonly kind: 'handler_interrupted';
      readonly consumers: readonly string[];
      readonly settings: readonly ChainSetting[];
    }
  /** These messages have no records. */
  | { readonly kind: 'unroutable' };

interface DamageOrigin {
  readonly cause: Cause | null;
  readonly count: number;
}

/** Messages with one outcome and one cause. A message counts under the cause of each of its subscribers. */
export interface DamagePart extends Pick<ProblemCause, 'without_confirms' | 'processed_max' | 'number'> {
  readonly outcome: DamageOutcome;
  /** Messages. For `redelivered` it is deliveries, and for `interrupted` handlers. */
  readonly count: number;
  /** For duplicates: the redeliveries with the same cause, which have no part of their own. */
  readonly redeliveries?: number;
  readonly queues: readonly string[];
  /** The services at which it began. Empty if it is all inherited; absent if it has no service. */
  readonly services?: readonly DamagedService[];
  readonly groups: readonly JobGroup[];
  /** Its messages, if the ledger has a cause for them. */
  readonly ranges?: readonly IdRange[];
  /** True if some of its messages had no subscriber. */
  readonly isUnowned?: boolean;
  /** For messages that were never sent. */
  readonly publisher?: string;
  /** One cause can follow from several steps of the scenario, of which a chain shows one. */
  readonly origins?: readonly DamageOrigin[];
  /** Builds a chain, which is too slow to do for thousands of parts. */
  readonly trace: () => PartTrace;
}

export function listDamageParts(facts: DamageFacts): readonly DamagePart[] {
  const byOutcome = groupBy(facts.work.groups, (group) => classifyGroup(group, facts.messages));
  const ofJobs = [...byOutcome].flatMap(([outcome, groups]) => {
    if (outcome === null) return [];
    return outcome === 'never sent' ? splitUnsent(groups, facts) : splitJobs(outcome, groups, facts);
  });
  return [...addRedeliveries(ofJobs, facts), ...listInterruptions(facts)];
}

/** One part for each cause and queue, unless a cause has struck too many queues to name. */
function groupByCause<Item extends { readonly cause: Cause; readonly queue: string }>(
  items: readonly Item[],
): readonly Item[][] {
  return [...groupBy(items, ({ cause }) => cause.ofAnyQueue).values()].flatMap((alike) => {
    const ofQueues = [...groupBy(alike, ({ cause }) => cause.key).values()];
    return ofQueues.length > QUEUES_NAMED_MAX ? [alike] : ofQueues;
  });
}

function splitJobs(
  outcome: JobOutcome,
  groups: readonly JobGroup[],
  facts: DamageFacts,
): readonly DamagePart[] {
  const { countMessages } = facts;
  const countShares = (shares: readonly CauseShare[]): number =>
    countDistinct(shares.flatMap(({ ranges }) => ranges));
  const create = (own: readonly JobGroup[], count: number, trace: () => TracedProblem): DamagePart => ({
    outcome,
    count,
    ...(outcome === 'lost' &&
      own.every(({ confirmed }) => !confirmed) &&
      lacksConfirms(own, facts) && { without_confirms: true }),
    ...(outcome === 'duplicates' &&
      count === countMessages(own) && { processed_max: findMostProcessed(own) }),
    groups: own,
    queues: listQueues(own),
    trace: () => {
      const { cause, chain, messages } = trace();
      return { kind: 'chain', cause, chain, isMixed: outcome === 'parked' && messages === undefined };
    },
  });
  const recorded = groupByCause(listShares(facts, groups)).map((unsorted) => {
    const alike = unsorted.toSorted((a, b) => b.messages - a.messages);
    const { group } = alike[0]!;
    const messages = countShares(alike);
    const trace = () => traceJobs(facts, { group, alike, messages, cause: traceShares(alike, group) });
    const sharedGroups = [...new Set(alike.map((share) => share.group))];
    return {
      ...create(sharedGroups, messages, trace),
      ranges: alike.flatMap(({ ranges }) => ranges),
      origins: alike.map(({ cause, messages: count }) => ({ cause, count })),
    };
  });
  // Messages for which the ledger has no cause are explained by the record that ended their job.
  const byEnding = groupBy(
    groups,
    ({ reason, queue, publishers }) => `${reason} ${(reason !== 'timed_out' && queue) || publishers.join()}`,
  );
  const others = [...byEnding.values()].flatMap((own) => {
    const explained = countShares(listShares(facts, own));
    const timeouts = explained === 0 ? traceTimeouts(facts, own[0]!) : [];
    if (timeouts.length > 0) return timeouts.map((traced) => create(own, traced.messages, () => traced));
    const messages = countMessages(own) - explained;
    const trace = () =>
      explained === 0
        ? traceProblem(facts, { groups: own })
        : traceJobs(facts, { group: own[0]!, alike: [], messages });
    return messages > 0 ? create(own, messages, trace) : [];
  });
  return [...recorded, ...others];
}

function lacksConfirms(groups: readonly JobGroup[], { byWorkload }: DamageFacts): boolean {
  return groups.every(({ publishers }) => publishers.every((name) => byWorkload.get(name)?.confirmed === 0));
}

/** Splits unsent messages by publisher, and by whether it was disconnected. */
function splitUnsent(groups: readonly JobGroup[], facts: DamageFacts): readonly DamagePart[] {
  const { explainer, unsentByWorkload } = facts;
  return [...unsentByWorkload].flatMap(([publisher, batches]) => {
    const publisherGroups = groups.filter(({ publishers }) => publishers.includes(publisher));
    const total = sumMessages(batches);
    if (total === 0) return [];
    const alone = { ...publisherGroups[0]!, publishers: [publisher], messages: total };
    const absences = explainer.history
      .client(publisher)
      .troubles.all.filter(({ kind }) => kind === 'disconnected' || kind === 'refused');
    const isOffline = ({ timeUs }: (typeof batches)[number]): boolean =>
      !explainer.isWritten(publisher, 'buffer') &&
      absences.some(({ fromUs, untilUs }) => fromUs < findBinEndUs(timeUs) && timeUs <= untilUs);
    const offline = groupBy(batches, isOffline);
    return [...offline].map(([wasOffline, some]): DamagePart => {
      const count = sumMessages(some);
      const trace = (): PartTrace => {
        const { chain, messages } = explainer.explainUnsent(
          { ...alone, messages: count },
          some,
          facts.queuesByPublisher.get(publisher),
        );
        if (wasOffline && (2 * messages < count || chain.links.length === 0))
          return { kind: 'no_connection', publisher };
        return { kind: 'chain', chain, isMixed: messages < count };
      };
      return { outcome: 'never sent', count, groups: publisherGroups, queues: [], publisher, trace };
    });
  });
}

/** Duplicates share their part with the redeliveries that made them. */
function addRedeliveries(
  parts: readonly DamagePart[],
  { seriesCells, explainer }: DamageFacts,
): readonly DamagePart[] {
  const cells = seriesCells.filter(({ kind }) => kind === 'redelivered');
  const duplicates = new Map(
    parts.flatMap((part) =>
      (part.outcome === 'duplicates' ? (part.origins ?? []) : []).map(
        ({ cause }) => [cause!.key, part] as const,
      ),
    ),
  );
  const byPart = groupBy(cells, ({ cause }) => duplicates.get(cause?.key ?? ''));
  const alone = byPart.get(undefined) ?? [];
  const create = (own: typeof cells): DamagePart => ({
    outcome: 'redelivered',
    count: sumCounts(own),
    groups: [],
    queues: listQueues(own),
    origins: own,
    trace: () => ({ kind: 'chain', ...traceRedeliveries(own, explainer) }),
  });
  const extend = (part: DamagePart, own = byPart.get(part)): DamagePart =>
    own ? { ...part, redeliveries: sumCounts(own), origins: [...part.origins!, ...own] } : part;
  const unexplained = alone.filter(({ cause }) => cause === null);
  return [
    ...parts.map((part) => extend(part)),
    ...groupByCause(alone.flatMap(({ cause, ...cell }) => (cause ? { ...cell, cause } : []))).map(create),
    ...(unexplained.length > 0 ? [create(unexplained)] : []),
  ];
}

/** The chain behind the most frequent cause of these redeliveries, and the most frequent step behind that. */
export function traceRedeliveries(
  cells: LedgerMetrics['seriesCells'],
  explainer: Explainer,
): { readonly cause?: Cause; readonly chain: TracedChain | undefined } {
  const byOrigin = groupBy(cells, ({ cause }) => `${cause?.key} ${cause?.fault?.line}`);
  const [largest] = [...byOrigin.values()].toSorted((a, b) => sumCounts(b) - sumCounts(a));
  const cause = largest?.[0]!.cause;
  if (!cause) return { chain: undefined };
  const alike = cells.filter((cell) => cell.cause?.ofAnyQueue === cause.ofAnyQueue);
  const all = listQueues([largest[0]!, ...alike]);
  const queues = all.length > QUEUES_NAMED_MAX ? all : all.slice(0, 1);
  const explanation = widenToQueues(cause, queues);
  return { cause, chain: explainer.explainCause({ explanation, queues, messages: sumCounts(alike) }) };
}

function listInterruptions({ interruptions, explainer }: DamageFacts): readonly DamagePart[] {
  return [...interruptions].flatMap(([queue, { handlers, workloads }]) => {
    const names = [...workloads];
    const trace = (): PartTrace => ({
      kind: 'handler_interrupted',
      consumers: names,
      settings: explainer.listWritten(names, ['shutdown']),
    });
    return handlers === 0
      ? []
      : { outcome: 'interrupted' as const, count: handlers, groups: [], queues: [queue], trace };
  });
}

function listQueues(items: readonly { readonly queue: string }[]): readonly string[] {
  return [...new Set(items.map(({ queue }) => queue))].filter((queue) => queue !== '');
}
