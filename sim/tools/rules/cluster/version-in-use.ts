/** The version of RabbitMQ that the files of a deployment ask for. */
import { getVersion, type Version } from '../../../catalog/versions/versions.ts';
import { parseVersion } from '../../readers/cluster/broker-version.ts';
import { chooseModelledVersion } from '../../readers/cluster/write-scenario.ts';
import type { ProjectCluster } from '../../readers/project/project.ts';
import type { Cluster } from './cluster.ts';

/** The oldest version among the brokers, taking a floating tag as the newest series; null if it is not known. */
export function findVersionInUse({ version, brokers }: ProjectCluster): number | null {
  const ofImages = brokers.flatMap(({ image }) => image?.version ?? []);
  return ofImages.length > 0 ? Math.min(...ofImages) : parseVersion(version ?? '');
}

/** The model of the version in use; null if the version is not known. */
export function findFeaturesInUse(cluster: ProjectCluster): Version | null {
  const version = findVersionInUse(cluster);
  return version === null ? null : getVersion(chooseModelledVersion(version));
}

/** True if the broker refuses a queue that is neither durable nor exclusive. */
export function refusesTransientQueues(cluster: ProjectCluster | null): boolean {
  const feature = 'transient_nonexcl_queues';
  if (cluster === null || cluster.settings.some(({ key }) => key.endsWith(feature))) return false;
  return findFeaturesInUse(cluster)?.defaults.deniedFeatures?.includes(feature) === true;
}

/** A queue that a running cluster shows has evidently been permitted. */
export function hasRefusedQueue({ source, deployment, queues }: Cluster): boolean {
  return source === 'files' && refusesTransientQueues(deployment) && queues.some(({ durable }) => !durable);
}

/** The patch release of this series that all images name, or else the series. */
export function findReleaseInUse({ brokers }: ProjectCluster, series: string): string {
  const [release, ...others] = new Set(
    brokers.map(({ image }) => /:v?(\d+\.\d+\.\d+)/.exec(image?.name ?? '')?.[1]),
  );
  return others.length === 0 && release?.startsWith(`${series}.`) === true ? release : series;
}
