/**
 * The alternative spellings that a scenario may use. Each has only one meaning; words with several are in
 * `hints/guesses.ts`. The loader, the JSON Schema and the reference follow from this table.
 *
 * A section is named by the keys that lead to it, without list indexes and names: `workloads.publish`.
 */
import type { Data, DataMap } from '../text/document.ts';

export interface KeySpelling {
  readonly sections: readonly string[];
  /** The key of the section under which the alternative is written, if it is not beside the usual key. */
  readonly under?: string;
  readonly key: string;
  readonly means: string;
  /** The values of the alternative with their meanings, if they differ from those of the usual key. */
  readonly values?: readonly (readonly [written: Data, means: Data])[];
  /** The unit of a plain number. */
  readonly unit?: string;
}

const inWorkloads = (...kinds: readonly string[]): string[] => kinds.map((kind) => `workloads.${kind}`);

const PUBLISHERS = inWorkloads('publish', 'service.publish');
const CONSUMERS = inWorkloads('consume', 'service');
const MQTT_CLIENTS = inWorkloads('publish', 'consume');

const AUTO_ACK = {
  sections: [...CONSUMERS, 'workloads.get'],
  means: 'ack',
  values: [
    [true, 'auto'],
    [false, 'manual'],
  ],
} as const;

export const KEY_SPELLINGS: readonly KeySpelling[] = [
  { sections: [''], under: 'config', key: 'cluster_partition_handling', means: 'cluster_partition_handling' },
  { sections: [''], under: 'config', key: 'net_ticktime', means: 'net_ticktime', unit: 's' },
  { sections: ['queues', 'exchanges'], key: 'auto-delete', means: 'auto_delete' },
  { sections: ['exchanges'], key: 'exchange_type', means: 'type' },
  { sections: ['bindings'], key: 'exchange', means: 'source' },
  { sections: ['bindings'], key: 'queue', means: 'destination' },
  { sections: ['bindings'], key: 'binding_key', means: 'routing_key' },
  { sections: ['policies', 'operator_policies'], key: 'apply_to', means: 'apply-to' },
  {
    sections: PUBLISHERS,
    key: 'delivery_mode',
    means: 'persistent',
    values: [
      [1, false],
      [2, true],
    ],
  },
  { sections: PUBLISHERS, key: 'publisher_confirms', means: 'confirms' },
  { sections: [...CONSUMERS, 'workloads.rpc'], key: 'prefetch_count', means: 'prefetch' },
  { sections: ['workloads.consume'], key: 'prefetch-count', means: 'prefetch' },
  { ...AUTO_ACK, key: 'auto_ack' },
  { ...AUTO_ACK, key: 'no_ack' },
  { sections: MQTT_CLIENTS, key: 'clean_start', means: 'clean_session' },
  { sections: MQTT_CLIENTS, key: 'keep_alive', means: 'keepalive' },
  { sections: MQTT_CLIENTS, key: 'session_expiry_interval', means: 'session_expiry', unit: 's' },
];

/** What another word for an action means for one kind of target. */
export interface StepMeaning {
  readonly verb: 'kill' | 'partition' | 'restart_client' | 'rolling_restart';
  /** The verb's key for how long the fault lasts. The other of the two is accepted for it. */
  readonly lasts: 'for' | 'downtime';
  readonly grace?: string;
  /** What to write for several targets, if the word does not say how they are combined. */
  readonly forSeveral?: string;
}

const CRASH_NODE: StepMeaning = { verb: 'kill', lasts: 'for' };
const RESTART_NODE: StepMeaning = {
  verb: 'rolling_restart',
  lasts: 'downtime',
  forSeveral: 'write rolling_restart to restart them in turn, or a step for each to restart them at once',
};
const RESTART_CLIENT: StepMeaning = { verb: 'restart_client', lasts: 'downtime' };
const CRASH_CLIENT: StepMeaning = { ...RESTART_CLIENT, grace: '0s' };
const ISOLATE: StepMeaning = {
  verb: 'partition',
  lasts: 'for',
  forSeveral: 'write partition to keep them connected to each other, or a step for each',
};

/** Other words for actions. With two meanings, the first is for nodes and the second for clients. */
export const STEP_SPELLINGS = new Map<string, readonly [StepMeaning, ...StepMeaning[]]>([
  ['crash', [CRASH_NODE, CRASH_CLIENT]],
  ['crash_node', [CRASH_NODE]],
  ['kill_node', [CRASH_NODE]],
  ['crash_client', [CRASH_CLIENT]],
  ['restart', [RESTART_NODE, RESTART_CLIENT]],
  ['restart_node', [RESTART_NODE]],
  ['isolate', [ISOLATE]],
]);

interface ValueSpelling {
  readonly sections: readonly string[];
  readonly example: string | number;
  /** For the JSON Schema, if the usual type of the key does not include the alternative. */
  readonly schema?: DataMap;
  /** Undefined if the value is not written in this way. */
  readonly respell: (value: unknown) => Data | undefined;
}

const NODES_MAX = 64;

/** What Git tags and container images have around a version. */
export const VERSION_AFFIXES = { before: 'v?', after: '(?:-management)?(?:-alpine)?' };

function replaceText(pattern: RegExp, replacement: string): ValueSpelling['respell'] {
  return (value) => (typeof value === 'string' ? value.replace(pattern, replacement) : undefined);
}

export const VALUE_SPELLINGS: readonly ValueSpelling[] = [
  {
    sections: ['nodes'],
    example: 3,
    schema: { type: 'integer', minimum: 1, maximum: NODES_MAX },
    respell: (count) =>
      typeof count === 'number' && Number.isInteger(count)
        ? // One node too many is enough for the error about the limit.
          Array.from({ length: Math.min(count, NODES_MAX + 1) }, (_, index) => `rabbit${index + 1}`)
        : undefined,
  },
  {
    sections: ['rabbitmq', 'nodes.rabbitmq', 'other_clusters.rabbitmq', 'chaos.to'],
    example: 'v3.13.7',
    respell: replaceText(new RegExp(`^${VERSION_AFFIXES.before}([\\d.]+)${VERSION_AFFIXES.after}$`), '$1'),
  },
  {
    sections: ['net_ticktime', 'nodes.net_ticktime', 'other_clusters.net_ticktime'],
    example: 60,
    schema: { type: 'integer', minimum: 1 },
    respell: (seconds) => (/^\d+$/.test(String(seconds)) ? `${String(seconds)}s` : undefined),
  },
  {
    // Any other number would be seconds in AMQP, but milliseconds in STOMP.
    sections: [
      ...inWorkloads('publish', 'consume', 'service', 'rpc').map((client) => `${client}.heartbeat`),
      ...MQTT_CLIENTS.map((client) => `${client}.keepalive`),
    ],
    example: 0,
    schema: { const: 0 },
    respell: (value) => (value === 0 ? '0s' : undefined),
  },
  {
    sections: ['chaos.rabbitmqctl'],
    example: 'shutdown',
    respell: replaceText(
      /^((?:rabbitmqctl )?(?:(?:-n|--node) \S+ |-q )*)shutdown(?: --(?:no-)?wait)?(?= |$)/,
      '$1stop',
    ),
  },
];

/** The booleans of YAML 1.1. They are only read as such where a key takes `true` or `false`. */
export const FLAG_SPELLINGS: ReadonlyMap<unknown, boolean> = new Map([
  ...['yes', 'Yes', 'YES', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['no', 'No', 'NO', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
]);

/** The keys of `rabbitmq.conf` that configure `pause_if_all_down`. */
export const PAUSE_LINE = /^cluster_partition_handling\.pause_if_all_down\.(?:recover|nodes(?:\.[^.]+)?)$/;

/** A node name with another prefix than `rabbit@`. */
export const OTHER_NODE_NAME = /^(?!rabbit@)\w[\w-]*@\w[\w.-]*$/;

/** A top-level key that only holds anchors, as in a Compose file. */
export const ANCHOR_HOLDER = /^x-/;
