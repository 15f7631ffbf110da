/** Which version each node ran, and how long it was down. */
import type { NodeUptime } from '../adapters/measurements/node-uptimes.ts';

/** A time for which a node served in one version, in seconds. */
export interface ServicePeriod {
  readonly rabbitmq: string;
  readonly from: number;
  readonly until: number;
}

interface NodeOfVersion {
  readonly name: string;
  /** The version before all changes. */
  readonly rabbitmq: string;
}

/** The command to run nodes in another version. */
export interface VersionChange {
  readonly atUs: number;
  readonly nodes: readonly string[];
  readonly to: string;
}

/** The times for which each node served, in the version of the last change before. */
export function collectServicePeriods(
  uptimes: readonly NodeUptime[],
  nodes: readonly NodeOfVersion[],
  changes: readonly VersionChange[],
  endUs: number,
): { readonly [node: string]: readonly ServicePeriod[] } {
  const running = new Map(uptimes.map((each) => [each.node, each.running]));
  const listServicePeriods = ({ name, rabbitmq }: NodeOfVersion): readonly ServicePeriod[] =>
    (running.get(name) ?? []).flatMap(({ fromUs, untilUs }) => {
      if (fromUs >= endUs) return [];
      const change = changes.findLast(({ atUs, nodes: changed }) => atUs <= fromUs && changed.includes(name));
      const version = change?.to ?? rabbitmq;
      return [
        { rabbitmq: version, from: roundToTenths(fromUs), until: roundToTenths(Math.min(untilUs, endUs)) },
      ];
    });
  return Object.fromEntries(nodes.map((node) => [node.name, listServicePeriods(node)]));
}

/** The longest downtime of each node that was down, in seconds. */
export function measureDowntimeSeconds(
  uptimes: readonly NodeUptime[],
  endUs: number,
): { readonly [node: string]: number } {
  const away = uptimes.flatMap(({ node, absences }): readonly (readonly [string, number])[] => {
    const lengthsUs = absences.map(({ fromUs, untilUs }) => Math.min(untilUs, endUs) - fromUs);
    return lengthsUs.length === 0 ? [] : [[node, roundToTenths(Math.max(...lengthsUs))]];
  });
  return Object.fromEntries(away);
}

function roundToTenths(us: number): number {
  return Math.round(us / 100_000) / 10;
}
