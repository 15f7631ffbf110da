/** The settings that can be changed on the page without editing YAML. Those that have no effect are omitted. */
import { formatTime } from '../../../scenario/units.ts';
import { hasProtocolKey } from '../../../scenario/protocol-keys.ts';
import { isFinalConsumer, isPublisher } from '../../../scenario/workload-roles.ts';
import { isMqtt } from '../../../world/records/protocols.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { findRelease } from '../../../scenario/series.ts';
import { getVersion, versions } from '../../../catalog/versions/versions.ts';
import { isOldRelease } from '../../../catalog/versions/old-releases/releases.ts';
import { lacks, QUORUM_QUEUES } from '../../../catalog/versions/old-releases/additions.ts';
import type { PathValue } from '../../adapters/playground/rewrite.ts';

export interface Choice {
  readonly label: string;
  readonly set: readonly PathValue[];
  readonly isPresent: boolean;
}

export interface Control {
  readonly name: string;
  /** What the setting does, for people who do not know its name. */
  readonly words: string;
  readonly choices: readonly Choice[];
}

type MakeControl = (scenario: Scenario) => Control | null;

/** Changes the nodes without a version of their own, or all nodes if each has one. */
const buildVersionControl: MakeControl = (scenario) => {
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
  const releases = new Set([...present.filter(isOldRelease), ...versions.map(({ name }) => name)]);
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

const buildNetTicktimeControl: MakeControl = ({ nodes, netTicktimeUs }) =>
  nodes.length < 2
    ? null
    : {
        name: 'net_ticktime',
        words: 'how long it takes to detect an unresponsive node',
        choices: includeCurrent(TICKTIMES_US, netTicktimeUs).map((us) => ({
          label: us === 60_000_000 ? '60s' : formatTime(us),
          set: [['net_ticktime', us === 60_000_000 ? '60s' : formatTime(us)]],
          isPresent: us === netTicktimeUs,
        })),
      };

const buildQueueTypeControl: MakeControl = ({ rabbitmq, topology: { queues } }) => {
  if (queues.length === 0 || lacks(rabbitmq, QUORUM_QUEUES)) return null;
  const readQueueType = (queue: (typeof queues)[number]): string =>
    typeof queue.arguments['x-queue-type'] === 'string' ? queue.arguments['x-queue-type'] : 'classic';
  const choice = (type: string): Choice => ({
    label: type,
    set: queues.flatMap((queue): PathValue[] => [
      ...(readQueueType(queue) === type
        ? []
        : [[`queues.${queue.name}.arguments.x-queue-type`, type] as const]),
      ...(type === 'quorum' && !queue.durable ? [[`queues.${queue.name}.durable`, true] as const] : []),
    ]),
    isPresent: queues.every((queue) => readQueueType(queue) === type),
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

const buildMirrorsControl: MakeControl = ({ nodes, rabbitmq, topology: { queues, policies } }) => {
  const isClassic = queues.some((queue) => (queue.arguments['x-queue-type'] ?? 'classic') === 'classic');
  const canMirror = nodes.some((node) => getVersion(node.rabbitmq ?? rabbitmq).mirrorsQueues);
  if (!canMirror || nodes.length < 2 || !isClassic) return null;
  const mirroring = policies.filter(({ definition }) => definition['ha-mode'] !== undefined);
  if (mirroring.length === 0)
    return {
      name: 'mirrors',
      words: 'replicas of classic queues on other nodes',
      choices: [
        { label: 'none', set: [], isPresent: true },
        {
          label: 'on all nodes',
          set: [
            [
              'policies.+',
              {
                name: 'mirrors',
                pattern: '.*',
                'apply-to': 'queues',
                definition: { 'ha-mode': 'all', 'ha-sync-mode': 'automatic' },
              },
            ],
          ],
          isPresent: false,
        },
      ],
    };
  const isAutomatic = mirroring.every(({ definition }) => definition['ha-sync-mode'] === 'automatic');
  return {
    name: 'ha-sync-mode',
    words: 'whether a new mirror copies the existing backlog',
    choices: ['automatic', 'manual'].map((mode) => ({
      label: mode,
      set: mirroring.map(({ name }) => [`policies.${name}.definition.ha-sync-mode`, mode] as const),
      isPresent: isAutomatic === (mode === 'automatic'),
    })),
  };
};

const buildConfirmsControl: MakeControl = ({ workloads }) => {
  const publishers = workloads
    .filter(isPublisher)
    .filter(({ protocol }) => hasProtocolKey(protocol?.name, 'publish', 'confirms'));
  if (publishers.length === 0) return null;
  const steps = [
    { label: 'none', confirms: false, republish: false },
    { label: 'wait for confirms', confirms: true, republish: false },
    { label: 'wait and republish', confirms: true, republish: true },
  ];
  return {
    name: 'confirms',
    words: 'whether publishers use publisher confirms',
    choices: steps.map((step) => ({
      label: step.label,
      set: publishers.flatMap(({ name, confirms: has, republishUnconfirmed }): PathValue[] => [
        ...(has === step.confirms ? [] : [[`workloads.${name}.publish.confirms`, step.confirms] as const]),
        ...(republishUnconfirmed === step.republish
          ? []
          : [[`workloads.${name}.publish.republish_unconfirmed`, step.republish] as const]),
      ]),
      isPresent: publishers.every(
        (each) => each.confirms === step.confirms && each.republishUnconfirmed === step.republish,
      ),
    })),
  };
};

const PREFETCHES = [1, 10, 100];

const buildPrefetchControl: MakeControl = ({ workloads }) => {
  const consumers = workloads
    .filter(isFinalConsumer)
    .filter(({ protocol }) => hasProtocolKey(protocol?.name, 'consume', 'prefetch'));
  const [first] = consumers;
  if (first === undefined) return null;
  return {
    name: 'prefetch',
    words: 'the limit on unacknowledged messages per consumer',
    choices: includeCurrent(PREFETCHES, first.prefetch).map((count) => ({
      label: count === 0 ? 'no limit' : String(count),
      set: consumers.map(({ name }) => [`workloads.${name}.consume.prefetch`, count] as const),
      isPresent: consumers.every((each) => each.prefetch === count),
    })),
  };
};

function includeCurrent(values: readonly number[], present: number): readonly number[] {
  return [...new Set([...values, present])].toSorted((a, b) => a - b);
}

/** A control that would change more values than this is omitted; the editor can still change them. */
const SETTINGS_MAX = 24;

export function buildControls(scenario: Scenario): readonly Control[] {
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
    .map((make) => make(scenario))
    .filter((control) => control !== null)
    .filter(({ choices }) => choices.every(({ set }) => set.length <= SETTINGS_MAX));
}
