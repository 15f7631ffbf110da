/** Adapts the standard lines of a fix for pods to one cluster. */
import { describeChart } from '../../../inputs/manifests/chart-versions.ts';
import type { RemedyLine } from '../../../output/fix-text/manifest-lines.ts';
import { spellOutPreset } from '../../readers/kubernetes/manifests/bitnami.ts';
import type { FoundSet } from '../../readers/kubernetes/manifests/found-set.ts';
import type { PodFinding } from './check-pods.ts';

const UNKNOWN_PORT = 'the port of your AMQP listener';

type PodFixSettings = ReadonlyMap<string, string>;

/** The port on which the broker accepts AMQP clients; null if it is the usual one. */
function findOtherAmqpPort({ home }: FoundSet, settings: PodFixSettings): string | null {
  // The only value of `listeners.tcp` is `none`.
  const isTlsOnly = settings.has('listeners.tcp') || home.textAt('tls', 'disableNonTLSListeners') === 'true';
  const ports = [...settings]
    .filter(([key]) => key.startsWith(isTlsOnly ? 'listeners.ssl.' : 'listeners.tcp.'))
    .map(([, value]) => /(?:^|:)(\d+)$/.exec(value)?.[1] ?? UNKNOWN_PORT);
  if (!isTlsOnly) return ports.includes('5672') ? null : (ports[0] ?? null);
  return ports[0] ?? /^\d+$/.exec(home.textAt('containerPorts', 'amqpTls'))?.[0] ?? '5671';
}

/** Null unless the changes have a key that this version of Bitnami's chart does not read. */
function adviseChartUpgrade({ dialect, keys }: FoundSet, changes: readonly string[]): string | null {
  const version = keys.find(({ key }) => key === 'chart')?.value;
  if (dialect !== 'bitnami' || typeof version !== 'string') return null;
  const { supportedKeys, firstVersionWith } = describeChart(version);
  const key = changes
    .flatMap((line) => /^[a-z]\w*(?=: )/.exec(line) ?? [])
    .find((each) => !supportedKeys.has(each));
  if (key === undefined) return null;
  const first = firstVersionWith.get(key);
  const reason = `because version ${version} of the chart does not read ${key}`;
  return first === undefined
    ? `a patch of the rendered manifest, ${reason}`
    : `the chart in version ${first} or later, ${reason}`;
}

/** The lines get the cluster's name, its listener, its preset, and its key in a parent chart. */
export function fitChanges(
  { remedy, changes, remedyLines }: PodFinding,
  set: FoundSet,
  settings: PodFixSettings,
): readonly RemedyLine[] {
  // Members of a cluster need different hostnames.
  if (remedy === 'host-names' && set.dialect === 'Deployment')
    return [{ syntax: 'yaml', text: `hostname: ${set.name}` }];
  const upgrade = remedy === 'budget-selector' ? null : adviseChartUpgrade(set, changes);
  if (upgrade !== null) return [{ syntax: 'words', text: upgrade }];
  const port = findOtherAmqpPort(set, settings);
  const preset = set.memoryLimit?.preset;
  const lines = remedyLines
    .map((line) =>
      preset && line.text.startsWith('resources:') ? { ...line, text: spellOutPreset(preset) } : line,
    )
    .map((line) => (port === null ? line : replacePort(line, port)));
  const areValues = remedy !== 'budget-selector' && lines.every(({ text }) => /^[a-z]\w*: [^#]*$/.test(text));
  if (set.parentKey === undefined || !areValues) return lines;
  const text = `${set.parentKey}: { ${lines.map((line) => line.text).join(', ')} }`;
  const hasPlaceholder = lines.some((line) => line.hasPlaceholder);
  return [{ syntax: 'yaml', text, ...(hasPlaceholder && { hasPlaceholder }) }];
}

function replacePort(line: RemedyLine, port: string): RemedyLine {
  const text = line.text.replace(/port: (?:amqp|5672)/, `port: ${port}`);
  return text === line.text
    ? line
    : { ...line, text, ...(port === UNKNOWN_PORT && { hasPlaceholder: true }) };
}
