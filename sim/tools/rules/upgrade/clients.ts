/** Obstacles in clients. Those that the model of a cluster makes up do not count. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { isPublisher, isSubscriber, isFireAndForget } from '../../../scenario/workload-roles.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { brings } from '../../../catalog/versions/changes.ts';
import { formatNounWithNames, formatNumber } from '../../../text/phrases.ts';
import type { Hop } from '../cluster/hop.ts';
import { type UpgradeCheck, denies, type CheckOutcome, listKnownQueues, permitLine } from './obstacle.ts';
import type { ModelledCluster } from '../cluster/cluster.ts';

interface UpgradeClient {
  readonly spec: Workload;
  readonly who: { readonly subject: string; readonly client: string };
  /** Path of the client's settings in the scenario, as for `--set`. */
  readonly path: string;
  /** Place of a key of the client. */
  readonly at: (key: string) => FindingLocation | null;
}

function listClients({ scenario }: Hop, { model }: ModelledCluster): readonly UpgradeClient[] {
  return scenario.workloads.flatMap((workload, index) => {
    const { name, kind } = workload;
    const client = model.findClient(name);
    const spec = getWorkloadClients(workload)[0]?.spec;
    if (client === null || spec === undefined) return [];
    return {
      spec,
      who: { subject: `client "${name}"`, client },
      path: `workloads.${name}.${kind}`,
      at: (key: string) => model.locate('workloads', index, kind, key),
    };
  });
}

export const checkConnectionLimits: UpgradeCheck = (hop, cluster) => {
  const { before, after, scenario, next } = hop;
  const leastFrame = after.defaults.frameMinBytes ?? 0;
  const largest = next?.nodes[0]?.config.maxMessageSizeBytes ?? Infinity;
  const largestBefore = scenario.nodes[0]?.config.maxMessageSizeBytes ?? Infinity;
  const channelMax = next?.nodes[0]?.config.channelMax || Infinity;
  const channelMaxBefore = scenario.nodes[0]?.config.channelMax || Infinity;
  return listClients(hop, cluster).flatMap(({ spec, who, path, at }): CheckOutcome => {
    const channels = (isSubscriber(spec) && spec.channels) || 1;
    const { frameMaxBytes: frame } = spec;
    const body = 'bodyBytes' in spec ? spec.bodyBytes : 0;
    const about = { weight: 'refused', ...who, hazard: 'U-HAZ-29' } as const;
    const isSmall =
      frame !== undefined && frame < leastFrame && frame >= (before.defaults.frameMinBytes ?? 0);
    return [
      isSmall && {
        ...about,
        kind: 'client_frames',
        place: at('frame_max'),
        effect: `can no longer connect: it requests a frame_max of ${formatNumber(frame)} bytes, and upgraded nodes require at least ${formatNumber(leastFrame)}`,
        remedy: `upgrade the client library (amqplib 0.10.7 or later), or set frame_max: ${leastFrame}B`,
        changes: [{ path: `${path}.frame_max`, value: `${leastFrame}B` }],
      },
      body > largest &&
        body <= largestBefore && {
          ...about,
          kind: 'large_messages',
          place: at('body'),
          effect: `publishes messages of ${formatNumber(body)} bytes, and upgraded nodes reject anything larger than ${formatNumber(largest)}`,
          remedy: 'raise the maximum message size',
          copy: { place: 'rabbitmq.conf', text: `max_message_size = ${body}` },
          changes: [{ path: 'config.max_message_size', value: body }],
        },
      channels > channelMax &&
        channels <= channelMaxBefore && {
          weight: 'refused',
          ...who,
          kind: 'many_channels',
          place: at('channels'),
          effect: `opens ${formatNumber(channels)} channels on a connection, and upgraded nodes allow ${formatNumber(channelMax)} by default`,
          remedy: 'use fewer channels for each connection, or raise the limit',
          copy: { place: 'rabbitmq.conf', text: `channel_max = ${channels}` },
          changes: [{ path: 'config.channel_max', value: channels }],
        },
    ];
  });
};

export const checkChangedPublishing: UpgradeCheck = (hop, cluster) => {
  const clients = listClients(hop, cluster);
  const quorum = new Set(
    listKnownQueues(cluster)
      .filter(({ type }) => type === 'quorum')
      .map(({ name }) => name),
  );
  return clients.flatMap(({ spec, who, at }): CheckOutcome => {
    if (!isPublisher(spec)) return [];
    const about = { weight: 'changes', ...who } as const;
    const isToQuorum = spec.exchange !== '' || spec.routingKeys.some((key) => quorum.has(key));
    return [
      brings(hop, 'deathsOfClientsAreIgnored') &&
        spec.headers.some((table) => 'x-death' in table) && {
          ...about,
          kind: 'own_x_death',
          place: at('headers'),
          effect: 'republishes the x-death header, which upgraded nodes ignore, so its retries never end',
          remedy: 'count retries in a custom header',
          hazard: 'U-HAZ-7',
        },
      brings(hop, 'quorumQueuesHavePriorities') &&
        quorum.size > 0 &&
        isToQuorum &&
        new Set(spec.priorities).size > 1 && {
          ...about,
          kind: 'priorities',
          place: at('priority'),
          effect:
            'sets message priorities, which quorum queues will start to honour, so the delivery order changes',
          remedy: 'stop setting priorities if the order matters',
        },
    ];
  });
};

export const checkChangedConsuming: UpgradeCheck = (hop, cluster) => {
  const { before, after } = hop;
  const queueOf = new Map(listKnownQueues(cluster).map((queue) => [queue.name, queue]));
  const cancels = !before.cancelsLostConsumers && after.cancelsLostConsumers;
  return listClients(hop, cluster).flatMap(({ spec, who, path, at }): CheckOutcome => {
    if (!isSubscriber(spec)) return [];
    const type = queueOf.get(spec.queue)?.type;
    const about = { weight: 'changes', ...who } as const;
    return [
      brings(hop, 'deathsOfClientsAreIgnored') &&
        spec.retry?.countsDeaths === true && {
          ...who,
          kind: 'own_x_death',
          weight: 'refused',
          place: at('retry'),
          effect: `counts its retries by the x-death header, which ${hop.to} restarts whenever a client republishes the message, so poison messages circle for ever`,
          remedy: 'count retries in a custom header (counter: header)',
          hazard: 'U-HAZ-7',
          changes: [{ path: `${path}.retry.counter`, value: 'header' }],
        },
      spec.globalPrefetch !== undefined &&
        denies(hop, cluster, 'global_qos') && {
          ...about,
          kind: 'global_prefetch',
          place: at('global_prefetch'),
          effect:
            'uses a global prefetch (basic.qos with global=true), which upgraded nodes apply per consumer instead',
          remedy: 'use a per-consumer prefetch, or permit the deprecated feature',
          copy: { place: 'rabbitmq.conf', text: permitLine('global_qos') },
          hazard: 'HAZ4-21',
        },
      cancels &&
        spec.consumerCancelNotify === false &&
        type !== 'stream' && {
          ...about,
          kind: 'no_cancel_notify',
          place: at('consumer_cancel_notify'),
          effect: "does not support basic.cancel, so it waits forever after its queue's node stops",
          remedy: 'use a client library that supports consumer_cancel_notify',
        },
      brings(hop, 'onlyFailuresCount') &&
        type === 'quorum' &&
        spec.requeue &&
        spec.nacks === true && {
          ...about,
          kind: 'nack_without_limit',
          place: at('refuse_with'),
          effect:
            'requeues with basic.nack, which no longer counts towards the delivery limit, so a poison message is redelivered forever',
          remedy: 'requeue with basic.reject (refuse_with: reject)',
          hazard: 'HAZ4-Q-23',
        },
    ];
  });
};

/**
 * Classic queues with one copy are away while their node restarts. Only publishers without confirms lose messages by
 * that unawares.
 */
export const checkUnconfirmedPublishing: UpgradeCheck = (hop, cluster) => {
  const single = listKnownQueues(cluster).filter(
    ({ type, exclusive, settings }) => type === 'classic' && !exclusive && !('ha-mode' in settings),
  );
  return listClients(hop, cluster).flatMap(({ spec, who, at }): CheckOutcome => {
    if (!isPublisher(spec) || !isFireAndForget(spec)) return [];
    const reached = single.filter(({ name }) => spec.exchange !== '' || spec.routingKeys.includes(name));
    if (reached.length === 0) return [];
    const names = reached.map(({ shownName }) => shownName);
    return [
      {
        kind: 'no_confirms',
        weight: 'lost',
        place: at('confirms'),
        ...who,
        effect: `publishes without confirms, so it loses messages while the node hosting ${formatNounWithNames('queue', names)} restarts`,
        remedy:
          'use publisher confirms, and republish unconfirmed messages (confirms: true, republish_unconfirmed: true)',
        hazard: 'U-HAZ-5',
      },
    ];
  });
};
