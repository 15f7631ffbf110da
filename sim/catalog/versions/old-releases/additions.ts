/**
 * What RabbitMQ gained between 3.5 and the oldest model: features, commands and settings, each with its first release.
 * Rows were read in the tagged sources of the broker and its CLI tools, or in the manual pages there.
 */
import { names } from '../names.ts';
import { settingRows } from '../settings/rows.ts';
import { compareVersions } from '../versions.ts';
import { CLI_SYNTAX } from './cli-syntax.ts';
import { findArrival, QUORUM_KEYS_SINCE } from './releases.ts';

export interface Addition {
  /** As it reads within a sentence. Advice names what it needs by this. */
  readonly name: string;
  /** The first release with it, or one for each series that got it separately. */
  readonly since: string;
  /** The parts of a scenario that use it, as the loader names them (`Checker.uses`). */
  readonly parts?: readonly string[];
  /** How a command, a policy or a line of configuration writes it. */
  readonly syntax?: RegExp;
  /** What older releases take in its place, with the same effect. */
  readonly equivalent?: string;
  /** What comes closest on older releases. It follows "until then,". */
  readonly instead?: string;
  /** True for a key that classic queues had before quorum queues got it. */
  readonly classicQueuesHaveIt?: true;
  /** Advice mentions it only for releases that have this one. */
  readonly extends?: Addition;

  /** The rules that describe it, for `explain`. */
  readonly rules?: readonly string[];
}

type AdditionDetails = Partial<Omit<Addition, 'since'>>;

function policyKey(key: string, since: string, more?: AdditionDetails): Addition {
  return { name: key, since, parts: [`policy key ${key}`], syntax: new RegExp(key), ...more };
}

/** A key of policies that is a queue argument, too. */
function queueKey(key: string, since: string, more?: AdditionDetails): Addition {
  return policyKey(key, since, { parts: [`policy key ${key}`, `queue argument x-${key}`], ...more });
}

function quorumKey(key: keyof typeof QUORUM_KEYS_SINCE, more?: AdditionDetails): Addition {
  return {
    name: `${key} on quorum queues`,
    since: QUORUM_KEYS_SINCE[key],
    parts: [`quorum queue with ${key}`],
    syntax: new RegExp(`x-${key}|${key}"?:`),
    classicQueuesHaveIt: true,
    extends: QUORUM_QUEUES,
    ...more,
  };
}

function command(line: string, since: string, more?: AdditionDetails): Addition {
  const name = line.split(' ')[1]!;
  // Without an underscore, the name alone is an ordinary word.
  return {
    name: line,
    since,
    parts: [line],
    syntax: new RegExp(`${name.includes('_') ? name : line}\\b`),
    ...more,
  };
}

export const FORMER_CONF_FILE = 'rabbitmq.config';

export const CONF_FILE: Addition = {
  name: 'rabbitmq.conf',
  since: '3.7.0',

  instead: `write Erlang terms in ${FORMER_CONF_FILE}`,
};
export const TICKTIME_IN_CONF: Addition = { name: 'net_ticktime in rabbitmq.conf', since: '3.7.4' };
export const ROLLING_UPGRADES: Addition = {
  name: 'rolling upgrades to another series',
  since: '3.7.18',
  parts: ['chaos upgrade'],
  instead: 'plan the full stop with "watership upgrade"',
};
export const QUORUM_QUEUES: Addition = {
  name: 'quorum queues',
  since: '3.8.0',
  parts: [
    'queue type quorum',
    ...['queue-type', 'quorum-initial-group-size'].map((key) => `queue argument x-${key}`),
  ],
  syntax: /type"?[:=] ?"?quorum/i,
  instead: 'only mirroring replicates a queue',
  rules: ['QQ'],
};
export const PROMETHEUS: Addition = {
  name: 'the built-in Prometheus plugin',
  since: '3.8.0',
  syntax: /rabbitmq_prometheus/,
};

const features: readonly Addition[] = [
  policyKey('ha-sync-batch-size', '3.6.0'),
  queueKey('queue-mode', '3.6.0', { rules: ['BRK-51'] }),
  queueKey('queue-master-locator', '3.6.0'),
  policyKey('ha-promote-on-failure', '3.6.16 3.7.5'),
  CONF_FILE,
  queueKey('overflow', '3.7.0', {
    name: 'overflow modes such as reject-publish',
    syntax: /x-overflow|overflow"?:|reject-publish/,
    rules: ['BRK-41'],
  }),
  {
    name: 'operator policies',
    since: '3.7.0',
    parts: ['operator_policies', 'rabbitmqctl set_operator_policy'],
    syntax: /operator_polic/,
  },
  { name: 'topic permissions', since: '3.7.0', parts: ['topic_permissions'], syntax: /topic_permission/ },
  {
    name: 'limits of virtual hosts',
    since: '3.7.0',
    parts: ['limits of vhosts', 'rabbitmqctl set_vhost_limits'],
    syntax: /vhost_limits/,
  },
  {
    name: 'peer discovery',
    since: '3.7.0',
    syntax: /peer_discovery/,
    instead: 'use cluster_nodes or join_cluster',
  },
  TICKTIME_IN_CONF,
  ROLLING_UPGRADES,
  QUORUM_QUEUES,
  PROMETHEUS,
  queueKey('delivery-limit', '3.8.0'),
  {
    name: 'single active consumer',
    since: '3.8.0',
    parts: ['queue argument x-single-active-consumer'],
    syntax: /single-active-consumer/,
  },
  {
    name: 'reject-publish-dlx',
    since: '3.8.0',
    parts: ['overflow reject-publish-dlx'],
    syntax: /reject-publish-dlx/,
  },
  {
    name: 'load_definitions',
    since: '3.8.2',
    syntax: /(?<![.{/-])\bload_definitions\b(?!\.\w)/,
    equivalent: 'management.load_definitions',
  },
  quorumKey('overflow', { rules: ['BRK-41'] }),
  quorumKey('expires'),
  {
    name: 'limits of users',
    since: '3.8.10',
    parts: ['limits of users', 'rabbitmqctl set_user_limits'],
    syntax: /user_limits/,
  },
  { name: 'target_cluster_size_hint', since: '3.8.24 3.9.9', syntax: /target_cluster_size_hint/ },
  {
    name: 'streams',
    since: '3.9.0',
    parts: ['queue type stream', 'rabbitmq-streams'],
    syntax: /rabbitmq-streams|type"?[:=] ?"?stream/,

    rules: ['S4'],
  },
  { name: 'the settings definitions.*', since: '3.9.4', syntax: /definitions\.(?:import_backend|local)/ },
  quorumKey('message-ttl', { rules: ['BRK-39', 'QQ-1'] }),
  quorumKey('queue-leader-locator', { syntax: /queue-leader-locator/ }),
  queueKey('dead-letter-strategy', '3.10.0', {
    rules: ['QQ-25', 'HAZ-27'],
  }),
  queueKey('queue-version', '3.10.0', { rules: ['BRK-51'] }),
  {
    name: 'x-match with "-with-x"',
    since: '3.10.0',
    parts: ['x-match any-with-x', 'x-match all-with-x'],
    rules: ['BRK-4'],
  },
  {
    name: 'default_queue_type',
    since: '3.10.8',
    parts: ['default_queue_type'],
    syntax: /default[_-]queue[_-]type/,
  },
  // The models know these. They are listed because advice may need them whatever the release.
  { name: 'consumer-timeout for single queues', since: '3.12.0', syntax: /consumer-timeout/ },
  {
    name: 'the commands for deprecated features',
    since: '3.13.0',
    syntax: /_deprecated_features|remove_classic_queue_mirroring/,
  },
  { name: 'Khepri as the default store', since: '4.2.0', syntax: /metadata_store_status/ },
];

const READ_STATUS = { instead: 'read "rabbitmqctl status"' };
const CHECK_MIRRORS = { instead: 'check "rabbitmqctl list_queues name synchronised_slave_pids"' };

const PLAIN_COMMANDS = {
  rabbitmqctl: {
    '3.6.2': 'node_health_check',
    '3.7.0': 'restart_vhost list_unresponsive_queues shovel_status federation_status',
    '3.7.6': 'await_online_nodes ping',
    '3.7.17': 'enable_feature_flag list_feature_flags',
    '3.8.8': 'suspend_listeners resume_listeners',
  },
  'rabbitmq-diagnostics': {
    '3.7.6': 'ping',
    '3.7.11': 'alarms listeners is_running check_port_listener check_protocol_listener',
    '3.7.15': 'observer',
    '3.7.16': 'check_virtual_hosts',
    '3.8.3': 'check_certificate_expiration',
  },
  'rabbitmq-upgrade': { '3.8.8': 'revive' },
};

const commands: readonly Addition[] = [
  command('rabbitmqctl purge_queue', '3.5.4', { instead: 'use "rabbitmqadmin purge queue"' }),
  command('rabbitmqctl set_disk_free_limit', '3.6.0'),
  // A scenario reads it as `stop`.
  command('rabbitmqctl shutdown', '3.6.10', { parts: [], equivalent: 'rabbitmqctl stop' }),
  command('rabbitmqctl close_all_connections', '3.7.0', { instead: 'use close_connection' }),
  command('rabbitmqctl delete_queue', '3.7.4', { instead: 'use "rabbitmqadmin delete queue"' }),
  command('rabbitmqctl await_startup', '3.7.11', { instead: 'use "rabbitmqctl wait"' }),
  command('rabbitmq-diagnostics check_running', '3.7.11', {
    syntax: /rabbitmq-diagnostics (?:-q )?check_running/,
    equivalent: 'rabbitmqctl list_vhosts',
  }),
  ...['check_alarms', 'check_local_alarms', 'check_port_connectivity'].map((name) =>
    command(`rabbitmq-diagnostics ${name}`, '3.7.11', READ_STATUS),
  ),
  {
    name: 'rabbitmq-diagnostics',
    since: '3.7.0',
    parts: ['rabbitmq-diagnostics'],
    syntax: /rabbitmq-diagnostics(?! check_)/,
    ...READ_STATUS,
  },
  {
    name: 'rabbitmq-queues',
    since: '3.8.0',
    parts: ['rabbitmq-queues'],
    syntax: /rabbitmq-queues(?! check_| rebalance)/,
  },
  command('rabbitmq-queues rebalance', '3.8.1'),
  ...['import', 'export'].map((verb) =>
    command(`rabbitmqctl ${verb}_definitions`, CLI_SYNTAX.definitions.since, {
      syntax: new RegExp(`rabbitmqctl ${verb}_definitions`),
      equivalent: `rabbitmqadmin ${verb}`,
    }),
  ),
  command('rabbitmq-queues check_if_node_is_quorum_critical', '3.8.3'),
  command('rabbitmq-queues check_if_node_is_mirror_sync_critical', '3.8.3', CHECK_MIRRORS),
  command('rabbitmq-upgrade await_online_quorum_plus_one', '3.8.4'),
  command('rabbitmq-upgrade await_online_synchronized_mirror', '3.8.4', CHECK_MIRRORS),
  command('rabbitmq-upgrade drain', '3.8.8', {
    rules: ['BRK-56'],
  }),
  ...Object.entries(PLAIN_COMMANDS).flatMap(([tool, byRelease]) =>
    Object.entries(byRelease).flatMap(([since, words]) =>
      words.split(' ').map((name) => command(`${tool} ${name}`, since)),
    ),
  ),
];

const settings = settingRows.flatMap(([key, { since, file }]): readonly Addition[] =>
  since === undefined || compareVersions(since, names[0]) > 0
    ? []
    : [
        {
          name: key,
          since,
          parts: [`${file === undefined ? 'config' : 'advanced_config'} ${key}`],
          syntax: new RegExp(`(?<!\\w)${key.replaceAll('.', '\\.')}\\b`),
        },
      ],
);

export const ADDITIONS: readonly Addition[] = [...features, ...commands, ...settings];

const byPart = new Map(ADDITIONS.flatMap((row) => (row.parts ?? []).map((part) => [part, row] as const)));

const byName = new Map(ADDITIONS.map((row) => [row.name, row]));

export function getAddition(name: string): Addition {
  const row = byName.get(name);
  if (row === undefined) throw new Error(`no addition to RabbitMQ is called "${name}"`);
  return row;
}

export function lacks(release: string | undefined, { since }: Pick<Addition, 'since'>): boolean {
  return findArrival(since, release) !== undefined;
}

/** What this part of a scenario needs, if the release lacks it. */
export function findLacking(release: string | undefined, part: string): Addition | undefined {
  const row = byPart.get(part);
  return row !== undefined && lacks(release, row) ? row : undefined;
}

/** `RabbitMQ 3.8 added quorum queues`, for a release that lacks them. */
export function describeAddition({ name, since }: Addition, release: string): string {
  return `RabbitMQ ${findArrival(since, release)} added ${name}`;
}
