/** The known bugs of RabbitMQ that concern a cluster. */
import { toMap } from '../../../scenario/text/document.ts';
import { describeKnownBugs } from '../../../output/words/known-bugs.ts';
import type { Cluster } from './cluster.ts';
import { toText } from './scenario-data.ts';
import { isOldRelease } from '../../../catalog/versions/old-releases/releases.ts';
import { parseMinorVersion } from '../../../catalog/versions/versions.ts';
import { findVersionInUse } from './version-in-use.ts';
import { chooseModelledVersion } from '../../readers/cluster/write-scenario.ts';

/** The release with its patch number, if a source states one. */
function findStatedRelease({ runtime, deployment, definitions }: Cluster): string | undefined {
  const tags = (deployment?.brokers ?? []).flatMap(({ image }) =>
    image?.version ? image.name.replace(/^.*?:v?(?=\d+\.)/, '') : [],
  );
  return [runtime?.version, ...tags, definitions.release?.name]
    .map((each) => /^\d+\.\d+\.\d+/.exec(each ?? '')?.[0])
    .find((each) => each !== undefined);
}

/** The release or series of a cluster that is older than any model. */
export function findOldRelease(cluster: Cluster): string | undefined {
  const ofFiles = cluster.deployment && findVersionInUse(cluster.deployment);
  const series =
    ofFiles === null
      ? parseMinorVersion(toText(cluster.settings['rabbitmq']))
      : chooseModelledVersion(ofFiles);
  if (!isOldRelease(series)) return undefined;
  const release = findStatedRelease(cluster);
  return release?.startsWith(`${series}.`) === true ? release : series;
}

/** At most one sentence. */
export function describeClusterBugs(
  cluster: Cluster,
  release = findOldRelease(cluster) ?? findStatedRelease(cluster),
): readonly string[] {
  const { queues, policies, exchanges, parameters } = cluster.definitions;
  const all = [...queues, ...cluster.queues];
  return describeKnownBugs(release, {
    failures:
      cluster.nodes.length > 1 ? ['node_failure', 'partition', 'handover', cluster.partitionHandling] : [],
    types: [
      ...all.map(({ type }) => type),
      ...exchanges.map(({ fields }) => toText(fields['type'])),
      ...parameters.map(({ fields }) => toText(fields['component'])),
    ],
    settings: [
      ...all.map((queue) => queue.arguments),
      ...policies.map(({ fields }) => toMap(fields['definition'])),
    ],
    hasExclusiveQueue: queues.some(({ exclusive }) => exclusive === true),
    hasDirectReply:
      cluster.scenario?.workloads.some((each) => each.kind === 'rpc' && each.directReplyTo) === true,
  });
}
