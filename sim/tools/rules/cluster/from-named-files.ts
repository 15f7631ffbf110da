/** Describes a cluster from the manifests, configuration files and definitions that the user named one by one. */
import { listSettingGaps } from '../../readers/cluster/unread-settings.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { DEFAULT_VERSION } from '../../../catalog/versions/versions.ts';
import type { ScenarioOfCluster } from '../../readers/cluster/scenario-of-cluster.ts';
import { readRows } from '../../readers/cluster/definition-sources.ts';
import { isSeparate } from '../../readers/kubernetes/manifests/found-set.ts';
import { sortDeclarations } from '../../readers/project/assemble.ts';
import type { Mentions, ProjectCluster } from '../../readers/project/project.ts';
import { toLocation } from '../../readers/project/project-files.ts';
import { type ModelledCluster, requireModel } from './cluster.ts';
import { describeFiles, loadGenerated } from './from-files.ts';

/** Only a search of the repository would find scripts that set up more. */
const NO_MENTIONS: Mentions = {
  joining: null,
  policies: null,
  importing: null,
  users: null,
  guest: null,
  defaultUser: null,
  partitions: null,
  khepri: null,
};

export function describeNamedFiles(
  read: ScenarioOfCluster,
  scenario: Scenario = loadGenerated(read),
): ModelledCluster {
  const { set, files, settings, exported, isVersionGuessed, hasConfiguration } = read;
  const name = set?.name ?? scenario.name;
  const location = set === null ? { file: files[0]!, line: 1 } : toLocation(set.home.place);
  const nodes = scenario.nodes.filter(({ clustered }) => clustered).map((node) => node.name);
  const deployment: ProjectCluster = {
    name,
    ownName: name,
    platform: set === null ? 'files' : 'kubernetes',
    purpose: 'deployment',
    entry: location.file,
    location,
    files,
    version: isVersionGuessed ? null : (scenario.rabbitmq ?? DEFAULT_VERSION),
    nodes,
    declared: sortDeclarations(exported === null ? [] : readRows(exported)),
    scenario: read,
    failure: null,
    settings,
    brokers: [],
    joining: 'configured',
    strangers: set !== null && isSeparate(set) ? nodes : [],
    gaps: hasConfiguration ? listSettingGaps(settings) : [{ what: 'rabbitmq.conf', location }],
    mountsDefinitions: false,
    mentions: { ...NO_MENTIONS, khepri: read.khepriLocation?.file ?? null },
    literals: [],
    unreadParts: [],
  };
  return requireModel(describeFiles(deployment, null, scenario));
}
