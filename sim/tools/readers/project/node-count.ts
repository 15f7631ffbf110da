/** Whether the files show how many nodes a cluster has, and its settings with another number. */
import { buildNodeSetting, isNodeSetting } from '../cluster/yaml-settings.ts';
import type { ProjectCluster } from './project.ts';
import { joinSettings, type SettingsFiles, toSettingsFile } from './settings-file.ts';

/** Why the number is a guess, as a sentence; null if the files show it. */
export function findNodeDoubt({
  nodes,
  clusterHint,
  platform,
  joining,
  mentions,
}: ProjectCluster): string | null {
  if (clusterHint !== undefined) return clusterHint;
  if (nodes.length === 0) return 'No list of nodes was found.';
  if (nodes.length === 1)
    return platform === 'docker' ? 'A script does not say on how many machines it runs.' : null;
  return joining === 'assumed' && mentions.joining === null
    ? 'Nothing that was read joins the brokers.'
    : null;
}

export function resizeCluster({ settings, kubernetes }: SettingsFiles, count: number): SettingsFiles {
  const set = kubernetes?.set ?? null;
  const listed = joinSettings(settings).filter(isNodeSetting);
  const nodes = Array.from({ length: count }, (_, nth) => ({
    ...listed[nth],
    ...buildNodeSetting(
      nth,
      set === null ? (listed[nth]?.value ?? `other-node-${nth + 1}`) : `${set.name}-${nth}`,
    ),
  }));
  const others = settings.map((file) => ({
    ...file,
    conf: file.conf.filter((each) => !isNodeSetting(each)),
    advanced: file.advanced.filter((each) => !isNodeSetting(each)),
  }));
  return {
    settings: [...others, toSettingsFile({ conf: nodes })],
    kubernetes: kubernetes && {
      ...kubernetes,
      set: set && {
        ...set,
        replicas: count,
        replicasPart: set.replicasPart ?? set.home,
        clustering: 'formed',
      },
    },
  };
}
