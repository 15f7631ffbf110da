/**
 * Settings of a node as files for RabbitMQ: `rabbitmq.conf` in its spelling and units, and `advanced.config` for
 * settings that need Erlang terms. The laboratory adds settings so that several brokers fit on a small machine. No rule
 * depends on these.
 */
import { classifySetting, findUnmodelledKey } from '../../core/public/language.ts';
import type {
  BrokerConfig,
  FieldTable,
  FieldValue,
  PartitionHandling,
  Scenario,
  StaticShovel,
} from '../../core/public/scenario.ts';
import { getVersion } from '../../core/public/versions.ts';
import type { NodeAddress } from './addresses.ts';
import { type BrokerDialect, chooseDialect, toMilliseconds } from './dialects.ts';

const toSeconds = (us: number): number => Math.round(us / 1_000_000);

/** Text of `rabbitmq.conf` for a node. `addresses`: its cluster. `peers`: where an empty node looks for a cluster. */
export function formatRabbitmqConf(
  scenario: Pick<Scenario, 'partitionHandling' | 'rabbitmq'>,
  config: BrokerConfig,
  addresses: ReadonlyMap<string, NodeAddress>,
  peers: readonly string[] = [...addresses.keys()],
): string {
  const members = [...addresses.values()].filter(({ name }) => peers.includes(name));
  const lines = [
    'listeners.tcp.default = 5672',
    'loopback_users = none',
    'cluster_formation.peer_discovery_backend = classic_config',
    ...members.map(
      ({ erlangName }, at) => `cluster_formation.classic_config.nodes.${at + 1} = ${erlangName}`,
    ),
    ...formatPartitionLines(
      scenario.partitionHandling,
      (name) => addresses.get(name)?.erlangName ?? `rabbit@${name}`,
    ),
    ...formatSettingLines(scenario, config),
  ];
  return `${lines.join('\n')}\n`;
}

/** Lines of `rabbitmq.conf` for partition handling. `fullName` gives the Erlang name of a node. */
export function formatPartitionLines(
  handling: PartitionHandling,
  fullName: (name: string) => string,
): readonly string[] {
  const key = 'cluster_partition_handling';
  if (handling.kind !== 'pause_if_all_down') return [`${key} = ${handling.kind}`];
  return [
    `${key} = pause_if_all_down`,
    `${key}.pause_if_all_down.recover = ${handling.recover}`,
    ...handling.nodes.map((name, at) => `${key}.pause_if_all_down.nodes.${at + 1} = ${fullName(name)}`),
  ];
}

/**
 * The line of a setting whose value is a text from the user, without characters that would change its meaning: a line
 * break begins another setting, a hash begins a comment. An empty text gives no line.
 */
export function formatTextLine(key: string, text: string): readonly string[] {
  // RabbitMQ replaces $(<FILE) by the content of the file.
  const value = text
    .replaceAll(/[\p{Cc}\u2028\u2029]/gu, ' ')
    .replaceAll('#', '')
    .replace(/^\s*\$\(</, '(<')
    .trim();
  return value === '' ? [] : [`${key} = ${value}`];
}

/** Writes a share with a decimal point and without an exponent, as RabbitMQ requires. */
function formatDecimal(number: number): string {
  return number.toFixed(9).replace(/(\.\d+?)0+$/, '$1');
}

function toText(value: FieldValue): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

/**
 * Lines for settings that the simulator does not model. A setting that the version's `rabbitmq.conf` does not have
 * becomes a comment.
 */
function formatUnmodelledLines(
  { unmodelled }: BrokerConfig,
  { knows, version }: BrokerDialect,
): readonly string[] {
  return Object.entries(unmodelled).flatMap(([key, value]) => {
    const known = findUnmodelledKey(key);
    if (known === undefined) return [];
    if (!knows(known)) return [`# ${key}: not supported by RabbitMQ ${version}`];
    const isShare = known.needsDecimalPoint && Number.isFinite(Number(value));
    return formatTextLine(key, isShare ? formatDecimal(Number(value)) : toText(value));
  });
}

/** Lines for all other settings that have a place in `rabbitmq.conf`. */
export function formatSettingLines(
  scenario: Pick<Scenario, 'rabbitmq'>,
  config: BrokerConfig,
): readonly string[] {
  const dialect = chooseDialect(scenario);
  const memory = config.vmMemoryHighWatermark;
  const disk = config.diskFreeLimit;
  const walPrefix = getVersion(scenario.rabbitmq).footprint.walKeys;
  return [
    `heartbeat = ${toSeconds(config.heartbeatUs)}`,
    // RabbitMQ has no word for "never" here. A year is longer than any experiment.
    `consumer_timeout = ${toMilliseconds(config.consumerTimeoutUs ?? 31_536_000_000_000)}`,
    `max_message_size = ${config.maxMessageSizeBytes}`,
    `cluster_keepalive_interval = ${toMilliseconds(config.clusterKeepaliveIntervalUs)}`,
    memory.kind === 'relative'
      ? `vm_memory_high_watermark.relative = ${formatDecimal(memory.share)}`
      : `vm_memory_high_watermark.absolute = ${memory.bytes}`,
    disk.kind === 'relative'
      ? `disk_free_limit.relative = ${formatDecimal(disk.share)}`
      : `disk_free_limit.absolute = ${disk.bytes}`,
    ...Object.entries({
      total_memory_available_override_value: config.totalMemoryOverrideBytes,
      vm_memory_high_watermark_paging_ratio: config.pagingRatio && formatDecimal(config.pagingRatio),
      // A broker before 4.3 refuses to boot with the later names.
      ...Object.fromEntries(
        Object.entries(config.wal ?? {}).filter(
          ([key]) => key.startsWith(walPrefix) || key === 'raft.segment_max_entries',
        ),
      ),
    }).flatMap(([key, value]) => (value === undefined ? [] : [`${key} = ${value}`])),
    ...dialect.settingLines(config),
    ...formatUnmodelledLines(config, dialect),
  ];
}

/** Text of `advanced.config`, for settings that need Erlang terms. */
export function formatAdvancedConfig(
  { netTicktimeUs }: Pick<Scenario, 'netTicktimeUs'>,
  { channelOperationTimeoutUs, deadLetterConfirmTimeoutUs: confirmTimeoutUs, unmodelled }: BrokerConfig,
  shovels: readonly StaticShovel[] = [],
): string {
  const kernel = `{kernel, [{net_ticktime, ${toSeconds(netTicktimeUs)}}]}`;
  const settings = [
    `{channel_operation_timeout, ${toMilliseconds(channelOperationTimeoutUs)}}`,
    ...(confirmTimeoutUs === undefined
      ? []
      : [`{dead_letter_worker_publisher_confirm_timeout, ${toMilliseconds(confirmTimeoutUs)}}`]),
    ...Object.entries(unmodelled)
      .filter(([key]) => classifySetting(key).kind === 'advanced')
      .map(
        ([key, value]) => `{${key}, ${typeof value === 'string' ? formatStringTerm(value) : toText(value)}}`,
      ),
  ];
  const terms = [
    kernel,
    `{rabbit, [${settings.join(', ')}]}`,
    ...(shovels.length > 0 ? [formatShovelsTerm(shovels)] : []),
  ];
  return `[${terms.join(', ')}].\n`;
}

const atoms = new Set(['protocol', 'ack_mode']);
const typedTables = new Set(['arguments', 'consumer_args', 'headers']);

/** Erlang term for the application `rabbitmq_shovel`. */
function formatShovelsTerm(shovels: readonly StaticShovel[]): string {
  const each = shovels.map(
    ({ name, value }) => `{${formatAtom(name)}, ${formatProperties(value as FieldTable)}}`,
  );
  return `{rabbitmq_shovel, [{shovels, [${each.join(', ')}]}]}`;
}

function formatProperties(table: FieldTable): string {
  const given = Object.entries(table).filter(([, value]) => value !== undefined && value !== null);
  return `[${given.map(([key, value]) => `{${formatAtom(key)}, ${formatValue(key, value)}}`).join(', ')}]`;
}

function formatValue(key: string, value: FieldValue): string {
  if (key === 'uris') return `[${(Array.isArray(value) ? value : [value]).map(formatText).join(', ')}]`;
  if (key === 'declarations' && Array.isArray(value))
    return `[${value.map((one) => formatProperties(one as FieldTable).slice(1, -1)).join(', ')}]`;
  if (atoms.has(key) && typeof value === 'string') return formatAtom(value);
  if (typeof value === 'object' && value !== null)
    return typedTables.has(key)
      ? formatTypedTable(value as FieldTable)
      : formatProperties(value as FieldTable);
  return typeof value === 'string' ? formatBinary(value) : JSON.stringify(value);
}

/** An AMQP table as an Erlang term, with a type for each value. */
function formatTypedTable(table: FieldTable): string {
  const entries = Object.entries(table).map(([key, value]) => {
    if (typeof value === 'string') return `{${formatBinary(key)}, longstr, ${formatBinary(value)}}`;
    return `{${formatBinary(key)}, ${typeof value === 'boolean' ? 'bool' : 'signedint'}, ${JSON.stringify(value)}}`;
  });
  return `[${entries.join(', ')}]`;
}

const formatAtom = (name: string): string => `'${escapeErlang(name)}'`;
const formatText = (value: FieldValue): string => formatStringTerm(typeof value === 'string' ? value : '');
const formatBinary = (value: string): string => `<<"${escapeErlang(value)}"/utf8>>`;

function formatStringTerm(value: string): string {
  return `"${escapeErlang(value)}"`;
}

/** Escapes a text for Erlang. Letters, digits and plain signs stay; other characters become their code points. */
function escapeErlang(value: string): string {
  return value.replaceAll(/[^ !#-&(-[\]-~]/gu, (sign) => `\\x{${sign.codePointAt(0)!.toString(16)}}`);
}
