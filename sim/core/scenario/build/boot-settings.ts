/** Checks that each node can start with its settings, in its first version and in those that steps bring. */
import { describeSettingFix, findBootRefusals } from '../../../model/catalog/versions/boot-refusals.ts';
import type { Checker } from '../checks/checker.ts';
import type { ChaosRow, Scenario } from '../model.ts';
import { usesMqtt } from '../protocol-support.ts';
import type { Written } from '../schema/scenario.ts';
import { listNodes } from './written-nodes.ts';

/** A failed start is not simulated. So it is an error, or with `--allow-unmodelled` a caveat. */
export function checkBootSettings(
  checker: Checker,
  written: Written,
  { nodes, workloads, chaos }: Pick<Scenario, 'nodes' | 'workloads' | 'chaos'>,
): Pick<Scenario, 'bootCaveats'> {
  const messages = new Map<string, string>();
  // Without MQTT clients, the settings show whether the plugin runs.
  const runsMqtt = usesMqtt({ workloads }) || undefined;
  for (const [name, own, path] of listNodes(written)) {
    const messageBytes = nodes.find((node) => node.name === name)?.config.maxMessageSizeBytes;
    const settings = Object.entries({ ...written.config, ...own?.config }).map(([key, value]) => ({
      key,
      // A scenario may give this size a unit.
      value: String(key === 'max_message_size' ? messageBytes : value),
      path: own?.config?.[key] === undefined ? ['config', key] : [...path, 'config', key],
    }));
    for (const series of [own?.rabbitmq ?? checker.file.version.name, ...listLaterVersions(name, chaos)])
      for (const { setting, reason, ...fix } of findBootRefusals(series, settings, runsMqtt)) {
        const id = JSON.stringify(setting.path);
        if (messages.has(id)) continue;
        const message = `RabbitMQ ${series} will not start with ${setting.key}, because ${reason}`;
        const { remedy, line } = describeSettingFix(fix);
        const hint = line === undefined ? remedy : `${remedy}: set ${line.replace(' = ', ' to ')}`;
        messages.set(id, `${message}. The run assumes that it does.`);
        if (!checker.file.allowUnmodelled) checker.in(...setting.path).key.unmodelled(message, hint);
      }
  }
  return messages.size === 0 ? {} : { bootCaveats: [...new Set(messages.values())] };
}

function listLaterVersions(node: string, chaos: readonly ChaosRow[]): readonly string[] {
  return chaos.flatMap(({ action }) =>
    (action.verb === 'upgrade' || action.verb === 'start') && action.nodes.includes(node)
      ? (action.to ?? [])
      : [],
  );
}
