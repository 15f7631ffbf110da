/** The settings that a known Helm chart gives its nodes, in the order in which the chart writes them. */
import { parseInformationUnit } from '../../../catalog/versions/settings/sizes.ts';
import { describeChart } from '../../../inputs/manifests/chart-versions.ts';
import { Part } from '../../../inputs/manifests/part.ts';
import { toMap } from '../../../scenario/text/document.ts';
import type { ChartValues } from '../kubernetes/manifests/chart-values.ts';
import { readEnvironment } from '../kubernetes/manifests/variables.ts';
import { readAdvancedConfig } from './advanced-config.ts';
import { parseImageVersion } from './broker-version.ts';
import type { ConfSetting } from './conf-file.ts';
import { readConfTemplate } from './conf-template.ts';
import { applyEnvironment, type ConfiguredSettings } from './node-environment.ts';
import { noteMountedSettings, noteUnreadSource, noteUnreadVariables } from './unread-settings.ts';
import { readEmbedded } from './yaml-settings.ts';

/** `resources` may have the ConfigMaps and Secrets from which variables take their values. */
export function readChartSettings(
  chart: ChartValues,
  image: string,
  resources: readonly Part[],
): ConfiguredSettings {
  const { values } = chart;
  const container = Part.made({}, values).replaceField(
    'env',
    values.get('extraEnvVars') ?? values.get('env'),
  );
  const unread = [
    ...['extraEnvVarsCM', 'extraEnvVarsSecret']
      .flatMap((key) => findNamed(values, key) ?? [])
      .map(({ text, place }) => noteUnreadVariables(`the variables in "${text}"`, place)),
    ...noteMountedSettings(values.itemsAt('extraVolumeMounts')),
  ];
  return applyEnvironment(readFiles(chart, image), { ...readEnvironment(container, resources), unread });
}

function readFiles(chart: ChartValues, image: string): ConfiguredSettings {
  const { maker, values } = chart;
  const data = toMap(values.data);
  if (maker === 'groundhog2k')
    return {
      conf: [
        ...readWatermark(values.get('options', 'memoryHighWatermark')),
        ...readConfTemplate(values.get('customConfig'), data),
      ],
      advanced: readTerms(values.get('customAdvancedConfig')),
    };
  if (maker === 'cloudpirates')
    return {
      conf: [
        ...readWatermark(values.get('config', 'memoryHighWatermark')),
        ...readConfTemplate(values.get('config', 'extraConfiguration'), data),
      ],
      advanced: readTerms(values.get('config', 'advancedConfiguration')),
    };
  const [main, extra, advanced] = ['configuration', 'extraConfiguration', 'advancedConfiguration'].map(
    (key) => {
      const secret = findNamed(values, `${key}ExistingSecret`);
      return secret && [noteUnreadSource(`the Secret "${secret.text}"`, secret.place)];
    },
  );
  return {
    conf: [...(main ?? readBitnamiConf(chart, image)), ...(extra ?? [])],
    advanced: advanced ?? readTerms(values.get('advancedConfiguration')),
  };
}

function findNamed(values: Part, key: string): Part | null {
  return values.textAt(key) === '' ? null : values.get(key);
}

function readTerms(part: Part | null): readonly ConfSetting[] {
  return part === null ? [] : readEmbedded(part, readAdvancedConfig);
}

/** `configuration` replaces the chart's template, so the other values count only where it refers to them. */
function readBitnamiConf(chart: ChartValues, image: string): readonly ConfSetting[] {
  const { values } = chart;
  const own = findNamed(values, 'configuration');
  const data = toMap(values.data);
  const known = { ...data, clustering: { enabled: true, ...toMap(data['clustering']) } };
  const handling = values.textAt('clustering', 'partitionHandling') || 'autoheal';
  const parts: readonly (readonly [reference: RegExp, settings: readonly ConfSetting[]])[] = [
    // The chart's comments name the strategies with dashes.
    [/\.partitionHandling/, [{ key: 'cluster_partition_handling', value: handling.replaceAll('-', '_') }]],
    [/\.Values\.queue_\w+_locator/, [buildLocatorSetting(chart, image)]],
    [
      /\.memoryHighWatermark|rabbitmq\.toBytes/,
      [...readWatermark(values.get('memoryHighWatermark')), ...readPassedOnLimit(values)],
    ],
  ];
  const extra = /\.Values\.extraConfiguration\b/;
  const isUsed = (reference: RegExp): boolean => own === null || reference.test(own.text);
  const references = [extra, ...parts.map(([reference]) => reference)];
  return [
    ...parts.flatMap(([reference, settings]) => (isUsed(reference) ? settings : [])),
    ...readConfTemplate(own, known, (line) => references.some((reference) => reference.test(line))),
    ...(isUsed(extra) ? readConfTemplate(values.get('extraConfiguration'), known) : []),
  ];
}

const FIRST_OF_4 = 4_000;

/** Without the exact version of Bitnami's chart, images of 4.x are taken to come with the newer key. */
function buildLocatorSetting({ values, version }: ChartValues, image: string): ConfSetting {
  const exact = /^v?\d+\.\d+\.\d+$/.exec(version?.text ?? '')?.[0];
  const isNewer =
    exact === undefined
      ? (parseImageVersion(image) ?? 0) >= FIRST_OF_4
      : describeChart(exact).writesLeaderLocator;
  const old = values.textAt('queue_master_locator');
  if (!isNewer) return { key: 'queue_master_locator', value: old || 'min-masters' };
  return { key: 'queue_leader_locator', value: old || values.textAt('queue_leader_locator') || 'balanced' };
}

/** With its watermark enabled, Bitnami's chart tells RabbitMQ the memory limit of the container. */
function readPassedOnLimit(values: Part): readonly ConfSetting[] {
  const bytes = parseInformationUnit(values.textAt('resources', 'limits', 'memory'), 1_000);
  if (bytes === undefined || values.textAt('memoryHighWatermark', 'enabled') !== 'true') return [];
  return [{ key: 'total_memory_available_override_value', value: String(bytes) }];
}

function readWatermark(limit: Part | null): readonly ConfSetting[] {
  if (limit?.textAt('enabled') !== 'true') return [];
  const kind = limit.textAt('type') || 'relative';
  return [{ key: `vm_memory_high_watermark.${kind}`, value: limit.textAt('value') || '0.4' }];
}
