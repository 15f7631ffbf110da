/** Releases that get no more public fixes, wherever the version is stated. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { ADVISED_SERIES, describeRelease } from '../../../catalog/versions/releases.ts';
import { parseVersion, formatVersion } from '../../readers/cluster/broker-version.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findLiterals } from '../cluster/file-origins.ts';
import { concernCluster, type RuleCheck } from '../rule.ts';

interface StatedRelease {
  readonly version: number;
  readonly location: FindingLocation | null;
  /** What states the version, as the beginning of a sentence. */
  readonly evidence: string;
  readonly isManaged?: boolean;
}

function isOutOfSupport({ version }: Pick<StatedRelease, 'version'>): boolean {
  return describeRelease(formatVersion(version)).isOutOfSupport;
}

function describeEnd(version: number): string {
  const { supportEnds } = describeRelease(formatVersion(version));
  return supportEnds === undefined ? '' : ` Its community support ended on ${supportEnds}.`;
}

function listReleases({ runtime, deployment }: Cluster): readonly StatedRelease[] {
  if (runtime !== null) {
    const version = parseVersion(runtime.version);
    return version === null ? [] : [{ version, location: null, evidence: 'The cluster runs' }];
  }
  if (deployment === null) return [];
  const images = deployment.brokers.flatMap(({ image }) => {
    if (image === null || image.version === null || image.isFloating) return [];
    // Images of the same series are one mistake, so the sentence does not name the tag.
    const evidence = image.defaultOf === undefined ? 'The image runs' : `By default, ${image.defaultOf} runs`;
    return { version: image.version, location: image.location, evidence };
  });
  const pins = findLiterals(deployment, 'version').map((pin) => ({
    ...pin,
    evidence: 'Unless it is overridden, this line asks for',
  }));
  // If scripts name several series, one of them may override the others.
  return [...images, ...(pins.every(isOutOfSupport) ? pins : [])];
}

export const endOfLife: RuleCheck = (cluster) => {
  const unsupported = listReleases(cluster).filter(isOutOfSupport);
  return unsupported.slice(0, 1).map(({ version, location, evidence, isManaged = false }) => ({
    ...concernCluster(cluster),
    kind: 'end_of_life',
    // A file is fixed in a minute, and a running cluster needs a planned upgrade.
    severity: location === null ? 'info' : 'warning',
    title: `RabbitMQ ${formatVersion(version)} is out of community support`,
    message: `${evidence} RabbitMQ ${formatVersion(version)}, which no longer gets open source bug fixes or security patches.${describeEnd(version)}${isManaged ? ' Amazon MQ has its own support calendar.' : ''}`,
    hazard: null,
    location,
    locations: unsupported.flatMap((each) => (each.version === version ? (each.location ?? []) : [])),
    // Accepted risks may name the nodes of a deployment.
    nodes: location === null ? [] : (cluster.deployment?.nodes ?? []),
    fix: {
      summary: isManaged
        ? 'Plan an upgrade to the newest series that Amazon MQ offers.'
        : `Plan an upgrade to ${ADVISED_SERIES}. "watership upgrade" lists the steps and obstacles.`,
      lines: [],
    },
    trials: [],
  }));
};
