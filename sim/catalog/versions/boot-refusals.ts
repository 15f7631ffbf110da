/** The settings of `rabbitmq.conf` with which a node does not start (U-HAZ-19). */
import { brings, findSettingChange, type SettingChange } from './changes.ts';
import { getVersion, knownVersions } from './versions.ts';

interface ConfLine {
  readonly key: string;
  readonly value: string;
}

interface FatalSetting<Line> extends Pick<SettingChange, 'instead'> {
  readonly kind: 'refused_setting' | 'mqtt_packet_size';
  readonly setting: Line;
  /** A clause that can follow "because". */
  readonly reason: string;
  /** A line to add, if the setting itself can stay. */
  readonly addition?: string;
}

const MESSAGE_KEY = 'max_message_size';
const PACKET_KEY = 'mqtt.max_packet_size_authenticated';

/** A series without a patch number stands for its last release. By default, `runsMqtt` follows from the settings. */
export function findBootRefusals<Line extends ConfLine>(
  release: string,
  settings: readonly Line[],
  runsMqtt = enablesMqtt(settings),
): readonly FatalSetting<Line>[] {
  const [series, patch] = splitRelease(release);
  const step = { from: knownVersions[0]!, to: series };
  const removed = settings.flatMap((setting): readonly FatalSetting<Line>[] => {
    const change = findSettingChange(step, setting.key, setting.value);
    if (change?.becomes !== 'refused' || patch < (change.firstPatches?.[series] ?? 0)) return [];
    const reason =
      change.value === undefined ? 'this setting has been removed' : 'this value is no longer accepted';
    return [{ kind: 'refused_setting', setting, reason, instead: change.instead }];
  });
  const comparesLimits = runsMqtt && brings(step, 'mqttPacketsFitMessages');
  return comparesLimits ? [...removed, ...findOversizedPackets(series, settings)] : removed;
}

function splitRelease(release: string): readonly [series: string, patch: number] {
  const [major, minor, patch] = release.split('.');
  return [`${major}.${minor}`, Number(patch ?? Infinity)];
}

/** The impact of a setting that later releases refuse for that reason; undefined if there is none. */
export function findImpactIfAccepted({ key, value }: ConfLine): string | undefined {
  return findSettingChange({ from: knownVersions[0]!, to: knownVersions.at(-1)! }, key, value)
    ?.impactIfAccepted;
}

/** Without an `enabled_plugins` file, MQTT settings imply that the plugin is in use. */
function enablesMqtt(settings: readonly ConfLine[]): boolean {
  const plugins = settings.findLast(({ key }) => key === 'enabled_plugins');
  return plugins === undefined
    ? settings.some(({ key }) => key.startsWith('mqtt.'))
    : /\brabbitmq_(?:web_)?mqtt\b/.test(plugins.value);
}

function findOversizedPackets<Line extends ConfLine>(
  series: string,
  settings: readonly Line[],
): readonly FatalSetting<Line>[] {
  const message = settings.findLast(({ key }) => key === MESSAGE_KEY);
  const packet = settings.findLast(({ key }) => key === PACKET_KEY);
  const messageBytes = Number(message?.value ?? getVersion(series).defaults.maxMessageSizeBytes);
  const packetBytes = Number(packet?.value ?? getVersion(series).defaultMqttPacketBytes);
  const setting = packet ?? message;
  // False, too, for a value that is filled in later.
  const isOversized = packetBytes > messageBytes;
  if (setting === undefined || !isOversized) return [];
  return [
    {
      kind: 'mqtt_packet_size',
      setting,
      reason: `the MQTT packet limit (${packetBytes} bytes) exceeds the message size limit (${messageBytes} bytes)`,
      addition: packet === undefined ? `${PACKET_KEY} = ${messageBytes}` : `${MESSAGE_KEY} = ${packetBytes}`,
    },
  ];
}

/** What to do about a setting that is refused or idle: a clause in the imperative, and the line to copy. */
export function describeSettingFix({
  instead,
  addition,
}: Pick<FatalSetting<ConfLine>, 'instead' | 'addition'>): {
  readonly remedy: string;
  readonly line?: string;
} {
  if (addition !== undefined) return { remedy: 'align the two limits', line: addition };
  if (instead === undefined) return { remedy: 'remove this line' };
  return typeof instead === 'string'
    ? { remedy: 'replace this line', line: instead }
    : { remedy: `replace this line with ${instead.words}` };
}
