/** The settings of brokers that run as Compose services. */
import { formatNounWithNames } from '../../../../text/phrases.ts';
import { noteGap } from '../../cluster/unread-settings.ts';
import { readTicktimeS } from '../../cluster/cluster-rows.ts';
import type { ConfSetting } from '../../cluster/conf-file.ts';
import { isNodeSetting, buildNodeSetting, type YamlSettings } from '../../cluster/yaml-settings.ts';
import { joins } from '../../kubernetes/manifests/clustering.ts';
import type { ServiceBroker } from './service-broker.ts';

/** The services are the nodes, whichever nodes their configuration lists. */
export function composeSettings(
  brokers: readonly ServiceBroker[],
): Required<Pick<YamlSettings, 'conf' | 'advanced'>> & Pick<YamlSettings, 'memoryBytes'> {
  const images = new Map(brokers.flatMap(({ nodes, imageName }) => nodes.map((node) => [node, imageName])));
  const ticktimesS = new Map(
    brokers.flatMap(({ nodes, configuration: { conf, advanced } }) =>
      nodes.map((node) => [node, readTicktimeS([...conf, ...advanced])]),
    ),
  );
  const haveOneTicktime = new Set(ticktimesS.values()).size === 1;
  const configured = (key: 'conf' | 'advanced'): readonly ConfSetting[] =>
    brokers.flatMap(({ configuration }) => configuration[key]).filter((setting) => !isNodeSetting(setting));
  const limits = brokers.flatMap(({ memoryBytes }) => memoryBytes ?? []);
  return {
    memoryBytes: limits.length === 0 ? undefined : Math.min(...limits),
    conf: [
      ...[...images].map(([node, image], at) => ({
        ...buildNodeSetting(at, node, image),
        ...(!haveOneTicktime && { ticktimeS: ticktimesS.get(node) }),
      })),
      ...configured('conf'),
      ...noteDifferentStrategies(brokers),
    ],
    advanced: configured('advanced'),
  };
}

/** A scenario has one strategy for all nodes. */
function noteDifferentStrategies(brokers: readonly ServiceBroker[]): readonly ConfSetting[] {
  const key = 'cluster_partition_handling';
  const strategies = brokers.flatMap(
    ({ configuration: { conf, advanced } }) =>
      [...conf, ...advanced].findLast((each) => each.key === key)?.value ?? [],
  );
  const what = `the different values of ${key} among the services`;
  return new Set(strategies).size > 1
    ? [noteGap({ what, location: brokers[0]!.broker.location, hides: 'value', key })]
    : [];
}

/** A sentence if only some of the brokers start without a profile, or if they need different ones. */
export function describeProfiles(brokers: readonly ServiceBroker[]): string | undefined {
  if (new Set(brokers.map(({ profiles }) => profiles.join())).size === 1) return undefined;
  const optional = brokers.filter(({ profiles }) => profiles.length > 0);
  const names = optional.map(({ broker }) => broker.name);
  const profiles = [...new Set(optional.flatMap((each) => each.profiles))];
  return `Compose starts ${formatNounWithNames('service', names)} only with ${formatNounWithNames('profile', profiles)}.`;
}

/** True if a setting, a variable or a start command makes the brokers join each other. */
export function isJoined(brokers: readonly ServiceBroker[]): boolean {
  return brokers.some(
    ({ configuration: { conf, advanced }, startText }) =>
      [...conf, ...advanced].some(({ key }) =>
        /^(?:cluster_formation\.|autocluster|rabbitmq_clusterer)/.test(key),
      ) ||
      joins.test(startText) ||
      /^RABBITMQ_CLUSTER_NODE_NAME=/m.test(startText),
  );
}
