/** Words what a derived scenario assumes, and which clients and queues it leaves out. */
import { DELAYED_MESSAGE } from '../../../rabbitmq/broker/routing/exchange.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { chooseVerb, formatNounWithNames, formatNumber, formatSubject, list } from '../../../text/phrases.ts';
import { ASSUMED_DELAY_S } from '../cluster/definition-routes.ts';
import type { ClientGroup, ClusterFacts, QueueFacts, SnapshotRemark } from './facts.ts';
import { chooseSimulatedSeries } from './settings-rows.ts';
import { sortDistinct } from './snapshot.ts';
import { holdsTransientBacklog, isSimulated, computeStartingBacklog } from './topology-rows.ts';
import { TRANSIENT_BACKLOG_MAX, type SketchedWorkload } from './workloads.ts';
import type { ClusterAnswers } from '../cluster-answers.ts';

const listNames = (items: readonly { readonly name: string }[]): readonly string[] =>
  sortDistinct(items.map(({ name }) => name));

/** A remark about some queues or clients, if there are any. */
function remarkOn(
  kind: string,
  items: readonly { readonly name: string }[],
  message: (names: readonly string[]) => string,
): readonly SnapshotRemark[] {
  return items.length === 0 ? [] : [{ kind, message: message(listNames(items)) }];
}

export function listAssumptions(
  facts: ClusterFacts,
  workloads: readonly SketchedWorkload[],
  assumesLoad: boolean,
  answers: ClusterAnswers,
): readonly SnapshotRemark[] {
  return [
    ...listBrokerAssumptions(facts),
    ...listClientAssumptions(facts, workloads, assumesLoad, answers),
    ...listQueueAssumptions(facts.queues.filter(isSimulated)),
    ...remarkOn(
      'delay',
      (facts.exchanges ?? []).filter(({ type, rateIn }) => type === DELAYED_MESSAGE && rateIn > 0),
      (names) =>
        `The API does not show delays, so ${ASSUMED_DELAY_S} s are assumed for ${formatNounWithNames('exchange', names)}.`,
    ),
  ];
}

function listBrokerAssumptions({ version, metadataStore, nodes }: ClusterFacts): readonly SnapshotRemark[] {
  const model = getVersion(chooseSimulatedSeries(version));
  const remarks: SnapshotRemark[] = [];
  if (!`${version}.`.startsWith(`${model.name}.`))
    remarks.push({
      kind: 'version',
      message: `RabbitMQ ${version} has no model of its own, so it runs on the logic of ${model.name}.`,
    });
  if (metadataStore === null)
    remarks.push({
      kind: 'metadata_store',
      message: `The metadata store is assumed to be ${model.metadataStore === 'khepri' ? 'Khepri' : 'Mnesia'}, the default of this version.`,
    });
  if (nodes.some(({ alarms, partitions }) => alarms.length + partitions.length > 0))
    remarks.push({
      kind: 'healthy_start',
      message: 'The simulation starts without the current alarms and partitions.',
    });
  return remarks;
}

/** Releases that behave differently from the one that is modelled. */
const NEWER_LIBRARIES = new Map<string | null, { readonly version: RegExp; readonly simulated: string }>([
  [
    'bunny',
    {
      version: / (?:[3-9]|\d{2})\./,
      simulated: 'Bunny 2.19, which drops acknowledgements from an earlier channel. Bunny 3 sends them',
    },
  ],
  [
    'go',
    {
      version: / v?(?:1\.(?:1[2-9]|[2-9]\d)|[2-9])\./,
      simulated: 'a release that never recovers by itself. From 1.12, recovery can be enabled',
    },
  ],
]);

function listClientAssumptions(
  facts: ClusterFacts,
  workloads: readonly SketchedWorkload[],
  assumesLoad: boolean,
  { reconnect, addresses }: ClusterAnswers,
): readonly SnapshotRemark[] {
  const simulated = facts.clients.filter((client) => client.workloads.length > 0);
  const publishers = simulated.filter(({ publishing }) => (publishing?.queues.length ?? 0) > 0);
  const unseen = workloads.filter(({ origin }) => origin === 'unseen');
  const toQueues = (names: readonly string[]) => names.map((name) => ({ name }));
  const standIns = workloads.flatMap(({ of }) =>
    of === null || of.group.library.model !== null ? [] : [of.facts],
  );
  const general = (kind: string, applies: boolean, message: string) => (applies ? [{ kind, message }] : []);
  return [
    ...[
      ...new Map(
        workloads.flatMap(({ of }) =>
          of === null ? [] : [[of.group.library.text, of.group.library.model] as const],
        ),
      ),
    ].flatMap(([text, model]) => {
      const newer = NEWER_LIBRARIES.get(model);
      return newer?.version.test(text ?? '') === true
        ? { kind: 'library_version', message: `${text} is simulated as ${newer.simulated}.` }
        : [];
    }),
    ...general(
      'recovery',
      simulated.length > 0,
      `Clients are assumed ${list([reconnect ? '' : 'to reconnect', addresses ? '' : 'to know every node', 'to republish unconfirmed messages if they use confirms'])}.`,
    ),
    ...remarkOn(
      'publisher_targets',
      publishers.filter(({ publishing }) => publishing?.queuesAreFact === false),
      (names) =>
        `The queues of ${formatNounWithNames('publisher', names)} were inferred from rates, message sizes and names.`,
    ),
    ...general(
      'persistence',
      publishers.some(({ publishing }) => publishing?.persistent === null),
      'Messages are assumed to be persistent, unless a classic queue was holding transient ones.',
    ),
    ...general(
      'processing_time',
      simulated.some(({ consuming }) => (consuming?.rate ?? 0) > 0),
      'Consumers that keep up are assumed to be busy for half of the time.',
    ),
    ...remarkOn('client_library', standIns, (names) => {
      const libraries = sortDistinct(standIns.map(({ library }) => library ?? 'an unknown library'));
      return `${formatSubject('client', names)} ${chooseVerb(names, 'recovers', 'recover')} as the default client does, because there is no model of ${list(libraries.slice(0, 4))}.`;
    }),
    ...(assumesLoad
      ? general(
          'load',
          unseen.length > 0,
          'No publish rates were visible, so each queue gets a light load from a publisher with confirms.',
        )
      : remarkOn(
          'unseen_publishers',
          toQueues(unseen.flatMap(({ publishesTo }) => publishesTo)),
          (names) =>
            `No open channel explains the messages that arrive in ${formatNounWithNames('queue', names)}, so a steady publisher stands in for their source.`,
        )),
    ...remarkOn(
      'unseen_consumers',
      toQueues(unseen.flatMap(({ consumesFrom }) => consumesFrom)),
      (names) =>
        `The consumers of ${formatNounWithNames('queue', names)} were not visible, and are assumed to acknowledge manually.`,
    ),
  ];
}

function listQueueAssumptions(queues: readonly QueueFacts[]): readonly SnapshotRemark[] {
  const isCut = (queue: QueueFacts): boolean => {
    const simulated = holdsTransientBacklog(queue) ? TRANSIENT_BACKLOG_MAX : computeStartingBacklog(queue);
    return simulated > 0 && simulated < (queue.backlog ?? 0);
  };
  return [
    ...remarkOn(
      'backlog',
      queues.filter(isCut),
      (names) =>
        `Only part of the backlog of ${formatNounWithNames('queue', names)} is simulated, so real losses there would be larger.`,
    ),
    ...remarkOn(
      'mirrors',
      queues.filter(
        ({ unsynchronised, replicas }) =>
          unsynchronised.length > 0 && unsynchronised.length < replicas.length - 1,
      ),
      (names) =>
        `All mirrors of ${formatNounWithNames('queue', names)} start synchronised, although only some are.`,
    ),
  ];
}

export function listUnsimulated({ clients, queues }: ClusterFacts): readonly SnapshotRemark[] {
  const isIdle = ({ publishing, workloads }: ClientGroup): boolean =>
    workloads.length === 0 && publishing?.rate === 0;
  const exclusive = queues.filter((queue) => queue.exclusive).length;
  return [
    ...remarkOn(
      'idle_publishers',
      clients.filter(isIdle),
      (names) =>
        `${formatSubject('publisher', names)} showed no traffic, so ${chooseVerb(names, 'it was', 'they were')} not simulated.`,
    ),
    ...remarkOn(
      'unknown_targets',
      clients.filter(
        ({ role, publishing }) => role !== 'rpc_server' && publishing?.rate && publishing.queues.length === 0,
      ),
      (names) =>
        `No queue could be matched to the messages of ${formatNounWithNames('publisher', names)}, so they were not simulated.`,
    ),
    ...(exclusive > 0 &&
    clients.some(({ role, exclusiveQueues }) => role !== 'rpc_client' && exclusiveQueues.length > 0)
      ? [
          {
            kind: 'exclusive_queues',
            message: `Exclusive queues (${formatNumber(exclusive)}) were simulated only where they receive RPC replies.`,
          },
        ]
      : []),
    ...remarkOn(
      'queue_types',
      queues.filter(({ type }) => type === 'other'),
      (names) =>
        `${formatSubject('queue', names)} ${chooseVerb(names, 'has', 'have')} a type that is not modelled.`,
    ),
  ];
}
