/** Keeps the samples that rules ask for, and writes each series in the notation of promtool. */
import type { Labels } from '../../engine/metrics/sample.ts';
import { METRICS_PORT } from '../../engine/metrics/endpoints.ts';
import type { Scrape } from '../../engine/metrics/collect.ts';

const CLUSTER = 'rabbitmq';
/** Stands for the name of the node in the value of a target label. */
export const NODE_NAME = '{node}';

/** The values of a series at each scrape. Absent or null: the scrape had none. */
export type SeriesValues = readonly (number | null | undefined)[];

export class SeriesBook {
  private readonly series = new Map<string, (number | undefined)[]>();
  /** The values of each label in these series. `__name__` has the metrics. */
  readonly seen = new Map<string, Set<string>>();
  count = 0;

  /** `names`: the metrics to keep; null: all. `labels`: those that the configuration of the scrapes adds. */
  constructor(
    private readonly names: ReadonlySet<string> | null,
    private readonly labels: Labels,
    private readonly stepUs: number,
  ) {}

  add({ timeUs, node, samples, isGone }: Scrape): void {
    const at = Math.round(timeUs / this.stepUs);
    this.count = Math.max(this.count, at + 1);
    if (isGone === true) return;
    const added = Object.entries(this.labels).map(
      ([label, of]) => [label, of.replaceAll(NODE_NAME, node)] as const,
    );
    const target = { instance: `${node}:${METRICS_PORT}`, ...Object.fromEntries(added) };
    if (this.isWanted('up')) this.put('up', target, at, samples === null ? 0 : 1);
    for (const { name, labels, value } of samples ?? [])
      if (this.isWanted(name))
        this.put(name, { ...labels, ...this.clusterName(labels, node), ...target }, at, value);
  }

  private isWanted(name: string): boolean {
    return this.names?.has(name) ?? true;
  }

  private put(name: string, labels: Labels, at: number, value: number): void {
    const text = Object.entries(labels).map(([label, of]) => `${label}=${JSON.stringify(of)}`);
    const key = `${name}{${text.join(',')}}`;
    let values = this.series.get(key);
    if (values === undefined) {
      values = [];
      this.series.set(key, values);
      for (const [label, of] of Object.entries({ __name__: name, ...labels }))
        this.seen.set(label, (this.seen.get(label) ?? new Set<string>()).add(of));
    }
    values[at] = value;
  }

  /** Until somebody names a cluster, each node calls the cluster after itself. Rules need one name for all nodes. */
  private clusterName({ rabbitmq_cluster: name }: Labels, node: string): Labels {
    const isNamed = name === undefined || name.replace(/^rabbit@/, '') !== node;
    return isNamed ? {} : { rabbitmq_cluster: CLUSTER };
  }

  /** The first `count` scrapes in the notation of promtool. */
  notation(count = this.count): ReadonlyMap<string, string> {
    return formatAllSeries(this.series, count);
  }

  /** The values of each series at the first `count` scrapes; null where a scrape had none. */
  values(count: number): ReadonlyMap<string, SeriesValues> {
    return new Map(
      [...this.series].map(([key, values]) => [
        key,
        Array.from({ length: count }, (_, at) => values[at] ?? null),
      ]),
    );
  }
}

/** Each series in the notation of promtool. */
export function formatAllSeries(
  series: ReadonlyMap<string, SeriesValues>,
  count: number,
): ReadonlyMap<string, string> {
  return new Map([...series].map(([key, values]) => [key, formatSeries(values, count)]));
}

/** Values as promtool reads them: `5+0x9` is ten times 5, `1+2x3` is 1 3 5 7. A series that ends becomes stale. */
export function formatSeries(values: SeriesValues, count: number): string {
  const words: string[] = [];
  const isMissing = (nth: number): boolean => (values[nth] ?? null) === null;
  for (let at = 0; at < count;) {
    const value = values[at] ?? null;
    let next = at + 1;
    if (value === null) {
      while (next < count && isMissing(next)) next += 1;
      // Without the mark, Prometheus would take the last value for valid during five more minutes.
      const isEnd = at > 0;
      if (isEnd) words.push('stale');
      const gap = next - at - (isEnd ? 1 : 0);
      if (gap > 0) words.push(`_x${gap}`);
    } else {
      const step = (values[next] ?? Number.NaN) - value;
      while (next < count && Number.isInteger(step) && values[next] === values[next - 1]! + step) next += 1;
      words.push(
        next - at === 1 ? String(value) : `${value}${step < 0 ? '-' : '+'}${Math.abs(step)}x${next - at - 1}`,
      );
    }
    at = next;
  }
  return words.join(' ');
}

const REPEATED = /^(-?[\d.]+(?:e[-+]?\d+)?)(?:([-+][\d.]+)x(\d+))?$/;

/** The values that `formatSeries` wrote. */
export function parseValues(notation: string): SeriesValues {
  return notation.split(' ').flatMap((word): SeriesValues => {
    if (word === 'stale' || word === '') return [null];
    if (word.startsWith('_x')) return Array.from({ length: Number(word.slice(2)) }, () => null);
    const [, first, step = 0, more = 0] = REPEATED.exec(word) ?? [];
    return Array.from({ length: Number(more) + 1 }, (_, nth) => Number(first) + nth * Number(step));
  });
}
