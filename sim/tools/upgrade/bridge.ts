/** The commands with which a second cluster fetches the messages of the old one, and those that undo them. */
import { describeRole, listOwnObjects } from '../../scenario/workload-roles.ts';
import type { Policy, Scenario } from '../../scenario/model.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatVhostCommand } from '../rules/index.ts';

/** How messages of the old cluster come to the second one. */
export type Bridge = 'shovels' | 'federation';

export interface MovedQueue {
  readonly vhost: string;
  readonly name: string;
  readonly durable: boolean;
  readonly arguments: Policy['definition'];
  /** True if only a client declares it. */
  readonly isOfClient: boolean;
}

/** A command of `rabbitmqctl` on the new cluster, and the one that takes it back. */
export interface BridgeCommand {
  readonly set: string;
  readonly clear: string;
}

/** The queues whose messages outlast their consumers, whoever declares them. */
export function listMovedQueues({ topology, workloads }: Scenario): readonly MovedQueue[] {
  const ofClients = workloads.flatMap((workload) =>
    listOwnObjects(workload)
      .queues.filter(({ queue, exclusive, autoDelete }) => queue !== '' && !exclusive && !autoDelete)
      .map((each) => ({ ...each, vhost: workload.vhost ?? '/', name: each.queue, isOfClient: true })),
  );
  const own = topology.queues.filter(({ cluster }) => cluster === undefined);
  const all = [...own.map((queue) => ({ ...queue, isOfClient: false })), ...ofClients];
  return [...groupBy(all, ({ vhost, name }) => JSON.stringify([vhost, name])).values()].map(
    ([first]) => first!,
  );
}

export function isStream(queue: MovedQueue): boolean {
  return queue.arguments['x-queue-type'] === 'stream';
}

/** A federated queue fetches messages only for subscribed consumers, and a stream cannot be federated. */
export function canFederate(queue: MovedQueue, { workloads }: Scenario): boolean {
  return (
    !isStream(queue) &&
    workloads.some((workload) => {
      const { consumes, hasHandler } = describeRole(workload);
      return hasHandler && (workload.vhost ?? '/') === queue.vhost && consumes.includes(queue.name);
    })
  );
}

/** False for the keys of mirroring, which the new cluster does without. */
export function isKeptKey(key: string): boolean {
  return !key.startsWith('ha-') && key !== 'queue-master-locator';
}

/** Stands for a password of the operator's choice. */
export const PASSWORD = 'PASSWORD';

/**
 * A user of the old cluster for the bridge, with the commands that create it and its URIs. No existing user will do:
 * its password is unknown, it may lack permissions, and `guest` can only connect from localhost.
 */
export function planBridgeUser(
  queues: readonly MovedQueue[],
  { topology }: Scenario,
  hosts: readonly string[],
): { readonly add: string; readonly permit: readonly string[]; readonly uris: readonly string[] } {
  const user = chooseFreeName('migration', topology.users);
  return {
    add: `add_user ${user} ${PASSWORD}`,
    permit: [...new Set(queues.map(({ vhost }) => vhost))].map((vhost) =>
      formatVhostCommand('set_permissions', vhost, user, '.*', '.*', '.*'),
    ),
    uris: hosts.map((host) => `amqp://${user}:${PASSWORD}@${host}`),
  };
}

/** An upstream and its policies for each virtual host of these queues. */
export function listFederationCommands(
  queues: readonly MovedQueue[],
  { topology }: Scenario,
  uris: readonly string[],
): readonly BridgeCommand[] {
  return [...new Set(queues.map(({ vhost }) => vhost))].flatMap((vhost) => {
    const isHere = (each: { readonly vhost: string; readonly cluster?: string }): boolean =>
      each.vhost === vhost && each.cluster === undefined;
    const upstream = chooseFreeName('old', topology.parameters.filter(isHere));
    return [
      setParameter(vhost, 'federation-upstream', upstream, { uri: uris, 'ack-mode': 'on-confirm' }),
      ...listFederationPolicies(vhost, upstream, topology.policies.filter(isHere)),
    ];
  });
}

/**
 * Only one policy applies to a queue. So each policy gets a federated copy, and the copies outrank all originals in the
 * same order. Below them, one policy takes the remaining queues. None applies to exchanges, whose federation would copy
 * messages instead of moving them.
 */
function listFederationPolicies(
  vhost: string,
  upstream: string,
  policies: readonly Policy[],
): readonly BridgeCommand[] {
  const ofQueues = policies.filter(
    ({ applyTo, definition }) => applyTo !== 'exchanges' && Object.keys(definition).some(isKeptKey),
  );
  const priorities = [...new Set(ofQueues.map(({ priority }) => priority))].toSorted((a, b) => a - b);
  const lowest = Math.max(0, ...priorities) + 1;
  const federate = (
    name: string,
    { pattern, applyTo, definition }: Pick<Policy, 'pattern' | 'applyTo' | 'definition'>,
    priority: number,
  ): BridgeCommand => {
    // A policy may name its upstreams in only one way.
    const kept = Object.entries(definition).filter(([key]) => isKeptKey(key) && !isUpstreamKey(key));
    const json = JSON.stringify({
      ...Object.fromEntries(kept),
      ...(applyTo !== 'streams' && { 'federation-upstream': upstream }),
    });
    const options = ['--apply-to', applyTo === 'all' ? 'queues' : applyTo, '--priority', String(priority)];
    const free = chooseFreeName(name, policies);
    return {
      set: formatVhostCommand('set_policy', vhost, ...options, free, pattern, json),
      clear: formatVhostCommand('clear_policy', vhost, free),
    };
  };
  return [
    ...ofQueues
      .toSorted((a, b) => b.priority - a.priority)
      .map((policy) =>
        federate(`from-old-${policy.name}`, policy, lowest + 1 + priorities.indexOf(policy.priority)),
      ),
    federate('from-old', { pattern: '.*', applyTo: 'queues', definition: {} }, lowest),
  ];
}

/** Remarks on how the bridge interferes with the federation that the cluster has already. */
export function describeOwnFederation(
  queues: readonly MovedQueue[],
  { topology }: Scenario,
): readonly string[] {
  const vhosts = new Set(queues.map(({ vhost }) => vhost));
  return topology.policies
    .filter(({ vhost, cluster }) => vhosts.has(vhost) && cluster === undefined)
    .flatMap(({ name, vhost, applyTo, definition }) => {
      const key = Object.keys(definition).find(isUpstreamKey);
      if (key === undefined) return [];
      const policy = `policy ${JSON.stringify(name)} in vhost ${JSON.stringify(vhost)}`;
      const takesAll = definition['federation-upstream-set'] === 'all';
      return [
        ...(applyTo === 'exchanges'
          ? []
          : [
              `# the copy of ${policy} replaces its ${key}: until the last step, its queues fetch only from the old cluster`,
            ]),
        ...(takesAll && (applyTo === 'all' || applyTo === 'exchanges')
          ? [
              `# ${policy} federates exchanges from all upstreams: name them in new.json, or the upstream below duplicates messages`,
            ]
          : []),
      ];
    });
}

const isUpstreamKey = (key: string): boolean => key.startsWith('federation-upstream');

export function listShovelCommands(
  queues: readonly MovedQueue[],
  { topology }: Scenario,
  uris: readonly string[],
): readonly BridgeCommand[] {
  return queues.map((queue) => {
    const { name, vhost } = queue;
    const path = vhost === '/' ? '' : `/${encodeURIComponent(vhost)}`;
    return setParameter(vhost, 'shovel', chooseFreeName(`move-${name}`, topology.parameters), {
      'src-uri': uris.map((uri) => uri + path),
      'src-queue': name,
      'dest-uri': `amqp://${path}`,
      'dest-queue': name,
      'ack-mode': 'on-confirm',
      // Otherwise a stream gives only what is published from then on.
      ...(isStream(queue) && { 'src-consumer-args': { 'x-stream-offset': 'first' } }),
    });
  });
}

function setParameter(vhost: string, component: string, name: string, value: object): BridgeCommand {
  return {
    set: formatVhostCommand('set_parameter', vhost, component, name, JSON.stringify(value)),
    clear: formatVhostCommand('clear_parameter', vhost, component, name),
  };
}

/** Setting a policy or parameter replaces the one with the same name. */
function chooseFreeName(wanted: string, taken: readonly { readonly name: string }[]): string {
  return taken.some(({ name }) => name === wanted) ? chooseFreeName(`${wanted}-2`, taken) : wanted;
}
