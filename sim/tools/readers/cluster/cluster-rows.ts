/** Turns the settings of a cluster into rows of a scenario. */
import { isBareUnit } from '../../../catalog/versions/settings/sizes.ts';
import type { Data } from '../../../scenario/text/document.ts';
import { describeRelease } from '../../../catalog/versions/releases.ts';
import type { ConfSetting } from './conf-file.ts';
import { DraftRow } from './row.ts';
import { parseImageVersion, type VersionNumber, formatVersion } from './broker-version.ts';
import { isWithheld } from './allowed-settings.ts';

/** Default of RabbitMQ for `net_ticktime`, in seconds. */
const defaultTicktimeS = 60;

export interface ClusterSettings {
  readonly clusterName: string | null;
  /** Nodes in `cluster_formation.classic_config`; empty if it lists none. */
  readonly nodes: readonly string[];
  /** Versions of single nodes, as far as the files give them. */
  readonly versions: ReadonlyMap<string, VersionNumber>;
  /** The longest `net_ticktime` of any node. */
  readonly netTicktimeS: number;
  /** The nodes whose `net_ticktime` is not that of `top`. */
  readonly ownTicktimesS: ReadonlyMap<string, number>;
  readonly top: readonly DraftRow[];
  readonly config: readonly DraftRow[];
  readonly advanced: readonly DraftRow[];
  readonly shovels: readonly DraftRow[];
  /** Settings that a scenario cannot express, as comments. */
  readonly others: readonly DraftRow[];
}

const nodeOfClassicConfig = /^cluster_formation\.classic_config\.nodes\.[^.]+$/;
const nodeToPause = /^cluster_partition_handling\.pause_if_all_down\.nodes\.[^.]+$/;
const recover = 'cluster_partition_handling.pause_if_all_down.recover';
const informationUnits =
  /^(?:vm_memory_high_watermark\.absolute|disk_free_limit\.absolute|mirroring_sync_max_throughput)$/;

/** The `net_ticktime` that these settings give a node, in seconds. The last one counts. */
export function readTicktimeS(settings: readonly ConfSetting[]): number {
  const { value = '' } = settings.findLast(({ key }) => key === 'net_ticktime') ?? {};
  return /^[1-9]\d{0,5}$/.test(value) ? Number(value) : defaultTicktimeS;
}

/** Turns settings into rows. `version` is the version of the brokers; null if no file gives it. */
export function translateSettings(
  settings: readonly ConfSetting[],
  version: VersionNumber | null,
): ClusterSettings {
  const findValue = (wanted: string): string | null =>
    settings.find(({ key }) => key === wanted)?.value ?? null;
  const findValues = (...patterns: readonly RegExp[]): string[] =>
    settings.filter(({ key }) => patterns.some((one) => one.test(key))).map(({ value }) => value);
  const short = createNameShortener(findValues(nodeOfClassicConfig, nodeToPause));
  const ticktime = findValue('net_ticktime');
  const usualTicktimeS = readTicktimeS(settings);
  const ownTicktimesS = new Map(
    settings.flatMap(({ value, ticktimeS = usualTicktimeS }) =>
      ticktimeS === usualTicktimeS ? [] : [[short(value), ticktimeS] as const],
    ),
  );
  const handling = findValue('cluster_partition_handling') ?? 'ignore';
  const waited = findValues(nodeToPause).map(short);
  const pauseIfAllDown = { pause_if_all_down: { nodes: waited, recover: findValue(recover) ?? 'ignore' } };
  const isPauseIfAllDown = handling === 'pause_if_all_down';
  const elsewhere = (key: string): boolean =>
    ['net_ticktime', 'cluster_partition_handling', 'cluster_name'].includes(key) ||
    nodeOfClassicConfig.test(key) ||
    (isPauseIfAllDown && (key === recover || nodeToPause.test(key)));
  return {
    clusterName: isWithheld(findValue('cluster_name')) ? null : findValue('cluster_name'),
    nodes: findValues(nodeOfClassicConfig).map(short),
    versions: new Map(
      settings.flatMap(({ value, image = '' }) => {
        const own = parseImageVersion(image);
        return own === null ? [] : [[short(value), own] as const];
      }),
    ),
    netTicktimeS: Math.max(usualTicktimeS, ...ownTicktimesS.values()),
    ownTicktimesS,
    top: [
      DraftRow.setting('net_ticktime', `${ticktime ?? String(defaultTicktimeS)}s`),
      DraftRow.setting('cluster_partition_handling', isPauseIfAllDown ? pauseIfAllDown : handling),
    ],
    config: settings
      .filter(isOfConf)
      .filter(({ key }) => !elsewhere(key))
      .flatMap((setting) => buildConfigRows(setting, version, findValue)),
    advanced: settings
      .filter(({ isAdvanced }) => isAdvanced === true)
      .map(({ key, value }) => DraftRow.setting(key, parseSettingValue(value), '  ')),
    shovels: settings.flatMap(({ shovel }) => (shovel === undefined ? [] : [DraftRow.fromList(shovel)])),
    others: settings.flatMap(({ remark }) => (remark === undefined ? [] : [DraftRow.comment(remark, '')])),
  };
}

/** Returns the function that shortens node names: `rabbit@a` becomes `a`, unless nodes share a host. */
function createNameShortener(fullNames: readonly string[]): (fullName: string) => string {
  const host = (name: string): string => name.slice(name.indexOf('@') + 1);
  const isShared = new Set(fullNames.map(host)).size < new Set(fullNames).size;
  return (name) => (isShared ? name.replace('@', '.') : host(name));
}

function isOfConf({ isAdvanced, shovel, remark }: ConfSetting): boolean {
  return isAdvanced !== true && shovel === undefined && remark === undefined;
}

/** Returns a setting as this version of RabbitMQ reads it. A comment says so if versions read it differently. */
function buildConfigRows(
  { key, value }: ConfSetting,
  version: VersionNumber | null,
  getValue: (key: string) => string | null,
): readonly DraftRow[] {
  const limits = version === null ? null : describeRelease(formatVersion(version)).limits;
  const [, limit] = /^(.*)\.relative$/.exec(key) ?? [];
  if (limit !== undefined && limits?.preferred === 'absolute')
    if (getValue(`${limit}.absolute`) !== null)
      return [DraftRow.comment(`${key} ${value}: the absolute limit takes precedence`)];
  if (!informationUnits.test(key) || !isBareUnit(value))
    return [DraftRow.setting(key, parseSettingValue(value), '  ')];
  const decimal = `${value.toUpperCase()}B`;
  const binary = `${value.toUpperCase()}iB`;
  const row = DraftRow.setting(key, limits?.bareUnit === 1_000 ? decimal : binary, '  ');
  const remark = `${value} means ${binary} up to RabbitMQ 3.12 and ${decimal} in later versions`;
  return version === null ? [DraftRow.comment(remark), row] : [row];
}

function parseSettingValue(text: string): Data {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^(?:0|[1-9]\d{0,14})(?:\.\d{1,9})?$/.test(text) ? Number(text) : text;
}
