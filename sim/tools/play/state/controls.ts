/** The settings that can be changed on the page without editing YAML. Those that have no effect are omitted. */
import { formatTime } from '../../../scenario/units.ts';
import { hasProtocolKey } from '../../../scenario/protocol-keys.ts';
import { isFinalConsumer, isPublisher } from '../../../scenario/workload-roles.ts';
import { isMqtt } from '../../../world/records/protocols.ts';
import type { Policy, Queue, Scenario } from '../../../scenario/model.ts';
import { findRelease } from '../../../scenario/series.ts';
import { getVersion, versions } from '../../../catalog/versions/versions.ts';
import { isOldRelease } from '../../../catalog/versions/old-releases/releases.ts';
import { lacks, QUORUM_QUEUES } from '../../../catalog/versions/old-releases/additions.ts';
import { escapePattern } from '../../../fixes/edits/policies.ts';
import { toWrittenForm } from '../../../fixes/edits/sites.ts';
import { readQueueType } from '../../../scenario/checks/arguments.ts';
import { DEFAULT_VHOST } from '../../../world/records/resource-name.ts';
import { findPolicy } from '../../../scenario/queries/queue-policy.ts';
import { UNSET } from '../../../scenario/settings/setting.ts';
import { readPath } from '../../../scenario/text/data-paths.ts';
import { readField, toList } from '../../../scenario/text/document.ts';
import { list } from '../../../text/phrases.ts';
import type { PathValue } from '../../adapters/playground/rewrite.ts';

export interface Choice {
  readonly label: string;
  readonly set: readonly PathValue[];
  readonly isPresent: boolean;
  /** What else the choice changes, as a sentence. */
  readonly notice?: string;
}

export interface Control {
  readonly name: string;
  /** What the setting does, for people who do not know its name. */
  readonly words: string;
  readonly choices: readonly Choice[];
}

/** The values of the `unedited` scenario keep their buttons, so that the reader can return to them. */
type MakeControl = (scenario: Scenario, unedited: Scenario) => Control | null;

/** Changes the nodes without a version of their own, or all nodes if each has one. */
const buildVersionControl: MakeControl = (scenario, unedited) => {
  const { nodes, chaos } = scenario;
  const own = nodes.filter((node) => node.rabbitmq !== undefined);
  const others = nodes.filter((node) => node.rabbitmq === undefined).map((node) => node.name);
  const isUpgraded = chaos.some(({ action }) => action.verb === 'upgrade');
  const changed = others.length === 0 ? 'all nodes' : others.join(', ');
  const who = own.length === 0 ? 'the brokers' : changed;
  const rest = others.length === 0 ? [] : own.map((node) => `${node.name} runs ${node.rabbitmq}`);
  const present = (others.length > 0 ? [{}] : own)
    .map((node) => findRelease(scenario, node))
    .map((release) => (isOldRelease(release) ? release : getVersion(release).name));
  const original = unedited.nodes.map((node) => findRelease(unedited, node));
  const releases = new Set([
    ...[...original, ...present].filter(isOldRelease),
    ...versions.map(({ name }) => name),
  ]);
  return {
    name: 'RabbitMQ',
    words: `the version of ${who}${isUpgraded ? ' before the upgrade' : ''}${rest.length > 0 ? `; ${rest.join(', ')}` : ''}`,
    choices: [...releases].map((name) => ({
      label: name,
      set:
        others.length > 0
          ? [['rabbitmq', name]]
          : nodes.map((node) => [`nodes.${node.name}.rabbitmq`, name] as const),
      isPresent: present.every((each) => each === name),
    })),
  };
};

const buildPartitionHandlingControl: MakeControl = ({ nodes, partitionHandling: present, rabbitmq }) =>
  nodes.length < 2 || nodes.every((node) => getVersion(node.rabbitmq ?? rabbitmq).ignoresPartitions)
    ? null
    : {
        name: 'cluster_partition_handling',
        words: 'how nodes react to a network partition',
        choices: ['ignore', 'pause_minority', 'autoheal'].map((each) => ({
          label: each,
          set: [['cluster_partition_handling', each]],
          isPresent: present.kind === each,
        })),
      };

const TICKTIMES_US = [5_000_000, 15_000_000, 60_000_000];

const buildNetTicktimeControl: MakeControl = ({ nodes, netTicktimeUs }, unedited) =>
  nodes.length < 2
    ? null
    : {
        name: 'net_ticktime',
        words: 'how long it takes to detect an unresponsive node',
        choices: sortDistinct([...TICKTIMES_US, netTicktimeUs, unedited.netTicktimeUs]).map((us) => ({
          label: us === 60_000_000 ? '60s' : formatTime(us),
          set: [['net_ticktime', us === 60_000_000 ? '60s' : formatTime(us)]],
          isPresent: us === netTicktimeUs,
        })),
      };

const buildQueueTypeControl: MakeControl = (scenario) => {
  const { queues } = scenario.topology;
  if (queues.length === 0 || lacks(scenario.rabbitmq, QUORUM_QUEUES)) return null;
  const setWhere = (
    matches: (queue: Queue) => boolean,
    key: string,
    value: PathValue[1],
  ): readonly PathValue[] =>
    listRowPaths(scenario, 'queues', queues.filter(matches)).map((path) => [`${path}.${key}`, value]);
  const choice = (type: string): Choice => ({
    label: type,
    set: [
      ...setWhere((queue) => readQueueType(queue.arguments) !== type, 'arguments.x-queue-type', type),
      ...setWhere(({ durable }) => type === 'quorum' && !durable, 'durable', true),
    ],
    isPresent: queues.every((queue) => readQueueType(queue.arguments) === type),
  });
  return {
    name: 'queues',
    words: 'the queue type',
    choices: ['classic', 'quorum'].map(choice),
  };
};

/** The queue of a persistent MQTT session is not in the scenario: the plugin declares it. */
const buildSessionTypeControl: MakeControl = ({ workloads }) => {
  const sessions = workloads
    .filter(isFinalConsumer)
    .flatMap(({ protocol, declare, ack }) =>
      isMqtt(protocol?.name) && declare?.durable && ack !== 'auto' ? [declare] : [],
    );
  if (sessions.length === 0) return null;
  const present = sessions[0]!.arguments['x-queue-type'] ?? 'classic';
  return {
    name: 'mqtt.durable_queue_type',
    words: 'the queue type of persistent MQTT sessions',
    choices: ['classic', 'quorum'].map((type) => ({
      label: type,
      set: [['config.mqtt.durable_queue_type', type]],
      isPresent: type === present,
    })),
  };
};

const MIRRORED = { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' };

/** Only one policy applies to a queue, so a queue that has one is mirrored by that. The others get a new one. */
function mirrorQueues(scenario: Scenario, queues: readonly Queue[]): readonly PathValue[] {
  const applied = queues.map((queue) => findPolicy(scenario, queue));
  const used = [...new Set(applied)].filter((policy) => policy !== undefined);
  // A policy with the keys of mirroring no longer applies to other types of queue, so one that they share is copied.
  const ofOthers = new Set(
    scenario.topology.queues
      .filter((queue) => readQueueType(queue.arguments) !== 'classic')
      .map((queue) => findPolicy(scenario, queue)),
  );
  const copies = used
    .filter((policy) => ofOthers.has(policy))
    .map((policy) =>
      copyAsMirrored(
        policy,
        queues.filter((_, nth) => applied[nth] === policy),
      ),
    );
  const extended = listRowPaths(
    scenario,
    'policies',
    used.filter((policy) => !ofOthers.has(policy)),
  ).flatMap((path) =>
    Object.entries(MIRRORED).map(([key, value]): PathValue => [`${path}.definition.${key}`, value]),
  );
  const vhosts = new Set(queues.filter((_, nth) => applied[nth] === undefined).map(({ vhost }) => vhost));
  // The new policy must not take a queue from another one.
  const priority = Math.min(1, ...scenario.topology.policies.map((policy) => policy.priority)) - 1;
  const added = [...vhosts].map((vhost): PathValue => [
    'policies.+',
    {
      name: 'mirrors',
      ...(vhost !== DEFAULT_VHOST && { vhost }),
      pattern: '.*',
      'apply-to': 'queues',
      ...(priority !== 0 && { priority }),
      definition: MIRRORED,
    },
  ]);
  return [...extended, ...copies, ...added];
}

/** The copy names its queues, because its higher priority could otherwise take a queue from a third policy. */
function copyAsMirrored({ name, vhost, priority, definition }: Policy, queues: readonly Queue[]): PathValue {
  const names = queues.map((queue) => escapePattern(queue.name));
  return [
    'policies.+',
    {
      name: `${name}-mirrors`,
      ...(vhost !== DEFAULT_VHOST && { vhost }),
      pattern: `^(${names.join('|')})$`,
      'apply-to': 'queues',
      priority: priority + 1,
      definition: { ...definition, ...MIRRORED },
    },
  ];
}

const buildMirrorsControl: MakeControl = (scenario) => {
  const { nodes, rabbitmq } = scenario;
  const { queues, policies } = scenario.topology;
  const classic = queues.filter((queue) => readQueueType(queue.arguments) === 'classic');
  const canMirror = nodes.some((node) => getVersion(node.rabbitmq ?? rabbitmq).mirrorsQueues);
  if (!canMirror || nodes.length < 2 || classic.length === 0) return null;
  const mirroring = policies.filter(({ definition }) => definition['ha-mode'] !== undefined);
  if (mirroring.length === 0)
    return {
      name: 'mirrors',
      words: 'replicas of classic queues on other nodes',
      choices: [
        { label: 'none', set: [], isPresent: true },
        { label: 'on all nodes', set: mirrorQueues(scenario, classic), isPresent: false },
      ],
    };
  return {
    name: 'ha-sync-mode',
    words: 'whether a new mirror copies the existing backlog',
    choices: ['automatic', 'manual'].map((mode) => ({
      label: mode,
      set: listRowPaths(scenario, 'policies', mirroring).map(
        (path) => [`${path}.definition.ha-sync-mode`, mode] as const,
      ),
      isPresent: mirroring.every(({ definition }) => (definition['ha-sync-mode'] ?? 'manual') === mode),
    })),
  };
};

const CONFIRM_MODES = [
  { label: 'none', confirms: false, republish: false },
  { label: 'wait for confirms', confirms: true, republish: false },
  { label: 'wait and republish', confirms: true, republish: true },
];

/** The keys of a publisher that are invalid without confirms. */
const NEED_CONFIRMS = ['republish_nacked', 'confirm_timeout', 'max_in_flight', 'watchdog'];

const buildConfirmsControl: MakeControl = (scenario) => {
  const publishers = scenario.workloads
    .filter(isPublisher)
    .filter(({ protocol }) => hasProtocolKey(protocol?.name, 'publish', 'confirms'));
  if (publishers.length === 0) return null;
  const rows = toList(toWrittenForm(scenario)['workloads']);
  const choice = ({ label, confirms, republish }: (typeof CONFIRM_MODES)[number]): Choice => {
    const removed = publishers.flatMap(({ name, buffer }) => {
      const row = rows.find((each) => readField(each, 'name') === name);
      const needless = NEED_CONFIRMS.filter(
        (key) => !confirms && readPath(row, ['publish', key]) !== undefined,
      );
      // An outbox republishes each message until it is confirmed.
      const keys = buffer === 'outbox' && !republish ? ['buffer', ...needless] : needless;
      return keys.map((key) => ({ name, key }));
    });
    const keys = new Set(removed.map(({ key }) => (key === 'buffer' ? 'the outbox' : key)));
    return {
      label,
      set: [
        ...removed.map(({ name, key }): PathValue => [`workloads.${name}.publish.${key}`, UNSET]),
        ...publishers.flatMap(({ name, confirms: has, republishUnconfirmed }): PathValue[] => [
          ...(has === confirms ? [] : [[`workloads.${name}.publish.confirms`, confirms] as const]),
          ...(republishUnconfirmed === republish
            ? []
            : [[`workloads.${name}.publish.republish_unconfirmed`, republish] as const]),
        ]),
      ],
      isPresent: publishers.every(
        (each) => each.confirms === confirms && each.republishUnconfirmed === republish,
      ),
      ...(keys.size > 0 && {
        notice: `This choice also removed ${list([...keys])}, which cannot work with it.`,
      }),
    };
  };
  return {
    name: 'confirms',
    words: 'whether publishers use publisher confirms',
    choices: CONFIRM_MODES.map(choice),
  };
};

const PREFETCHES = [1, 10, 100];

const buildPrefetchControl: MakeControl = ({ workloads }, unedited) => {
  const consumers = workloads
    .filter(isFinalConsumer)
    .filter(({ protocol }) => hasProtocolKey(protocol?.name, 'consume', 'prefetch'));
  const [first] = consumers;
  if (first === undefined) return null;
  const original =
    unedited.workloads.filter(isFinalConsumer).find(({ name }) => name === first.name) ?? first;
  return {
    name: 'prefetch',
    words: 'the limit on unacknowledged messages per consumer',
    choices: sortDistinct([...PREFETCHES, first.prefetch, original.prefetch]).map((count) => ({
      label: count === 0 ? 'no limit' : String(count),
      set: consumers.map(({ name }) => [`workloads.${name}.consume.prefetch`, count] as const),
      isPresent: consumers.every((each) => each.prefetch === count),
    })),
  };
};

function sortDistinct(values: readonly number[]): readonly number[] {
  return [...new Set(values)].toSorted((a, b) => a - b);
}

/**
 * The paths of the rows that declare these queues or policies. They have numbers, because several virtual hosts or
 * clusters may use one name.
 */
function listRowPaths(
  scenario: Scenario,
  section: 'queues' | 'policies',
  objects: readonly { readonly name: string; readonly vhost: string }[],
): readonly string[] {
  const wanted = new Set(objects.map(({ vhost, name }) => JSON.stringify([vhost, name])));
  return toList(toWrittenForm(scenario)[section]).flatMap((row, index) => {
    const key = JSON.stringify(
      [readField(row, 'vhost') ?? DEFAULT_VHOST, readField(row, 'name')].map(String),
    );
    return wanted.has(key) ? `${section}.${index}` : [];
  });
}

/** A control that would change more values than this is omitted; the editor can still change them. */
const SETTINGS_MAX = 24;

export function buildControls(scenario: Scenario, unedited = scenario): readonly Control[] {
  return [
    buildVersionControl,
    buildPartitionHandlingControl,
    buildNetTicktimeControl,
    buildQueueTypeControl,
    buildSessionTypeControl,
    buildMirrorsControl,
    buildConfirmsControl,
    buildPrefetchControl,
  ]
    .map((make) => make(scenario, unedited))
    .filter((control) => control !== null)
    .filter(({ choices }) => choices.every(({ set }) => set.length <= SETTINGS_MAX));
}
