/** Simulates a measurement, and puts the model's metrics next to the real ones. */
import { readPackageVersion } from '../../sim/engine/package.ts';
import { runToVerdict } from '../../sim/engine/run-to-verdict.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { AlarmMetrics, NodeResources, UsageSeries } from '../../sim/world/records/resource-metrics.ts';
import type { Resource } from '../../sim/world/records/resources.ts';
import type { Measurement } from './measurement.ts';
import { nodeName, scenarioText, removeFirstAlarm } from './scenario.ts';
import { createNarrator } from '../../sim/output/narrate-run.ts';

export interface MeasuredPair<Value = number> {
  readonly real: Value;
  readonly model: Value;
}

export interface ResourceComparison {
  readonly name: string;
  /** Sizes are in bytes. In a cluster, each is that of the node with the largest error. */
  readonly diskAtRest: MeasuredPair;
  readonly peakDisk: MeasuredPair;
  readonly peakMemory: MeasuredPair;
  /** The first alarm on any node. */
  readonly alarm: MeasuredPair<Resource | 'none'>;
  /** Null unless both have an alarm. */
  readonly messagesUntilAlarm: MeasuredPair | null;
  readonly isBlockedAtEnd: MeasuredPair<boolean>;
  /** The first node between two phases. */
  readonly marks: readonly {
    readonly label: string;
    readonly memory: MeasuredPair;
    readonly disk: MeasuredPair;
  }[];
}

/** The model's error, as a share of the real value. */
export const computeRelativeError = ({ real, model }: MeasuredPair): number => model / real - 1;

export function compare(measurement: Measurement, seed = 1): ResourceComparison {
  const { nodes, alarms, marks } = measurement.observed;
  const replay = run(measurement, seed);
  const [realAlarm] = alarms;
  const [modelAlarm] = (realAlarm === undefined ? replay : run(removeFirstAlarm(measurement), seed)).alarms;
  const worst = (metric: keyof (typeof nodes)[number]): MeasuredPair =>
    nodes
      .map((node, index) => ({ real: node[metric], model: replay.nodes[index]![metric] }))
      .toSorted((a, b) => Math.abs(computeRelativeError(b)) - Math.abs(computeRelativeError(a)))[0]!;
  return {
    name: measurement.name,
    diskAtRest: worst('disk_bytes'),
    peakDisk: worst('peak_disk_bytes'),
    peakMemory: worst('peak_memory_bytes'),
    alarm: { real: realAlarm?.resource ?? 'none', model: modelAlarm?.resource ?? 'none' },
    messagesUntilAlarm:
      realAlarm === undefined || modelAlarm === undefined
        ? null
        : { real: realAlarm.published, model: modelAlarm.published },
    isBlockedAtEnd: {
      real: alarms.some(({ until }) => until === undefined),
      model: replay.alarms.some(({ until }) => until === null),
    },
    marks: marks.map(({ at, label, memory_bytes, disk_bytes }) => ({
      label,
      memory: { real: memory_bytes, model: bytesAt(replay.firstNode.memory, at) },
      disk: { real: disk_bytes, model: bytesAt(replay.firstNode.disk, at) },
    })),
  };
}

interface Forecast {
  readonly nodes: readonly NodeResources[];
  /** The alarms of all nodes, the earliest first. */
  readonly alarms: readonly AlarmMetrics[];
  readonly firstNode: Readonly<Record<Resource, UsageSeries>>;
}

function run(measurement: Measurement, seed: number): Forecast {
  const [scenario] = loadText(`${measurement.name}.yaml`, scenarioText(measurement));
  const options = { seed, keepsResourceSeries: true };
  const { result, resourceSeries } = runToVerdict(createNarrator(readPackageVersion()), scenario!, options);
  const firstNode = resourceSeries?.[nodeName(1)];
  if (result.resources === undefined || firstNode === undefined)
    throw new Error(`The run of ${measurement.name} reported no memory and disk.`);
  const nodes = measurement.observed.nodes.map((_, index) => result.resources![nodeName(index + 1)]!);
  const alarms = nodes.flatMap((node) => node.alarms).toSorted((a, b) => a.from - b.from);
  return { nodes, alarms, firstNode };
}

/** The total at the last point that is not after `seconds`. */
function bytesAt({ times, owners }: UsageSeries, seconds: number): number {
  const point = times.findLastIndex((time) => time <= seconds);
  return owners.reduce((sum, { bytes }) => sum + (bytes[point] ?? 0), 0);
}
