/** Splits the messages of each outcome by their recorded cause. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { callTimedOut } from '../../../../model/world/records/applications.ts';
import { findBinEndUs } from '../../facts/jobs/publish-clock.ts';
import { sumCounts, type DamageOutcome, type DamagedService } from '../../result/damage-shares.ts';
import { classifyGroup, type JobOutcome } from '../../result/job-outcomes.ts';
import type { ProblemCause } from '../../result/problems.ts';
import type { JobGroup } from '../../result/work.ts';
import { findMostProcessed } from '../../../output/words/duplicate-size.ts';
import { formatSubject, formatNounWithNames, QUEUES_NAMED_MAX } from '../../../output/words/phrases.ts';
import { listShownSettings, listKeyFaults } from '../../../output/words/why-lines.ts';
import type { LedgerMetrics } from '../ledger.ts';
import { type CauseShare, countDistinct, type IdRange } from '../message-fates/cause-index.ts';
import type { Cause } from '../message-fates/cause.ts';
import { describeShares, widenToQueues } from './cause-list.ts';
import type { Explainer } from './explainer.ts';
import {
  type TracedImpact,
  traceImpact,
  traceJobs,
  type TracingFacts,
  listShares,
  sumMessages,
} from './impact-tracer.ts';
import { findDecidingLink, findOutageCondition, findStatedLink } from './shorten.ts';

export type DamageFacts = TracingFacts & Omit<LedgerMetrics, 'causes'> & { readonly explainer: Explainer };
export type StatedCause = Required<
  Pick<ProblemCause, 'kind' | 'actor' | 'text' | 'settings' | 'hazard' | 'rule'>
> &
  Partial<Pick<ProblemCause, 'is_mixed' | 'decided_by' | 'ended_at' | 'faults'>>;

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
  readonly state: () => StatedCause;
}

const FINAL_WAITS: ReadonlySet<string> = new Set([
  'wait_no_reopen',
  'wait_no_resubscribe',
  'wait_no_reconnect',
]);

const NO_CAUSE: StatedCause = { kind: '', actor: '', text: '', settings: [], hazard: '', rule: '' };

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
  const create = (own: readonly JobGroup[], count: number, trace: () => TracedImpact): DamagePart => ({
    outcome,
    count,
    ...(outcome === 'lost' &&
      own.every(({ confirmed }) => !confirmed) &&
      lacksConfirms(own, facts) && { without_confirms: true }),
    ...(outcome === 'duplicates' &&
      count === countMessages(own) && { processed_max: findMostProcessed(own) }),
    groups: own,
    queues: listQueues(own),
    state: () => {
      const traced = trace();
      return {
        ...stateCause(traced),
        ...(outcome === 'parked' && traced.messages === undefined && { is_mixed: true }),
      };
    },
  });
  const recorded = groupByCause(listShares(facts, groups)).map((unsorted) => {
    const alike = unsorted.toSorted((a, b) => b.messages - a.messages);
    const { group } = alike[0]!;
    const messages = countShares(alike);
    const trace = () => traceJobs(facts, { group, alike, messages, cause: describeShares(alike, group) });
    const own = [...new Set(alike.map((share) => share.group))];
    return {
      ...create(own, messages, trace),
      ranges: alike.flatMap(({ ranges }) => ranges),
      origins: alike.map(({ cause, messages: count }) => ({ cause, count })),
    };
  });
  // Messages for which the ledger has no cause are explained by the record that ended their job.
  const byEnding = groupBy(
    groups,
    ({ reason, queue, publishers }) => `${reason} ${queue || publishers.join()}`,
  );
  const others = [...byEnding.values()].flatMap((own) => {
    const explained = countShares(listShares(facts, own));
    const messages = countMessages(own) - explained;
    const trace = () =>
      explained === 0
        ? traceImpact(facts, { groups: own })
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
    const own = groups.filter(({ publishers }) => publishers.includes(publisher));
    const total = sumMessages(batches);
    const alone = { ...own[0]!, publishers: [publisher], messages: total };
    const absences = explainer.history
      .client(publisher)
      .troubles.all.filter(({ kind }) => kind === 'disconnected' || kind === 'refused');
    const isOffline = ({ timeUs }: (typeof batches)[number]): boolean =>
      !explainer.isWritten(publisher, 'buffer') &&
      absences.some(({ fromUs, untilUs }) => fromUs < findBinEndUs(timeUs) && timeUs <= untilUs);
    const offline = groupBy(batches, isOffline);
    return [...offline].map(([wasOffline, some]): DamagePart => {
      const count = sumMessages(some);
      const text = `${formatSubject('publisher', [publisher])} had no connection.`;
      const state = (): StatedCause => {
        const plain = { ...NO_CAUSE, kind: 'no_connection', actor: publisher, text };

        const traced = explainer.explainUnsent(
          { ...alone, messages: count },
          some,
          facts.queuesByPublisher.get(publisher),
        );
        const cause = stateCause(traced);
        if (wasOffline && (2 * traced.messages < count || cause.text === '')) return plain;
        return { ...cause, ...(traced.messages < count && { is_mixed: true }) };
      };
      return { outcome: 'never sent', count, groups: own, queues: [], publisher, state };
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
    state: () => stateCause(traceRedeliveries(own, explainer)),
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
): Parameters<typeof stateCause>[0] {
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
    const state = (): StatedCause => ({
      ...NO_CAUSE,
      kind: 'handler_interrupted',
      actor: names[0]!,
      text: `The work of ${formatNounWithNames('consumer', names)} was cut short, and began again with the next delivery.`,
      settings: explainer.listWritten(names, ['shutdown']),
    });
    return handlers === 0
      ? []
      : { outcome: 'interrupted' as const, count: handlers, groups: [], queues: [queue], state };
  });
}

function stateCause({
  cause,
  chain,
}: {
  readonly cause?: Pick<Cause, 'hazard' | 'rule'>;
  readonly chain: TracedImpact['chain'];
}): StatedCause {
  const links = chain?.links ?? [];
  const link = findStatedLink(links);
  if (link === undefined) return NO_CAUSE;
  const { kind, actor, text, ended_at: endedAt } = link;
  // That a client gave up says nothing about what had happened to it.
  const before = findOutageCondition(links) ?? (FINAL_WAITS.has(kind) ? findDecidingLink(links) : undefined);
  // That calls timed out is their outcome, and not yet a cause.
  const deciding = kind === callTimedOut.name ? findDecidingLink(links) : undefined;
  return {
    kind,
    actor,
    text: deciding ? `${deciding.text} ${text}` : text,
    settings: listShownSettings(link, links),
    ...(before &&
      before !== link &&
      before !== deciding && {
        decided_by: { text: before.text, settings: listShownSettings(before, links) },
      }),
    ...(endedAt !== undefined && { ended_at: endedAt }),
    faults: listKeyFaults(links),
    hazard: cause?.hazard ?? '',
    rule: cause?.rule ?? link.rule,
  };
}

function listQueues(items: readonly { readonly queue: string }[]): readonly string[] {
  return [...new Set(items.map(({ queue }) => queue))].filter((queue) => queue !== '');
}
