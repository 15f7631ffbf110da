/** Handlers that reject messages for good, although their queue has no dead-letter exchange. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import type { AppConsumer, Stated } from '../../readers/application-facts.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { formatSubjectAndVerb, listEvidence, listNames, type DetectedRisk, type Unchecked } from '../rule.ts';

interface Rejection {
  readonly call: Stated<true>;
  /** The call is in the handler of at least one of them. */
  readonly consumers: readonly AppConsumer[];
  /** Null if that is unknown, or differs between their queues. */
  readonly isDeadLettered: boolean | null;
}

function listRejections({ application, queues }: Cluster): readonly Rejection[] {
  const all = application?.consumers ?? [];
  const pairs = all.flatMap((consumer) => (consumer.rejections ?? []).map((call) => ({ call, consumer })));
  const listAnswers = ({ queue }: AppConsumer): readonly (boolean | null)[] => {
    const own = queues.filter(({ name }) => name === queue?.text);
    if (own.length === 0) return [null];
    return own.map(
      ({ settings, isPartlyKnown }) => 'dead-letter-exchange' in settings || (isPartlyKnown ? null : false),
    );
  };
  return [...groupBy(pairs, ({ call }) => call)].map(([call, own]) => {
    const consumers = own.map(({ consumer }) => consumer);
    const [answer = null, ...others] = new Set(consumers.flatMap(listAnswers));
    return { call, consumers, isDeadLettered: others.length === 0 ? answer : null };
  });
}

export function checkRejections(cluster: Cluster): readonly (DetectedRisk | Unchecked)[] {
  const rejections = listRejections(cluster);
  const unknown = rejections
    .filter(({ isDeadLettered }) => isDeadLettered === null)
    .map(({ call }) => ({
      kind: 'failed_messages_dropped',
      message: `${call.evidence} Watership could not verify that its queue has a dead-letter exchange.`,
      location: call.location,
    }));
  const dropping = rejections.filter(({ isDeadLettered }) => isDeadLettered === false);
  return [...(dropping.length === 0 ? [] : [reportRejections(dropping)]), ...unknown];
}

function reportRejections(rejections: readonly Rejection[]): DetectedRisk {
  const calls = rejections.map(({ call }) => call);
  const consumers = rejections.flatMap((each) => each.consumers);
  return {
    kind: 'failed_messages_dropped',
    ...describeRejections(rejections),
    hazard: null,
    vhost: '/',
    queues: listQueues(consumers),
    clients: listNames(consumers),
    nodes: [],
    location: calls[0]!.location,
    locations: calls.map(({ location }) => location),
    evidence: listEvidence(calls),
    fix: { summary: 'Set dead-letter-exchange in a policy, and bind a queue to that exchange.', lines: [] },
    trials: [],
  };
}

function listQueues(consumers: readonly AppConsumer[]): readonly string[] {
  return [...new Set(consumers.map(({ queue }) => queue!.text))];
}

/** States a rejection of a consumer or a queue only if the call can belong to no other. */
function describeRejections(rejections: readonly Rejection[]): Pick<DetectedRisk, 'title' | 'message'> {
  const consumers = rejections.flatMap((each) => each.consumers);
  const certain = rejections.flatMap((each) =>
    listNames(each.consumers).length === 1 ? each.consumers : [],
  );
  const possible = listNames(consumers).filter((name) => !listNames(certain).includes(name));
  const subject =
    certain.length > 0
      ? formatSubjectAndVerb('consumer', certain, 'rejects', 'reject')
      : `At least one of ${formatNounWithNames('consumer', possible)} rejects`;
  const isOpen = rejections.some((each) => listQueues(each.consumers).length > 1);
  return {
    title: `${subject} messages without a dead-letter exchange`,
    message: [
      `Nothing that was read gives ${formatNounWithNames('queue', listQueues(consumers))} a dead-letter exchange, so the broker discards each rejected message, unless a policy that is set elsewhere dead-letters it.`,
      ...(isOpen ? ['Watership cannot tell from which of these queues messages are rejected.'] : []),
    ].join(' '),
  };
}
