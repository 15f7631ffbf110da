/** The settings of brokers that run as Compose services. */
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
    ],
    advanced: configured('advanced'),
  };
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
