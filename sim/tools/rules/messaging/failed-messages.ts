/** What an application's consumers do with messages that they cannot process, or have processed. */
import type { Stated } from '../../readers/application-facts.ts';
import type { Cluster } from '../cluster/cluster.ts';
import {
  advise,
  type RuleCheck,
  listEvidence,
  listNames,
  type DetectedRisk,
  formatSubjectAndVerb,
  createRisk,
} from '../rule.ts';
import { isSubscriber } from '../../../scenario/workload-roles.ts';
import { quote } from '../../../text/phrases.ts';

type RiskWording = Pick<DetectedRisk, 'kind' | 'title' | 'message' | 'hazard'>;

function reportConsumers(
  { application }: Cluster,
  value: 'requeuesFailures' | 'acknowledges' | 'acknowledgesEarly' | 'givesUp',
  risky: boolean | string,
  describe: (consumers: readonly { readonly name: string }[]) => RiskWording,
): readonly DetectedRisk[] {
  const consumers = (application?.consumers ?? []).filter((consumer) => consumer[value]?.value === risky);
  if (consumers.length === 0) return [];
  const stated = consumers.map((consumer): Stated<unknown> => consumer[value]!);
  return [
    {
      ...describe(consumers),
      vhost: '/',
      queues: [],
      clients: listNames(consumers),
      nodes: [],
      location: stated[0]!.location,
      locations: stated.map(({ location }) => location),
      evidence: listEvidence(stated),
      fix: { lines: advise(stated, []) },
      trials: [],
    },
  ];
}

export const checkEndlessRequeue: RuleCheck = (cluster) =>
  reportConsumers(cluster, 'requeuesFailures', true, (consumers) => ({
    kind: 'requeue_loop',
    title: `${formatSubjectAndVerb('consumer', consumers, 'requeues', 'requeue')} a message whenever the handler throws`,
    message:
      'A message that always fails comes straight back, and keeps the consumer busy until something else removes it, such as a TTL or a delivery limit.',
    hazard: null,
  }));

export const checkEarlyAcknowledgement: RuleCheck = (cluster) =>
  reportConsumers(cluster, 'acknowledgesEarly', true, (consumers) => ({
    kind: 'early_ack',
    title: `${formatSubjectAndVerb('worker', consumers, 'acknowledges', 'acknowledge')} each task before running it`,
    message:
      'The broker deletes a task when it starts, so a crash or a forced shutdown of the worker loses the tasks in progress.',
    hazard: 'HAZ-20',
  }));

export const checkEarlyWorkloads: RuleCheck = ({ scenario }) =>
  (scenario?.workloads ?? [])
    .filter(isSubscriber)
    .filter(({ acksEarly }) => acksEarly)
    .map(({ name, line }) =>
      createRisk({
        kind: 'early_ack',
        title: `Consumer ${quote(name)} acknowledges each message before processing it`,
        message: 'A crash of the consumer loses the messages in progress.',
        hazard: 'HAZ-20',
        location: { file: scenario!.source.file, line },
        clients: [name],
        // The crash that `survives` adds shows the loss, unless it falls between two polls.
        detail: { storedAs: [] },
      }),
    );

export const checkAbandonedFailures: RuleCheck = (cluster) => [
  ...reportConsumers(cluster, 'givesUp', 'drops', (consumers) => ({
    kind: 'failed_messages_dropped',
    title: `${formatSubjectAndVerb('consumer', consumers, 'has', 'have')} no dead-letter queue for failed messages`,
    message:
      'After its last attempt, a failed message is discarded, unless a policy dead-letters it. With the default retries, a dependency that is down for some seconds is enough to lose messages.',
    hazard: null,
  })),
  ...reportConsumers(cluster, 'givesUp', 'parks_at_once', (consumers) => ({
    kind: 'no_retries',
    title: `${formatSubjectAndVerb('consumer', consumers, 'does', 'do')} not retry a failed message`,
    message:
      'The first exception moves a message to an error queue, where it stays until someone moves it back. A short failure of a dependency parks every message that arrives meanwhile.',
    hazard: null,
  })),
];

export const checkMissingAcknowledgement: RuleCheck = (cluster) =>
  reportConsumers(cluster, 'acknowledges', false, (consumers) => ({
    kind: 'consumer_never_acknowledges',
    title: `${formatSubjectAndVerb('consumer', consumers, 'never acknowledges', 'never acknowledge')} a message`,
    message:
      'Acknowledgements are manual, but no code sends one. Messages stay in the queue, and are all redelivered when the channel closes or the consumer timeout expires.',
    hazard: null,
  }));
