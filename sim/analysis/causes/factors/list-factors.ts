/**
 * Finds the contributing factors of the headline's problem, and of other damage that would not have occurred without
 * them. A factor is a setting, or the lack of one, that let a fault do its damage.
 */
import { createSettingLocator } from '../../../scenario/queries/setting-places.ts';
import { getWorkloadQueues } from '../../../scenario/workload-clients.ts';
import { isForwarder, isPublisher, isSubscriber } from '../../../scenario/workload-roles.ts';
import { findProblemLink } from '../chain/shorten.ts';
import type { FactorCase, FoundFactor } from './factor.ts';
import { brokerFactors } from './of-brokers.ts';
import { consumerFactors } from './of-consumers.ts';
import { findDroppedInput, publisherFactors } from './of-publishers.ts';

const FINDERS = Object.entries({ ...publisherFactors, ...consumerFactors, ...brokerFactors });

/** More would bury the events. */
const FACTORS_MAX = 2;

export function listFactors(
  subject: Pick<
    FactorCase,
    'scenario' | 'history' | 'links' | 'groups' | 'queues' | 'isLoop' | 'staysUnavailable' | 'disconnected'
  >,
): readonly (FoundFactor & { readonly kind: string })[] {
  const { scenario, links, groups, queues } = subject;
  const problem = findProblemLink(links);
  if (problem === undefined) return [];
  const workloads = scenario.workloads.filter((each) => !('protocol' in each && each.protocol));
  const [publishers, consumed] = [new Set(groups.flatMap((group) => group.publishers)), new Set(queues)];
  const facts: FactorCase = {
    ...subject,
    problem,
    locate: createSettingLocator(scenario),
    senders: [...workloads.filter(isPublisher), ...workloads.filter(isForwarder)].filter(({ name }) =>
      publishers.has(name),
    ),
    consumers: workloads
      .filter(isSubscriber)
      .filter((each) => getWorkloadQueues(each).some((queue) => consumed.has(queue))),
  };
  return FINDERS.flatMap(([kind, find]) => {
    const factor = find(facts);
    return factor === null ? [] : { kind, ...factor };
  }).slice(0, FACTORS_MAX);
}

/** A nack alone loses no output of a service, so a cause outside the chain also says what ended the retries. */
export function findDroppedInputFactor(
  kind: string,
  { groups, queues }: Pick<FactorCase, 'groups' | 'queues'>,
  { scenario, history }: Pick<FactorCase, 'scenario' | 'history'>,
): FoundFactor | null {
  const senders = scenario.workloads
    .filter(isForwarder)
    .filter(({ name }) => groups.some(({ publishers }) => publishers.includes(name)));
  if (senders.length === 0) return null;
  return findDroppedInput(kind, { senders, history, queues, locate: createSettingLocator(scenario) });
}

/** The factors that turn a redelivery into a duplicate, which a requeue alone does not explain. */
const OF_DUPLICATES: ReadonlySet<string> = new Set(['left_over', 'batched_acks', 'weak_dedupe']);

/** Finds the contributing factor of duplicates that the headline's chain does not explain. */
export function findDuplicateFactor(
  links: FactorCase['links'],
  { groups, queues }: Pick<FactorCase, 'groups' | 'queues'>,
  { scenario, history }: Pick<FactorCase, 'scenario' | 'history'>,
): FoundFactor | null {
  const factors = listFactors({ scenario, history, links, groups, queues, isLoop: false });
  return factors.find(({ kind }) => OF_DUPLICATES.has(kind)) ?? null;
}
