/** Decides which values the files of a deployment show, one value at a time. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import { formatNounWithNames, list } from '../../../text/phrases.ts';
import { isWithheld } from '../../readers/cluster/allowed-settings.ts';
import { mayDecide } from '../../readers/cluster/unread-settings.ts';
import { chooseModelledVersion } from '../../readers/cluster/write-scenario.ts';
import type { Literal, ProjectCluster } from '../../readers/project/project.ts';
import type { ProjectGap } from '../../readers/cluster/gap.ts';
import { findValuesAnchor } from '../../readers/kubernetes/manifests/found-set.ts';
import { toLocation } from '../../readers/project/project-files.ts';
import {
  createDefaultOrigin,
  readAt,
  createUnknownOrigin,
  type ValueOrigin,
  explainUnknownOrigin,
} from '../../readers/value-origin.ts';
import { findFeaturesInUse } from './version-in-use.ts';
import { type Cluster } from './cluster.ts';

type Described<Keys extends keyof Cluster> = Pick<Cluster, Keys> & { readonly origin: ValueOrigin };

export function findLiterals<Kind extends Literal['kind']>(
  { literals }: ProjectCluster,
  kind: Kind,
): readonly (Literal & { readonly kind: Kind })[] {
  return literals.filter((each): each is Literal & { readonly kind: Kind } => each.kind === kind);
}

export function locateGaps(
  files: ProjectCluster | null,
  hidden: NonNullable<ProjectGap['hides']>,
): ValueOrigin {
  const gaps = (files?.gaps ?? []).filter(({ hides = 'settings' }) => hides === hidden);
  if (files === null || gaps.length === 0) return readAt(files?.location ?? null);
  const missing = [...new Map(gaps.map((gap) => [gap.what, gap])).values()].map(({ what, location }) => ({
    reason: `For "${files.ownName}", Watership did not find or could not follow ${what}.`,
    location,
  }));
  return { kind: 'unknown', missing };
}

export function findVersionOrigin({ version, scenario, brokers, location }: ProjectCluster): ValueOrigin {
  const guess = scenario?.guesses.find(({ kind }) => kind === 'version')?.sentence;
  const [image] = brokers.flatMap((broker) => broker.image ?? []);
  if (version !== null)
    return guess === undefined ? readAt(image?.location ?? location) : { kind: 'assumed', reason: guess };
  const fromTag = "Where a check needs a version, the image's tag is taken for it.";
  if (image?.isFloating === true) return { kind: 'assumed', reason: guess ?? fromTag };
  if (scenario?.isVersionGuessed === false)
    return { kind: 'assumed', reason: [fromTag, guess ?? []].flat().join(' ') };
  return createUnknownOrigin('The files do not state the version of RabbitMQ.');
}

export function countNodes(files: ProjectCluster): Described<'nodes' | 'isClustered'> {
  const { nodes, clusterHint, location, platform, settings, ownName, scenario } = files;
  const [counted] = findLiterals(files, 'replicas');
  if (nodes.length === 0 && counted !== undefined) {
    const named = Array.from({ length: counted.count }, (_, nth) => `${ownName}-${nth}`);
    return { nodes: named, isClustered: counted.count > 1, origin: readAt(counted.location) };
  }
  if (nodes.length === 1 && clusterHint !== undefined) {
    const origin = explainUnknownOrigin('Cannot tell how many nodes the cluster has', clusterHint, location);
    return { nodes, isClustered: false, origin };
  }
  if (nodes.length === 0) {
    const isClustered =
      settings.some(({ key }) => key.startsWith('cluster_formation.')) ||
      findLiterals(files, 'forms_cluster').length > 0;
    return {
      nodes: ['node'],
      isClustered,
      origin: createUnknownOrigin('Cannot tell which nodes the cluster has.'),
    };
  }
  if (nodes.length === 1 && platform === 'docker')
    return {
      nodes,
      isClustered: false,
      origin: createUnknownOrigin('A script does not say on how many machines it runs.'),
    };
  const replicas = scenario?.set && (scenario.set.replicasPart ?? findValuesAnchor(scenario.set))?.place;
  return { nodes, isClustered: nodes.length > 1, origin: readAt(replicas ? toLocation(replicas) : location) };
}

export function findMetadataStore(files: ProjectCluster): Described<'metadataStore'> {
  const pinned = findLiterals(files, 'version').map(
    ({ version }) => getVersion(chooseModelledVersion(version)).metadataStore,
  );
  const store = pinned.includes('khepri') ? 'khepri' : findFeaturesInUse(files)?.metadataStore;
  return store === undefined
    ? { metadataStore: 'mnesia', origin: createUnknownOrigin('The metadata store depends on the version.') }
    : { metadataStore: store, origin: createDefaultOrigin(files.location) };
}

const STRATEGY = 'cluster_partition_handling';

function findStrategy({ settings }: ProjectCluster): ProjectCluster['settings'][number] | undefined {
  return settings.findLast(({ key, value }) => key === STRATEGY && !isWithheld(value));
}

/** The line that sets the strategy, or else the definition of the brokers. */
export function locateStrategy(files: ProjectCluster): FindingLocation {
  const place = findStrategy(files)?.place;
  return place === undefined ? files.location : toLocation(place);
}

/** `matters` is false for a single node and for Khepri. */
export function findPartitionHandling(
  files: ProjectCluster,
  matters: boolean,
): Described<'partitionHandling'> {
  const { ownName, mentions, brokers, platform, location } = files;
  const setting = findStrategy(files);
  const literals = findLiterals(files, 'partition_handling');
  const stated = literals.find(({ strategy }) => strategy === 'ignore') ?? literals[0];
  const partitionHandling = setting?.value ?? stated?.strategy ?? 'ignore';
  const unknown = (reason: string): Described<'partitionHandling'> => ({
    partitionHandling,
    origin: explainUnknownOrigin(
      `Cannot tell how cluster "${ownName}" handles a network partition`,
      reason,
      location,
    ),
  });
  const unread = matters ? files.gaps.filter((gap) => mayDecide(gap, STRATEGY)) : [];
  const nameAll = (gaps: readonly ProjectGap[]): string => list([...new Set(gaps.map(({ what }) => what))]);
  const decisive = unread.filter(({ mayOverride, key }) => mayOverride === true || key === STRATEGY);
  if (decisive.length > 0) return unknown(`Watership could not read ${nameAll(decisive)}.`);
  if (matters && partitionHandling === 'ignore' && mentions.khepri !== null)
    return unknown(`It may use Khepri, which ${mentions.khepri} mentions.`);
  const unset = brokers
    .filter(({ settings }) => settings?.every(({ key }) => key !== setting?.key))
    .map(({ name }) => name);
  // If no service has it, it comes from a file that was named for all of them.
  if (matters && partitionHandling.startsWith('pause_') && unset.length > 0 && unset.length < brokers.length)
    return unknown(
      `Every node needs ${partitionHandling}, but no file sets it for ${formatNounWithNames('service', unset)}.`,
    );
  if (setting !== undefined || stated !== undefined) {
    const place = setting === undefined ? stated!.location : locateStrategy(files);
    const reason = `The partition handling is taken to be ${partitionHandling}, although Watership did not read ${nameAll(unread)}.`;
    return {
      partitionHandling,
      origin: unread.length === 0 ? readAt(place) : { kind: 'assumed', reason, location: place },
    };
  }
  const [forming] = findLiterals(files, 'forms_cluster');
  // A chart or a managed service brings a strategy of its own.
  if (findLiterals(files, 'replicas').length > 0 && forming === undefined)
    return {
      partitionHandling: 'unknown',
      origin: matters
        ? createUnknownOrigin('The partition handling is left to a chart or a managed service.')
        : createDefaultOrigin(location),
    };
  // Whatever deploys a loose file or an image may add settings of its own.
  const isScripted =
    platform === 'provisioned' ||
    platform === 'files' ||
    forming !== undefined ||
    brokers.some(({ hasOwnStart }) => hasOwnStart);
  if (
    matters &&
    (locateGaps(files, 'settings').kind === 'unknown' || (isScripted && mentions.partitions !== null))
  )
    return unknown('Watership could not read all of its configuration.');
  // A loose file has no line that defines the brokers, so the one that clusters them is cited.
  const discovery = files.settings.find(
    ({ key, place }) => key.startsWith('cluster_formation.') && place,
  )?.place;
  const cited = platform === 'files' && discovery !== undefined ? toLocation(discovery) : location;
  return { partitionHandling, origin: createDefaultOrigin(forming?.location ?? cited) };
}
