/** Builds each node with its settings and hardware. */
import type { BrokerConfig } from '../model.ts';
import type { NodeSpec } from '../model-parts.ts';
import type { Written } from '../schema/scenario.ts';
import { onStore, convertSettings, getVersion, type Version } from '../../catalog/versions/versions.ts';
import type { Checker } from '../checks/checker.ts';
import { buildHardware } from './hardware.ts';
import type { WrittenStatefulSet } from '../../kubernetes/written.ts';
import { choosePodDiscovery } from '../../catalog/versions/in-kubernetes.ts';
import { listNodes, findWrittenSet } from './written-nodes.ts';
import {
  applyAdvancedConfig,
  buildBrokerConfig,
  addCleanupBackend,
  DISCOVERY_BACKEND,
  isBackend,
  isKubernetes,
} from './config.ts';
import { DEFAULT_COOKIE } from '../values/default-cookie.ts';
import { readImageRelease, findRelease } from '../series.ts';
import { applyFormerDefaults } from '../../catalog/versions/old-releases/releases.ts';
import { checkFormation, checkWrittenNodes } from './check-nodes.ts';
import { checkTicktime, findLongestTicktimeUs } from './cluster.ts';

export function buildNodes(checker: Checker, written: Written, statedRelease?: string): readonly NodeSpec[] {
  const nodes = buildNodeSpecs(checker, written, { rabbitmq: written.rabbitmq, statedRelease });
  if (!checker.in('nodes').isIncomplete) checkFormation(checker, nodes);
  return nodes;
}

function buildNodeSpecs(
  checker: Checker,
  written: Written,
  stated: Parameters<typeof findRelease>[0],
): readonly NodeSpec[] {
  const version = applyFormerDefaults(checker.file.version, findRelease(stated));
  const advanced = applyAdvancedConfig(
    checker.in('advanced_config'),
    written.advanced_config,
    version.defaults,
  );
  const set = findWrittenSet(written);
  const { [DISCOVERY_BACKEND]: backend, ...others } = written.config;
  // Pods look for each other in every version.
  const isOfPods = set !== undefined && isBackend(backend);
  const config = buildBrokerConfig(checker.in('config'), isOfPods ? others : written.config, advanced);
  checkWrittenNodes(checker, written);
  const longestTicktimeUs = findLongestTicktimeUs(written);
  return listNodes(written).map((entry) => {
    const [name, settings, path] = entry;
    const place = checker.in(...path);
    const base =
      settings?.rabbitmq === written.rabbitmq ? config : convertConfig(version, settings?.rabbitmq, config);
    const own = addDiscovery(
      written,
      version,
      name,
      addCleanupBackend(
        buildBrokerConfig(place.in('config'), settings?.config ?? {}, base),
        { ...written.config, ...settings?.config },
        set !== undefined && path[0] === 'nodes',
      ),
    );
    const looksForCluster = own.discovery?.nodes.includes(name) === true;
    if (settings?.clustered === false && !settings.running && !looksForCluster && set === undefined)
      place.in('running').key.problem('an unclustered node must be running at the start');
    checkTicktime(place, settings?.net_ticktime);
    const netTicktimeUs = settings?.net_ticktime ?? written.net_ticktime;
    return {
      name,
      ...(settings?.rabbitmq !== undefined && { rabbitmq: settings.rabbitmq }),
      type: settings?.type ?? 'disc',
      cookie: settings?.cookie ?? DEFAULT_COOKIE,
      ...(settings?.cluster !== undefined && { cluster: settings.cluster }),
      ...(settings?.zone !== undefined && { zone: settings.zone }),
      clustered: settings?.clustered ?? true,
      ...(settings?.feature_flags !== undefined && { featureFlags: settings.feature_flags }),
      running: settings?.running ?? true,
      config: own,
      ...(netTicktimeUs !== longestTicktimeUs && { netTicktimeUs }),
      ...buildHardware(checker, written, entry, own),
      line: place.line,
    };
  });
}

/** With Kubernetes peer discovery, nodes look for the first node, and only that one may begin a cluster (K-20). */
function addDiscovery(written: Written, version: Version, name: string, own: BrokerConfig): BrokerConfig {
  const set = findWrittenSet(written);
  const entries = listNodes(written);
  const pods = entries.filter(([, , [list]]) => list === 'nodes').map(([pod]) => pod);
  const backend = written.config[DISCOVERY_BACKEND];
  const isSeeded = isKubernetes(backend);
  if (set !== undefined && pods.includes(name)) {
    const release = findPodRelease(set, version);
    return { ...own, discovery: choosePodDiscovery(release, name, pods, isSeeded || backend === undefined) };
  }
  if (!isSeeded || own.discovery === undefined) return own;
  const [seed] = entries[0]!;
  return { ...own, discovery: { ...own.discovery, nodes: [...new Set([seed, name])] } };
}

/** Release in the image of a StatefulSet, or that of the simulated version. */
function findPodRelease({ image }: WrittenStatefulSet, { release }: Version): string {
  return readImageRelease(image) ?? release.rabbitmq;
}

/** Configuration of all nodes, converted for a node of another version. */
function convertConfig(version: Version, minor: string | undefined, config: BrokerConfig): BrokerConfig {
  if (minor === undefined) return config;
  const own = applyFormerDefaults(onStore(getVersion(minor), version.metadataStore), minor);
  return own === version ? config : convertSettings(own, config, version);
}
