/**
 * Settings of a node as files for RabbitMQ: `rabbitmq.conf` in its spelling and units, and `advanced.config` for
 * settings that need Erlang terms. The laboratory adds settings so that several brokers fit on a small machine. No rule
 * depends on these.
 */
import { classifySetting } from '../../scenario/queries/classify-setting.ts';
import { formatAdvancedTerms, formatConfLines } from '../../scenario/generators/format-conf.ts';
import type { BrokerConfig, FieldTable, FieldValue, Scenario, StaticShovel } from '../../scenario/model.ts';
import type { NodeAddress } from './addresses.ts';

const toSeconds = (us: number): number => Math.round(us / 1_000_000);

/** Text of `rabbitmq.conf` for a node. `addresses`: its cluster. `peers`: where an empty node looks for a cluster. */
export function formatRabbitmqConf(
  scenario: Pick<Scenario, 'partitionHandling' | 'rabbitmq'>,
  config: BrokerConfig,
  addresses: ReadonlyMap<string, NodeAddress>,
  peers: readonly string[] = [...addresses.keys()],
): string {
  const lines = [
    'listeners.tcp.default = 5672',
    'loopback_users = none',
    ...formatConfLines(scenario, config, {
      clusterName: config.clusterName ?? '',
      peers: [...addresses.keys()].filter((name) => peers.includes(name)),
      toErlangName: (name) => addresses.get(name)?.erlangName ?? `rabbit@${name}`,
    }),
  ];
  return `${lines.join('\n')}\n`;
}

/** Text of `advanced.config`, for settings that need Erlang terms. */
export function formatAdvancedConfig(
  { netTicktimeUs }: Partial<Pick<Scenario, 'netTicktimeUs'>>,
  config: BrokerConfig,
  shovels: readonly StaticShovel[] = [],
): string {
  const settings = [
    ...formatAdvancedTerms(config),
    ...Object.entries(config.unmodelled)
      .filter(([key]) => classifySetting(key).kind === 'advanced')
      .map(
        ([key, value]) =>
          `{${key}, ${typeof value === 'string' ? formatStringTerm(value) : JSON.stringify(value)}}`,
      ),
  ];
  const terms = [
    ...(netTicktimeUs === undefined ? [] : [`{kernel, [{net_ticktime, ${toSeconds(netTicktimeUs)}}]}`]),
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
