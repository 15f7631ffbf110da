/** What the versions of Bitnami's chart do with a team's values, and which version a team probably has. */
import type { PodProbe } from '../../kubernetes/stateful-set.ts';
import { isFrom } from '../../kubernetes/version-order.ts';
import type { DataMap } from '../../scenario/text/document.ts';
import { CHART_DEFAULTS, FIRST_WITH_KEY } from '../../scenario/kubernetes/chart-table.ts';
import { setOfChart } from '../../scenario/kubernetes/chart.ts';
import { toWrittenProbe } from './written-probe.ts';

/** One version of Bitnami's chart. */
export interface ChartDescription {
  /** The series of RabbitMQ whose images it has. */
  readonly series: string;
  /** Of the keys that advice can name, those that change what it renders. */
  readonly supportedKeys: ReadonlySet<string>;
  /** For each other key, the first version that reads it or does by default what it asks for, if there is one. */
  readonly firstVersionWith: ReadonlyMap<string, string>;
  /** The default probes, as a manifest has them; null for one that is off. */
  readonly probes: Readonly<Record<'startupProbe' | 'readinessProbe' | 'livenessProbe', DataMap | null>>;
  /** True if it creates a PodDisruptionBudget by default. */
  readonly createsBudget: boolean;
  /** The limit of a PodDisruptionBudget for which the values give none. */
  readonly budgetLimit: DataMap;
  /** The default of `resourcesPreset`. */
  readonly resourcesPreset: string;
  /** True if it writes `queue_leader_locator` instead of `queue_master_locator`. */
  readonly writesLeaderLocator: boolean;
}

/** The last version of the chart for each series of RabbitMQ. Newer series run with the last chart of all. */
const LAST_CHARTS = '3.8=8.20 3.9=9.1 3.10=10.3 3.11=11.16 3.12=13.0 3.13=14.7 4.0=15.5 4.1=16.0'
  .split(' ')
  .map((pair) => pair.split('=') as [series: string, chart: string]);

const FIRST_WITH_PRESET = '13.0.0';
const FIRST_WITH_LEADER_LOCATOR = '16.0.14';

/** What a version of Bitnami's chart reads, and what it renders by default. */
export function describeChart(version: string): ChartDescription {
  const { template, podDisruptionBudget } = setOfChart(version);
  const createsBudget = podDisruptionBudget !== null;
  const write = (probe: PodProbe | null): DataMap | null => probe && toWrittenProbe(probe);
  const supportedKeys = new Set<string>();
  const firstVersionWith = new Map<string, string>([
    ['publishNotReadyAddresses', CHART_DEFAULTS.publishNotReadyAddresses.at(-1)![0]],
  ]);
  for (const [key, first] of Object.entries(FIRST_WITH_KEY)) {
    if (first === null) continue;
    if (isFrom(version, first)) supportedKeys.add(key);
    else firstVersionWith.set(key, first);
  }
  return {
    series: findSeries(version),
    supportedKeys,
    firstVersionWith,
    probes: {
      startupProbe: write(template.startupProbe),
      readinessProbe: write(template.readinessProbe),
      livenessProbe: write(template.livenessProbe),
    },
    createsBudget,
    budgetLimit: createsBudget ? { maxUnavailable: 1 } : { minAvailable: 1 },
    resourcesPreset: isFrom(version, FIRST_WITH_PRESET) ? 'micro' : 'none',
    writesLeaderLocator: isFrom(version, FIRST_WITH_LEADER_LOCATOR),
  };
}

function findSeries(version: string): string {
  const minor = version.split('.').slice(0, 2).join('.');
  return (LAST_CHARTS.find(([, last]) => isFrom(last, minor)) ?? LAST_CHARTS.at(-1)!)[0];
}

/** The versions of a chart that a constraint allows. */
export interface ChartRange {
  readonly lowest: string;
  /** The first version that is too new; null if there is none. */
  readonly below: string | null;
}

/**
 * The version of Bitnami's chart to assume: the newest known one in a range, or the last that shipped an image. If the
 * range has no end, or the tag names no known series, it is the newest of all.
 */
export function guessChartVersion(clue: ChartRange | { readonly imageTag: string }): string {
  const found = 'imageTag' in clue ? findLastWithImage(clue.imageTag) : findNewestInRange(clue);
  return found ?? LAST_CHARTS.at(-1)![1];
}

function findLastWithImage(imageTag: string): string | undefined {
  // `3-management` stands for the newest 3.x.
  const release = imageTag.replace(/^(\d+)(?=-|$)/, '$1.99');
  return LAST_CHARTS.findLast(([series]) => isFrom(release, series))?.[1];
}

/** The last version in the range at which the chart is known to change. Undefined if the range has no end. */
function findNewestInRange({ lowest, below }: ChartRange): string | undefined {
  if (below === null) return undefined;
  return [
    ...LAST_CHARTS.map(([, last]) => last),
    ...Object.values(FIRST_WITH_KEY).filter((first) => first !== null),
    ...Object.values(CHART_DEFAULTS).flatMap((history) => history.map(([first]) => first)),
  ]
    .filter((each) => !isFrom(each, below))
    .reduce((newest, each) => (isFrom(each, newest) ? each : newest), lowest);
}
