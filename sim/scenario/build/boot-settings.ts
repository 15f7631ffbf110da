/** Checks that each node can start with its settings, in its first version and in those that steps bring. */
import {
  describeSettingFix,
  findBootRefusals,
  findImpactIfAccepted,
} from '../../catalog/versions/boot-refusals.ts';
import type { Checker } from '../checks/checker.ts';
import { findClusterKey } from '../clusters.ts';
import type { Scenario } from '../model.ts';
import { usesMqtt } from '../protocol-support.ts';
import type { Written } from '../schema/scenario.ts';
import { listLaterReleases } from '../series.ts';
import { listNodes } from './written-nodes.ts';

type BootFacts = Pick<
  Scenario,
  'nodes' | 'workloads' | 'chaos' | 'proxies' | 'statefulSet' | 'statedRelease'
>;

/** A failed start is not simulated. So it is an error, or with `--allow-unmodelled` a caveat. */
export function checkBootSettings(
  checker: Checker,
  written: Written,
  facts: BootFacts,
): Pick<Scenario, 'bootCaveats'> {
  const { nodes, chaos, statefulSet, statedRelease } = facts;
  const messages = new Map<string, string>();
  const warned = new Set<string>();
  const mqttClusters = listMqttClusters(facts);
  for (const [name, own, path] of listNodes(written)) {
    const messageBytes = nodes.find((node) => node.name === name)?.config.maxMessageSizeBytes;
    const settings = Object.entries({ ...written.config, ...own?.config }).map(([key, value]) => ({
      key,
      // A scenario may give this size a unit.
      value: String(key === 'max_message_size' ? messageBytes : value),
      path: own?.config?.[key] === undefined ? ['config', key] : [...path, 'config', key],
    }));
    // Without MQTT clients, the settings show whether the plugin runs.
    const runsMqtt = mqttClusters.has(findClusterKey(nodes, name)) || undefined;
    const series = own?.rabbitmq ?? checker.file.version.name;
    const first = statedRelease?.startsWith(`${series}.`) === true ? statedRelease : series;
    const isPod = statefulSet !== undefined && path[0] === 'nodes';
    for (const release of [first, ...listLaterReleases(chaos, { name, isPod })])
      for (const { setting, reason, ...fix } of findBootRefusals(release, settings, runsMqtt)) {
        const id = JSON.stringify(setting.path);
        if (messages.has(id)) continue;
        const message = `RabbitMQ ${release} will not start with ${setting.key}, because ${reason}`;
        const { remedy, line } = describeSettingFix(fix);
        const hint = line === undefined ? remedy : `${remedy}: set ${line.replace(' = ', ' to ')}`;
        messages.set(id, `${message}. The run assumes that it does.`);
        if (!checker.file.allowUnmodelled) checker.in(...setting.path).key.unmodelled(message, hint);
      }
    for (const setting of settings) {
      const id = JSON.stringify(setting.path);
      const impact = findImpactIfAccepted(setting);
      if (impact === undefined || messages.has(id) || warned.has(id)) continue;
      warned.add(id);
      checker
        .in(...setting.path)
        .warn(`RabbitMQ ${first} accepts this value, but ${impact}`, 'this is not simulated');
    }
  }
  return messages.size === 0 ? {} : { bootCaveats: [...new Set(messages.values())] };
}

/** The keys of the clusters to which MQTT clients connect. */
function listMqttClusters({ nodes, workloads, proxies }: BootFacts): ReadonlySet<string> {
  const hosts = workloads
    .filter((workload) => usesMqtt({ workloads: [workload] }))
    .flatMap(({ via }) =>
      via.flatMap(({ name }) => proxies.find((proxy) => proxy.name === name)?.servers ?? name),
    );
  return new Set(hosts.map((host) => findClusterKey(nodes, host)));
}
