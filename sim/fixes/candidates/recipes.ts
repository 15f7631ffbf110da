/** Builds the structural changes, which no single setting describes. Each applies wherever the scenario allows it. */
import type { RecipeName } from '../../catalog/rules/practice-row.ts';
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import { AT_LEAST_ONCE_ARGUMENTS } from '../../catalog/versions/queue-options.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { losesDependency } from '../../scenario/dependency-outages.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import { type DataMap, toMap } from '../../scenario/text/document.ts';
import type { FieldTable, Queue, Scenario } from '../../scenario/model.ts';
import { findDeadEnd } from '../../scenario/queries/routing.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { getWorkloadQueues, listClientSpecs } from '../../scenario/workload-clients.ts';
import { declaresLastingQueue, isSubscriber } from '../../scenario/workload-roles.ts';
import { toResourceName } from '../../world/records/resource-name.ts';
import { listShortages } from '../trials/affected.ts';
import type { Change } from '../edits/change.ts';
import { createEdit, type Edit, type Edits, sets } from '../edits/edit.ts';
import { DECLARED_TYPE } from '../../scenario/frameworks/framework.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { changeExchangePolicy, changePolicy, type EditChange, locate } from '../edits/policies.ts';
import { changeArguments, listNamedQueues, type NamedQueue } from '../edits/declarations.ts';
import { growCluster, growQueue, MAJORITY_NODES } from './cluster-size.ts';
import { replaceDelayedExchanges } from './delay-queues.ts';
import { createSettingEdit } from './setting-edits.ts';
import { listSites } from '../edits/sites.ts';
import { mustStayClassic, QUEUE_TYPE_KEYS } from './to-quorum.ts';
import type { TriedRun } from '../trials/trials.ts';
import { liftDeliveryLimits, replicateUpstreamQueues } from './link-recipes.ts';
import { addSecondInstances, staggerDeployments } from './instances.ts';
import { subscribePollers } from './subscriptions.ts';
import { listNameRepairs } from './nearest-names.ts';
import { listPatchUpgrades, listUpgrades } from './upgrade-edits.ts';
import { lacks, QUORUM_QUEUES } from '../../catalog/versions/old-releases/additions.ts';
import { makeAction, makeDrawback, makeLineSource } from '../edits/edit-kinds.ts';

export interface Ingredients {
  readonly scenario: Scenario;
  readonly run: TriedRun;
  /** The names of the affected queues and clients. */
  readonly affected: ReadonlySet<string>;
  /** The most promising edit of each setting of the affected queues and clients. */
  readonly edits: Edits;
}

type FixRecipe = (ingredients: Ingredients) => readonly Edits[];

/** The candidates of one recipe; none if it does not apply. */
export function applyRecipe(name: RecipeName, ingredients: Ingredients): readonly Edits[] {
  const candidates = RECIPES[name](ingredients).filter((edits) => edits.length > 0);
  return candidates.map((edits) => edits.map((edit) => ({ ...edit, recipe: name })));
}

function pick({ edits }: Ingredients, ...keys: readonly string[]): Edits {
  return edits.filter(({ key }) => keys.includes(key));
}

/** Mirrors the affected queues. This is for releases without quorum queues. */
function addMirrors(ingredients: Ingredients): Edits {
  const { scenario } = ingredients;
  const mirrors = listQueues(ingredients)
    .filter(
      (queue) =>
        findPolicy(scenario, queue)?.definition['ha-mode'] === undefined && !mustStayClassic(scenario, queue),
    )
    .map((queue) =>
      deriveEdit(scenario, {
        target: `queues.${queue.name}.ha-mode`,
        key: 'mirrors',
        entryName: queue.name,
        action: makeAction('mirrors'),
        changes: changePolicy(scenario, queue, { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' }),
        drawback: makeDrawback('mirrors'),
      }),
    );
  // The strategy changes too, because under `ignore` a partition would leave a mirrored queue with two leaders.
  const needsPause =
    mirrors.length > 0 &&
    scenario.partitionHandling.kind === 'ignore' &&
    scenario.nodes.length >= MAJORITY_NODES;
  return needsPause ? [...mirrors, ...switchStrategy(scenario, 'pause_minority')] : mirrors;
}

export function pickQuorum(ingredients: Ingredients): Edits {
  if (lacks(ingredients.scenario.rabbitmq, QUORUM_QUEUES)) return addMirrors(ingredients);
  return [
    ...pick(ingredients, ...QUEUE_TYPE_KEYS).filter(({ changes }) => changes[0]?.value === 'quorum'),
    ...ingredients.edits.filter((edit) => sets(edit, DECLARED_TYPE)),
  ];
}

function listQueues({ scenario, affected }: Ingredients): readonly NamedQueue[] {
  return listNamedQueues(scenario).filter(
    ({ name, arguments: table }) => affected.has(name) && table['x-queue-type'] !== 'stream',
  );
}

/** Builds the row of a new queue. It is a quorum queue if the cluster and the release allow that. */
function createQueueRow(
  { nodes, rabbitmq }: Scenario,
  name: string,
  beside: Pick<Queue, 'vhost' | 'cluster'>,
): DataMap {
  const members = nodes.filter(({ cluster }) => cluster === (beside.cluster ?? nodes[0]!.cluster));
  return {
    name,
    ...(members.length >= MAJORITY_NODES && !lacks(rabbitmq, QUORUM_QUEUES) && { type: 'quorum' }),
    ...locate(beside),
  };
}

/** Creates an edit with a line for each change. `listLines` adds the lines for an existing policy. */
function deriveEdit({ rabbitmq }: Scenario, edit: Parameters<typeof createEdit>[0]): Edit {
  const changes = edit.changes.filter(({ use }) => use === undefined);
  return createEdit({
    ...edit,
    lines: [...(edit.lines ?? []), makeLineSource('changes', changes, rabbitmq)],
  });
}

const failOver: FixRecipe = (ingredients) => [pick(ingredients, 'via')];

const replicate: FixRecipe = (ingredients) =>
  ingredients.scenario.nodes.length > 1 ? [pickQuorum(ingredients)] : addNodes(ingredients);

export const STRATEGY_KEY = 'cluster_partition_handling';

/**
 * Builds the edit that sets a partition handling strategy. Empty if the scenario has it already, or cannot have any.
 */
export function switchStrategy(scenario: Scenario, strategy: string): Edits {
  return (scenario.partitionHandling.kind === strategy ? [] : listSites(scenario, []))
    .filter(({ path }) => path === STRATEGY_KEY)
    .map((site) => createSettingEdit(site, strategy));
}

/** Spreads pods over zones. Clients get heartbeats too, because a partitioned zone closes no connection. */
const spreadZones: FixRecipe = (ingredients) => {
  const zones = pick(ingredients, 'machines');
  return zones.length === 0 ? [] : [[...zones, ...pick(ingredients, 'heartbeat')]];
};

/** A full queue nacks new messages instead of dropping old ones, and publishers try again. */
const pushBack: FixRecipe = (ingredients) => {
  const overflow = pick(ingredients, 'x-overflow', 'overflow');
  return overflow.length === 0
    ? []
    : [[...overflow, ...pick(ingredients, 'republish_unconfirmed', 'republish_nacked')]];
};

export function hasDeadLetterExchange(scenario: Scenario, queue: NamedQueue): boolean {
  const ofPolicy = findPolicy(scenario, queue)?.definition['dead-letter-exchange'];
  return (queue.arguments['x-dead-letter-exchange'] ?? ofPolicy) !== undefined;
}

function listConsumedQueues(ingredients: Ingredients): readonly NamedQueue[] {
  const consumed = new Set(ingredients.scenario.workloads.flatMap(getWorkloadQueues));
  return listQueues(ingredients).filter(({ name }) => consumed.has(name));
}

/** Adds a dead-letter queue and its policy. The keys in `more` share that policy, because only one applies. */
function planDeadLetterQueue(
  scenario: Scenario,
  queue: NamedQueue,
  more: DataMap = {},
): readonly EditChange[] {
  const name = findPolicy(scenario, queue) === undefined ? `${queue.name}.dead` : 'dead-letters';
  return [
    { path: 'queues.+', value: createQueueRow(scenario, name, queue) },
    ...changePolicy(scenario, queue, {
      ...more,
      'dead-letter-exchange': '',
      'dead-letter-routing-key': name,
    }),
  ];
}

export function addDeadLetterQueue(scenario: Scenario, queue: NamedQueue): Edits {
  if (hasDeadLetterExchange(scenario, queue)) return [];
  const changes = planDeadLetterQueue(scenario, queue);
  return [deriveEdit(scenario, { action: makeAction('deadLetterQueue'), entryName: queue.name, changes })];
}

/** A dead-letter queue for each converted queue that the default delivery limit could make drop failed messages. */
export function keepExhausted(ingredients: Ingredients, conversions: Edits): Edits {
  const { scenario } = ingredients;
  // The default delivery limit came together with the means to switch it off.
  if (!getVersion(scenario.rabbitmq).hasUnlimitedDeliveries) return [];
  const failing = scenario.workloads
    .filter((each) => losesDependency(scenario, each.name) || ('poison' in each && Boolean(each.poison)))
    .flatMap(getWorkloadQueues);
  return listQueues(ingredients)
    .filter(({ name }) => failing.includes(name) && conversions.some(({ entryName }) => entryName === name))
    .flatMap((queue) => addDeadLetterQueue(scenario, queue))
    .map((edit) => ({ ...edit, recipe: 'dead_letter_queue' }));
}

/** Failed messages leave the queue, and are kept. */
const parkFailures: FixRecipe = (ingredients) => {
  const retriesForEver = (name: string): boolean =>
    ingredients.scenario.workloads.some(
      (each) => each.name === name && 'retry' in each && each.retry?.attempts === null,
    );
  const stopsRequeueing = ({ key, standsFor = [key], changes }: Edit): boolean =>
    standsFor.includes('requeue') && changes[0]?.value === false;
  // A client that stops requeueing gets no `refuse_with` edit, because nack and reject then do the same.
  const settled = new Set(ingredients.edits.filter(stopsRequeueing).map(({ entryName }) => entryName));
  const edits = ingredients.edits.filter(
    ({ key, entryName }) => key !== 'refuse_with' || !settled.has(entryName),
  );
  const rejecting = edits.filter(
    (edit) =>
      (edit.key === 'attempts' && retriesForEver(edit.entryName)) ||
      (edit.standsFor ?? [edit.key]).includes('refuse_with') ||
      stopsRequeueing(edit),
  );
  // A queue needs no dead-letter queue if all its consumers have an error queue, and it lost nothing.
  const needsParking = ({ name }: NamedQueue): boolean =>
    ingredients.scenario.workloads.some(
      (each) => getWorkloadQueues(each).includes(name) && !('errorTarget' in each && each.errorTarget),
    ) || ingredients.run.result.work.groups.some(({ queue, state }) => queue === name && state === 'gone');
  const queues = listConsumedQueues(ingredients)
    .filter(needsParking)
    .flatMap((queue) => addDeadLetterQueue(ingredients.scenario, queue));
  const alone = measureScorecard(ingredients.run.result).dropped > 0 ? [queues] : [];
  return rejecting.length === 0 ? alone : [[...rejecting, ...queues], ...alone];
};

/** Gives delay queues at-least-once dead-lettering. It skips queues with a length limit, which would then nack. */
export function secureDelayQueues(ingredients: Ingredients): Edits {
  const { scenario } = ingredients;
  return listQueues(ingredients).flatMap((queue) => {
    const definition = findPolicy(scenario, queue)?.definition ?? {};
    const has = (key: string): boolean => `x-${key}` in queue.arguments || key in definition;
    const isOpen =
      !['dead-letter-strategy', 'max-length', 'max-length-bytes'].some(has) &&
      !mustStayClassic(scenario, queue);
    const changes =
      isOpen && has('message-ttl') && has('dead-letter-exchange')
        ? changeArguments(scenario, queue, AT_LEAST_ONCE_ARGUMENTS)
        : [];
    return changes.slice(0, 1).map(({ path: target }) =>
      deriveEdit(scenario, {
        target,
        action: makeAction('atLeastOnce'),
        entryName: queue.name,
        changes,
      }),
    );
  });
}

/** Converts queues for at-least-once dead-lettering, which only quorum queues have. */
const deadLetterAtLeastOnce: FixRecipe = (ingredients) => {
  const { scenario } = ingredients;
  const edits = pickQuorum(ingredients).flatMap((toQuorum): Edits => {
    const queue = listQueues(ingredients).find(({ name }) => name === toQuorum.entryName);
    if (queue === undefined || !hasDeadLetterExchange(scenario, queue)) return [];
    const changes = changeArguments(scenario, queue, AT_LEAST_ONCE_ARGUMENTS);
    return [
      {
        ...toQuorum,
        action: makeAction('atLeastOnceConversion', toQuorum.action),
        changes: [...toQuorum.changes, ...changes],
        lines: [...toQuorum.lines, makeLineSource('changes', changes)],
      },
    ];
  });
  return [edits];
};

const DELIVERY_LIMIT = 2;

/** Sets the delivery limit by policy, which needs no redeclaration, unless the queue is converted anyway. */
function limitQueue(scenario: Scenario, queue: NamedQueue): Edits {
  if (mustStayClassic(scenario, queue)) return [];
  const { name: entryName, arguments: table } = queue;
  const target = `queues.${entryName}.arguments.x-delivery-limit`;
  const [parking] = addDeadLetterQueue(scenario, queue);
  if (table['x-queue-type'] !== 'quorum' && scenario.topology.queues.some((each) => each === queue)) {
    const changes = changeArguments(scenario, queue, { 'x-delivery-limit': DELIVERY_LIMIT });
    const action = makeAction('deliveryLimitArgument', DELIVERY_LIMIT);
    return [deriveEdit(scenario, { target, entryName, action, changes }), ...(parking ? [parking] : [])];
  }
  const keys = { 'delivery-limit': DELIVERY_LIMIT };
  const changes = (parking ? planDeadLetterQueue : changePolicy)(scenario, queue, keys);
  const action = makeAction('deliveryLimit', DELIVERY_LIMIT, parking !== undefined);
  return [deriveEdit(scenario, { target, entryName, action, changes })];
}

/** Parks a poison message after a few attempts. A prefetch of 1 keeps other messages from being parked with it. */
const limitDeliveries: FixRecipe = (ingredients) => {
  const { scenario, run } = ingredients;
  const { messages, work } = run.result;
  if (
    messages.redelivered === 0 ||
    !work.groups.some(({ poison, reason }) => poison || reason === 'circling')
  )
    return [];
  const holdOne = scenario.workloads.flatMap((each) =>
    'prefetch' in each && each.prefetch === 1 ? each.name : [],
  );
  const prefetches = pick(ingredients, 'prefetch')
    .filter(({ entryName }) => !holdOne.includes(entryName))
    .map(({ target, entryName }) =>
      deriveEdit(scenario, {
        target,
        entryName,
        action: makeAction('singlePrefetch'),
        changes: [{ path: target, value: 1 }],
      }),
    );
  const isConsumed = ({ entryName }: Edit): boolean =>
    scenario.workloads.some((each) => each.name === entryName || getWorkloadQueues(each).includes(entryName));
  return [
    [
      ...pickQuorum(ingredients).filter(isConsumed),
      ...listConsumedQueues(ingredients).flatMap((queue) => limitQueue(scenario, queue)),
      ...prefetches,
    ],
  ];
};

interface PublishRoute {
  readonly exchange: string;
  readonly key: string;
  readonly vhost: string;
}

/** The routing keys of publishers that lead to no queue. */
function listDeadEnds({ scenario }: Ingredients): readonly PublishRoute[] {
  const declared = collectDeclarations(scenario);
  return scenario.workloads.flatMap((workload) => {
    const target = 'publish' in workload ? workload.publish : workload;
    if (!('routingKeys' in target) || target.exchange === '') return [];
    const { exchange, routingKeys } = target;
    const { vhost = '/' } = workload;
    const keys = routingKeys.filter(
      (key) => findDeadEnd(declared, '', toResourceName(vhost, exchange), key) !== null,
    );
    return keys.map((key) => ({ exchange, key, vhost }));
  });
}

const BINDINGS_MAX = 3;

/** Binds a consumed queue to what is published and reaches no queue. Queues that nothing is bound to come first. */
const addBinding: FixRecipe = (ingredients) => {
  const { workloads, topology } = ingredients.scenario;
  const routes = listDeadEnds(ingredients);
  const countBindings = (queue: string): number =>
    topology.bindings.filter(({ destination }) => destination === queue).length;
  const queues = routes.length === 0 ? [] : [...new Set(workloads.flatMap(getWorkloadQueues))];
  return queues
    .toSorted((a, b) => countBindings(a) - countBindings(b))
    .slice(0, BINDINGS_MAX)
    .map((destination) =>
      routes.map(({ exchange, key, vhost }) =>
        deriveEdit(ingredients.scenario, {
          action: makeAction('binding', exchange, key),
          entryName: destination,
          purpose: 'routing',
          changes: [
            {
              path: 'bindings.+',
              value: { source: exchange, destination, routing_key: key, ...locate({ vhost }) },
            },
          ],
        }),
      ),
    );
};

/** Moves the queues and bindings that consumers declare into the definitions, so they exist from the start. */
const predeclare: FixRecipe = ({ scenario, run }) => {
  if (run.result.work.gone === 0) return [];
  const defined = new Set(scenario.topology.queues.map(({ vhost, name }) => toResourceName(vhost, name)));
  const writeArguments = (table: FieldTable = {}): FieldTable =>
    Object.keys(table).length === 0 ? {} : { arguments: table };
  const edits = scenario.workloads
    .flatMap(listClientSpecs)
    .filter(isSubscriber)
    // Clients of other protocols are skipped, because their plugins name and manage their queues.
    .filter(({ protocol }) => protocol === undefined)
    .filter(
      (each) => declaresLastingQueue(each) && !defined.has(toResourceName(each.vhost ?? '/', each.queue)),
    )
    .map(({ queue, vhost = '/', declare, bind = [] }) => {
      const row = { name: queue, ...writeArguments(declare!.arguments) };
      const bindings = bind.map(({ exchange, routingKey, arguments: table }) => ({
        path: 'bindings.+',
        value: {
          source: exchange,
          destination: queue,
          routing_key: routingKey,
          ...writeArguments(table),
          ...locate({ vhost }),
        },
      }));
      return deriveEdit(scenario, {
        action: makeAction('predeclaredQueue'),
        entryName: queue,
        changes: [{ path: 'queues.+', value: { ...row, ...locate({ vhost }) } }, ...bindings],
      });
    });
  return [edits];
};

/** After a memory or disk shortage, gives unread queues a consumer. They would fill any larger limit too. */
const addConsumer: FixRecipe = ({ scenario, run }) => {
  const unread = run.result.work.groups.filter(({ reason }) => ['no_consumer', 'set_aside'].includes(reason));
  const queues = scenario.topology.queues.filter(({ name }) => unread.some(({ queue }) => queue === name));
  return [
    (listShortages(run.result).length === 0 ? [] : queues).map((queue) =>
      createEdit({
        action: makeAction('consumer'),
        entryName: queue.name,
        changes: [
          {
            path: 'workloads.+',
            value: { name: `${queue.name}-reader`, consume: { queue: queue.name, prefetch: 100 } },
          },
        ],
      }),
    ),
  ];
};

const UNROUTED = 'unrouted';

const catchUnroutable: FixRecipe = (ingredients) => [
  listDeadEnds(ingredients).map(({ exchange, vhost }) => {
    const add = (list: string, row: DataMap): Change => ({
      path: `${list}.+`,
      value: { ...row, ...locate({ vhost }) },
    });
    const changes = [
      add('exchanges', { name: UNROUTED, type: 'fanout' }),
      { path: 'queues.+', value: createQueueRow(ingredients.scenario, UNROUTED, { vhost }) },
      add('bindings', { source: UNROUTED, destination: UNROUTED }),
      ...changeExchangePolicy(
        ingredients.scenario,
        { name: exchange, vhost },
        { 'alternate-exchange': UNROUTED },
      ),
    ];
    return deriveEdit(ingredients.scenario, {
      action: makeAction('alternateExchange'),
      entryName: exchange,
      purpose: 'routing',
      changes,
    });
  }),
];

/** Gives a shovel that reads an exchange a durable queue. Its temporary one is deleted with its connection. */
const nameShovelSource: FixRecipe = ({ scenario }) => [
  scenario.topology.parameters.flatMap((shovel) => {
    const { 'src-exchange': source, 'src-exchange-key': key = '' } = toMap(shovel.value);
    if (source === undefined) return [];
    const queue = `for-${shovel.name}`;
    const path = `parameters.${shovel.name}.value`;
    const added = [
      { path: 'queues.+', value: createQueueRow(scenario, queue, shovel) },
      { path: 'bindings.+', value: { source, destination: queue, routing_key: key, ...locate(shovel) } },
      { path: `${path}.src-queue`, value: queue },
    ];
    return deriveEdit(scenario, {
      action: makeAction('shovelSource'),
      entryName: shovel.name,
      changes: [
        ...added,
        { path: `${path}.src-exchange`, value: UNSET },
        { path: `${path}.src-exchange-key`, value: UNSET },
      ],
    });
  }),
];

const addNodes: FixRecipe = ({ scenario }) => [[growCluster(scenario) ?? []].flat()];

const addReplicas: FixRecipe = (ingredients) => [
  listQueues(ingredients).flatMap((queue) => growQueue(ingredients.scenario, queue) ?? []),
];

const upgrade: FixRecipe = ({ scenario }) => listUpgrades(scenario).map((edit) => [edit]);

const RECIPES: Readonly<Record<RecipeName, FixRecipe>> = {
  binding: addBinding,
  predeclared_queue: predeclare,
  consumer: addConsumer,
  quorum_queue: replicate,
  failover: failOver,
  zones: spreadZones,
  pause_minority: ({ scenario }) => [switchStrategy(scenario, 'pause_minority')],
  back_pressure: pushBack,
  dead_letter_queue: parkFailures,
  delay_queues: ({ scenario }) => [replaceDelayedExchanges(scenario)],
  delivery_limit: limitDeliveries,
  at_least_once: deadLetterAtLeastOnce,
  shovel_source: nameShovelSource,
  alternate_exchange: catchUnroutable,
  no_delivery_limit: ({ scenario, run }) => [
    liftDeliveryLimits(scenario, run.result).map((edit) => deriveEdit(scenario, edit)),
  ],
  upstream_replicas: ({ scenario, run }) => [
    replicateUpstreamQueues(scenario, run).map((edit) => deriveEdit(scenario, edit)),
  ],
  patch_release: ({ scenario, run }) => [listPatchUpgrades(scenario, run.result.rules)],
  nearest_name: ({ scenario }) => listNameRepairs(scenario).map((edit) => [edit]),
  rolling_deployment: ({ scenario }) => [staggerDeployments(scenario)],
  second_instance: ({ scenario, run }) => [addSecondInstances(scenario, run.result)],
  subscription: ({ scenario, affected }) => [subscribePollers(scenario, affected)],
  replicas: addReplicas,
  three_nodes: addNodes,
  upgrade,
};
