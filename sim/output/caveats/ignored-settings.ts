/** The caveats about settings, plugins and new features that a run went without. */
import { findPlugin } from '../../catalog/versions/plugins.ts';
import { findNewFeature } from '../../catalog/versions/new-features.ts';
import { compareVersions } from '../../catalog/versions/versions.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listSeries } from '../../scenario/series.ts';
import { listOwnHeaders } from '../../scenario/workload-roles.ts';
import { list, formatNumber, chooseVerb } from '../../text/phrases.ts';

const NAMED_MAX = 6;

export function listPluginCaveats({ pluginParts = [] }: Pick<Scenario, 'pluginParts'>): readonly string[] {
  return [...groupBy(pluginParts, ({ kind, name }) => findPlugin(kind, name))].map(([plugin, parts]) => {
    const names = [...new Set(parts.map(({ name }) => name))];
    return plugin?.lack === undefined
      ? `Not modelled: ${list(names)}, which had no effect on this run.`
      : `Not modelled: the plugin ${plugin.name} (${names.join(', ')}). In this run, ${plugin.lack}.`;
  });
}

export function listNewFeatureCaveats(
  scenario: Pick<Scenario, 'rabbitmq' | 'nodes' | 'chaos' | 'workloads'>,
): readonly string[] {
  const used = scenario.workloads.flatMap((workload) => {
    const headers = listOwnHeaders(workload).flatMap((table) => Object.keys(table));
    return [
      findNewFeature('protocol', workload.protocol?.name ?? ''),
      ...headers.map((name) => findNewFeature('header', name)),
    ];
  });
  const series = listSeries(scenario);
  return [...new Set(used)]
    .filter((feature) => feature !== undefined)
    .filter(({ since }) => series.some((each) => compareVersions(each, since) >= 0))
    .map(({ title, since, lack }) => `Not modelled: ${title} of RabbitMQ ${since}. In this run, ${lack}.`);
}

/** Names the settings, but never their values, which can be secrets. */
export function listIgnoredSettingsCaveats({ nodes }: Pick<Scenario, 'nodes'>): readonly string[] {
  const keys = listIgnoredSettings(nodes);
  if (keys.length === 0) return [];
  const more = keys.length > NAMED_MAX ? [`${formatNumber(keys.length - NAMED_MAX)} more`] : [];
  return [
    `The ${chooseVerb(keys, 'setting', 'settings')} ${list([...keys.slice(0, NAMED_MAX), ...more])} ${chooseVerb(keys, 'is', 'are')} not modelled, and had no effect on this run.`,
  ];
}

function listIgnoredSettings(nodes: Scenario['nodes']): readonly string[] {
  return [...new Set(nodes.flatMap(({ config }) => Object.keys(config.unmodelled)))].toSorted();
}

/** The names of the settings and of the parts of plugins that `--allow-unmodelled` has let through. */
export function listUnmodelledNames({ nodes, pluginParts = [], bootCaveats }: Scenario): readonly string[] {
  const ofBoot = bootCaveats === undefined ? [] : ['a setting with which RabbitMQ would not start'];
  return [...ofBoot, ...new Set([...listIgnoredSettings(nodes), ...pluginParts.map(({ name }) => name)])];
}
