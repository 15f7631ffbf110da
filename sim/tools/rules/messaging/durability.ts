import { formatSeconds } from '../../../text/phrases.ts';
import type { Cluster, ClusterQueue } from '../cluster/cluster.ts';
import { hasRefusedQueue } from '../cluster/version-in-use.ts';
import { clusterRestart, createFailure, killed, LAG_S, createTarget } from '../trials/failures.ts';
import { createFlow, setClientKeys, changeQueue } from '../trials/flow.ts';
import {
  concernQueues,
  advise,
  groupAlike,
  type RuleCheck,
  estimateExposure,
  formatSubjectAndVerb,
  createTrial,
} from '../rule.ts';
import { cutDuringFailure, cutHoldingMessages } from '../trials/common-trials.ts';

function describeExclusivity({ application }: Cluster, queues: readonly ClusterQueue[]): string {
  const isOpen = application?.queues.some(
    ({ name, mayBeExclusive }) => mayBeExclusive && queues.some((queue) => queue.name === name.text),
  );
  return isOpen ? ' This holds unless the queue is exclusive, which the code decides at run time.' : '';
}

function describeRefusal(cluster: Cluster, queues: readonly ClusterQueue[]): string {
  return hasRefusedQueue({ ...cluster, queues })
    ? ` By default, RabbitMQ ${cluster.version.name} even refuses to declare a non-durable queue, so simulations assume that you permit it.`
    : '';
}

export const checkNonDurableQueue: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter(({ durable, autoDelete }) => !durable && !autoDelete),
    estimateExposure,
  ).map((queues) => {
    const { replicas } = queues[0];
    const restart =
      replicas.length > 1
        ? clusterRestart(cluster.nodes)
        : killed(createTarget(cluster, replicas[0]!, 'its node'));
    return {
      kind: 'non_durable_queue',
      title: `${formatSubjectAndVerb('queue', queues, 'is', 'are')} not durable`,
      message: `A non-durable queue is deleted when its last replica stops, with its bindings and all its messages, persistent or not.${describeRefusal(cluster, queues)}${describeExclusivity(cluster, queues)}`,
      hazard: 'HAZ-25',
      ...concernQueues(cluster, queues, 'durable'),
      fix: {
        lines: advise(
          queues.map(({ stated }) => stated?.durable),
          [{ place: 'queue', text: 'durable: true' }],
        ),
      },
      trials: cutHoldingMessages(cluster, queues[0], restart).map((cut) =>
        createTrial('confirmed_lost', cut, { flows: [changeQueue(cut.flows[0]!, { durable: true })] }),
      ),
      explains: () => true,
    };
  });

export const checkAutoDeleteQueue: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter(({ autoDelete }) => autoDelete),
    estimateExposure,
  ).map((queues) => {
    const steady = createFlow(queues[0]);
    const flow = { ...steady, consumers: setClientKeys(steady.consumers, { reconnect: `${LAG_S}s` }) };
    const words = `the last consumer crashes and is back after ${formatSeconds(LAG_S)}`;
    const crash = createFailure('a consumer crashes', words, LAG_S, [
      [0, { kill_client: flow.consumers[0]!.name }],
    ]);
    return {
      kind: 'auto_delete_queue',
      title: `${formatSubjectAndVerb('queue', queues, 'is', 'are')} deleted when the last consumer disconnects`,
      message: `An auto-delete queue takes its messages with it, and the broker confirms and discards new ones until a consumer redeclares it. That is fine only for messages that a disconnected consumer does not need.${describeRefusal(cluster, queues)}${describeExclusivity(cluster, queues)}`,
      hazard: 'HAZ-24',
      ...concernQueues(cluster, queues, 'autoDelete'),
      fix: {
        lines: advise(
          queues.map(({ stated }) => stated?.autoDelete),
          [
            { place: 'queue', text: 'durable: true' },
            { place: 'queue', text: 'auto_delete: false' },
          ],
        ),
      },
      trials: [
        createTrial('confirmed_lost', cutDuringFailure(cluster, flow, crash), {
          flows: [changeQueue(flow, { durable: true, autoDelete: false })],
        }),
      ],
      explains: () => true,
    };
  });
