/**
 * Makes the run of a large cluster cheap. What a node stores depends on the messages that it holds, and hardly on how
 * they are divided among queues. So queues that are alike become one queue with their summed traffic, on the same
 * nodes, and empty queues without traffic are left out. The run adds the memory that they take at rest.
 */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import type { FieldTable, Policy, Queue, Scenario } from '../../scenario/model.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { selectEagerInflows } from './classic-backlog.ts';
import { createDirectPublisher, type PublishWorkload } from './clients.ts';
import type { OutagePlan } from './outage-plan.ts';
import { endsGrowth, type QueueLimit } from './queue-limits.ts';
import { backsUp, listConsumedQueues, type Inflow, sumRates } from './traffic.ts';

/** Up to this many queues, all are simulated as they are. */
const UNMERGED_MAX = 12;
/** The busiest queues stay themselves, so that a cause can name them. */
const LEADING = 3;
/** From this size on, the queues of a node share a body in the message store (DSK-2). */
const STORED_BODY_BYTES = 4_096;
/** From this size on, a body in the WAL keeps noticeably more than itself alive (MEM-12). */
const LARGE_BODY_BYTES = 32_768;
/**
 * Of the queues that keep their backlog in memory, the one that grows most leaves freed heaps behind. So a merged one
 * gets no more than this share of their traffic, unless a real queue has more.
 */
const EAGER_SHARE_MAX = 1 / 16;

export interface Merge {
  /** The queues that were merged, the number of queues that they became, and the idle ones that were left out. */
  readonly queues: number;
  readonly into: number;
  readonly idle: number;
}

/** The plan with fewer queues; null if it is simulated as it is. */
export function mergePlan(plan: OutagePlan): { readonly plan: OutagePlan; readonly merge: Merge } | null {
  const { setup, inflows } = plan;
  const { scenario } = setup;
  const { topology } = scenario;
  if (topology.queues.length <= UNMERGED_MAX || plan.isUnmerged === true) return null;
  const clients = [...setup.consumers, ...setup.declarers];
  const ofClients = new Set(clients.filter(({ declare }) => declare !== null).flatMap(listConsumedQueues));
  const declared = new Map(
    topology.queues.map((queue) => [formatDisplayName(queue.vhost, queue.name), queue]),
  );
  const eager = new Set(selectEagerInflows(plan));
  const limits = new Map(
    plan.limits
      .filter((each) => endsGrowth(each) && each.afterS < plan.awayS)
      .map((each) => [each.inflow, each]),
  );
  const isMovable = (inflow: Inflow): boolean =>
    backsUp(inflow) && declared.has(inflow.queue) && !ofClients.has(inflow.queue) && inflow.nodes.length > 0;
  const mergeable = inflows.filter((inflow) => isMovable(inflow) && !sharesBodies(inflow, eager.has(inflow)));
  const groups = groupInflows(plan, mergeable, eager, limits);
  const replaced = new Set(mergeable.map(({ queue }) => queue));
  const own = inflows.filter(({ queue }) => !replaced.has(queue));

  const merged = groups.map((group) => mergeInflows(scenario, group));
  const fed = new Map(inflows.map((inflow) => [inflow.queue, inflow]));
  const idle = new Set(
    [...declared].flatMap(([name, { backlog }]) =>
      fed.has(name) || ofClients.has(name) || backlog ? [] : name,
    ),
  );
  const isGone = (name: string): boolean => replaced.has(name) || idle.has(name);
  // Without the other queues, the broker would place these elsewhere.
  const pins = [
    ...groups.map(([first], nth) =>
      pinQueue(scenario, declared.get(first!.queue)!, merged[nth]!, eager.has(first!)),
    ),
    ...own
      .filter(isMovable)
      .map((each) => pinQueue(scenario, declared.get(each.queue)!, each, eager.has(each))),
  ];
  const untouched = [...declared].flatMap(([name, queue]) =>
    isGone(name) || (fed.has(name) && isMovable(fed.get(name)!)) ? [] : queue,
  );
  const narrowed = trimClients(own);
  const several = groups.filter((group) => group.length > 1);
  return {
    merge: { queues: several.flat().length, into: several.length, idle: idle.size },
    plan: {
      ...plan,
      inflows: [...merged, ...narrowed.values()],
      limits: [
        ...groups.flatMap((group, nth) =>
          mergeLimits(
            merged[nth]!,
            group.flatMap((each) => limits.get(each) ?? []),
          ),
        ),
        ...own.flatMap((each) =>
          limits.has(each) ? { ...limits.get(each)!, inflow: narrowed.get(each)! } : [],
        ),
      ],
      returning: new Map([
        ...plan.returning,
        ...groups.flatMap((group, nth) => {
          const perSecond = group.reduce((sum, { queue }) => sum + (plan.returning.get(queue) ?? 0), 0);
          return perSecond === 0 ? [] : [[merged[nth]!.queue, perSecond] as const];
        }),
      ]),
      setup: {
        ...setup,
        scenario: {
          ...scenario,
          topology: {
            ...topology,
            queues: [...pins.map(({ queue }) => queue), ...untouched],
            policies: [...topology.policies, ...pins.map(({ policy }) => policy)],
            bindings: topology.bindings.filter(
              ({ vhost, destination, destinationType }) =>
                destinationType !== 'queue' || !isGone(formatDisplayName(vhost, destination)),
            ),
          },
        },
      },
    },
  };
}

/** True if other queues have the same messages, and the fullest node keeps only one copy of their bodies. */
function sharesBodies({ type, nodes, feeds }: Inflow, isEager: boolean): boolean {
  return feeds.some(
    ({ isFanout, publisher }) =>
      isFanout &&
      (type === 'quorum' ? nodes.length === 1 : isEager || publisher.bodyBytes >= STORED_BODY_BYTES),
  );
}

function groupInflows(
  { returning }: OutagePlan,
  inflows: readonly Inflow[],
  eager: ReadonlySet<Inflow>,
  limits: ReadonlyMap<Inflow, QueueLimit>,
): readonly (readonly Inflow[])[] {
  const alike = groupBy(inflows.slice(LEADING), (inflow) => {
    const { type, nodes, queue, perSecond } = inflow;
    const limit = limits.get(inflow);
    // Limits count as alike within a factor of two.
    const end = limit && [limit.effect === 'reject', Math.clz32(limit.afterS)];
    const drain = ((returning.get(queue) ?? 0) / perSecond).toPrecision(2);
    return JSON.stringify([type, nodes[0], nodes.toSorted(), eager.has(inflow), end, drain]);
  });
  const rates = [...eager].map(({ perSecond }) => perSecond);
  const eagerPerSecondMax = Math.max(EAGER_SHARE_MAX * sumRates([...eager], 'perSecond'), ...rates);
  return [
    ...inflows.slice(0, LEADING).map((inflow) => [inflow]),
    ...[...alike.values()].flatMap((group) =>
      eager.has(group[0]!) ? split(group, eagerPerSecondMax) : [group],
    ),
  ];
}

function split(inflows: readonly Inflow[], perSecondMax: number): readonly (readonly Inflow[])[] {
  const parts: Inflow[][] = [];
  let perSecond = Infinity;
  for (const inflow of inflows) {
    if (perSecond >= perSecondMax) {
      parts.push([]);
      perSecond = 0;
    }
    parts.at(-1)!.push(inflow);
    perSecond += inflow.perSecond;
  }
  return parts;
}

/** One queue with the traffic of a group, from one publisher for each way in which messages are stored. */
function mergeInflows(scenario: Scenario, group: readonly Inflow[]): Inflow {
  const first = group[0]!;
  const name = group.length === 1 ? first.name : `${first.name.slice(0, 200)} and ${group.length - 1} more`;
  const kinds = groupBy(
    group.flatMap(({ feeds }) => feeds),
    ({ publisher: { persistent, bodyBytes } }) =>
      [persistent, bodyBytes >= STORED_BODY_BYTES, bodyBytes >= LARGE_BODY_BYTES].join(),
  );
  const publishers = [...kinds.values()].map((feeds, nth) => {
    const perSecond = feeds.reduce((sum, feed) => sum + feed.perSecond, 0);
    const bytes = feeds.reduce((sum, feed) => sum + feed.perSecond * feed.publisher.bodyBytes, 0);
    const { via, persistent } = feeds[0]!.publisher;
    const direct = createDirectPublisher(
      scenario,
      { vhost: first.vhost, name },
      Math.round(bytes / perSecond),
    );
    return { ...direct, name: `${direct.name} #${nth + 1}`, via, persistent, ratePerSecond: perSecond };
  });
  return {
    ...first,
    name,
    queue: formatDisplayName(first.vhost, name),
    perSecond: sumRates(group, 'perSecond'),
    bytesPerSecond: sumRates(group, 'bytesPerSecond'),
    publishers,
    initial: {
      messages: group.reduce((sum, { initial }) => sum + initial.messages, 0),
      bytes: group.reduce((sum, { initial }) => sum + initial.bytes, 0),
    },
  };
}

/** The merged queue stops growing when it holds the bytes that its queues hold at their limits. */
function mergeLimits(inflow: Inflow, limits: readonly QueueLimit[]): readonly QueueLimit[] {
  if (limits.length === 0) return [];
  const bytes = limits.reduce((sum, limit) => sum + limit.afterS * limit.inflow.bytesPerSecond, 0);
  const afterS = bytes === 0 ? limits[0]!.afterS : bytes / inflow.bytesPerSecond;
  return [{ ...limits[0]!, inflow, afterS }];
}

/** The inflows that keep their publishers, without the clients and routing keys that only feed other queues. */
function trimClients(inflows: readonly Inflow[]): ReadonlyMap<Inflow, Inflow> {
  const names = new Set(inflows.map(({ name }) => name));
  const ofClient = new Map<string, PublishWorkload>();
  const narrowed = (publisher: PublishWorkload): PublishWorkload => {
    const { exchange, routingKeys: all, ratePerSecond } = publisher;
    const routingKeys = exchange === '' ? all.filter((key) => names.has(key)) : all;
    return { ...publisher, routingKeys, ratePerSecond: (ratePerSecond! * routingKeys.length) / all.length };
  };
  for (const publisher of new Set(inflows.flatMap(({ publishers }) => publishers))) {
    const whole = publisher.numbered === true ? null : narrowed(publisher);
    for (const { name, spec } of getWorkloadClients(publisher)) {
      const { numbered: _numbered, ...single } = spec as PublishWorkload;
      ofClient.set(name, whole ?? narrowed({ ...single, name, count: 1 }));
    }
  }
  return new Map(
    inflows.map((each) => [
      each,
      { ...each, publishers: [...new Set(each.feeds.map(({ client }) => ofClient.get(client)!))] },
    ]),
  );
}

/** The queue of an inflow on its nodes, and a policy that keeps the cluster's own policies away from it. */
function pinQueue(
  { rabbitmq, topology }: Scenario,
  { backlog: _backlog, members: _members, ...template }: Queue,
  { vhost, name, type, nodes, initial }: Inflow,
  isEager: boolean,
): { readonly queue: Queue; readonly policy: Policy } {
  const { defaults, footprint } = getVersion(rabbitmq);
  const hasLeaderLocator = defaults.queueOptions.classic.queueArguments.includes('x-queue-leader-locator');
  const ofClassic: FieldTable = {
    [hasLeaderLocator ? 'x-queue-leader-locator' : 'x-queue-master-locator']: 'client-local',
    ...(footprint.pagesClassicQueues && !isEager && { 'x-queue-mode': 'lazy' }),
  };
  const { messages, bytes } = initial;
  return {
    queue: {
      ...template,
      name,
      declareOn: nodes[0]!,
      arguments: {
        'x-queue-type': type,
        ...(type === 'quorum' ? { 'x-quorum-initial-group-size': nodes.length } : ofClassic),
      },
      ...(type === 'quorum' && { members: nodes }),
      ...(messages > 0 && {
        backlog: { messages, bodyBytes: Math.round(bytes / messages), synchronised: true },
      }),
    },
    policy: {
      vhost,
      name: `placing ${name}`,
      pattern: `^${name.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`)}$`,
      definition: type === 'classic' && nodes.length > 1 ? { 'ha-mode': 'nodes', 'ha-params': nodes } : {},
      priority: Math.max(0, ...topology.policies.map(({ priority }) => priority)) + 1,
      applyTo: 'queues',
      line: template.line,
    },
  };
}
