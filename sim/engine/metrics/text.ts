/** Writes samples in the two text forms that Prometheus reads: its own, and OpenMetrics. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { findHelp } from './help.ts';
import type { Labels, Sample } from './sample.ts';

const ESCAPES: Readonly<Record<string, string>> = { '\\': '\\\\', '"': '\\"', '\n': '\\n' };
const PARTS_OF_HISTOGRAM = /_(?:bucket|count|sum)$/;

function formatLabels(labels: Labels): string {
  const pairs = Object.entries(labels).map(
    ([name, value]) => `${name}="${value.replace(/[\\"\n]/g, (sign) => ESCAPES[sign]!)}"`,
  );
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

/** The answer of a real node: `text/plain; version=0.0.4`. */
export function formatPrometheusText(samples: readonly Sample[]): string {
  const toFamilyName = ({ name, type }: Sample): string =>
    type === 'histogram' ? name.replace(PARTS_OF_HISTOGRAM, '') : name;
  return [...groupBy(samples, toFamilyName)]
    .map(([name, group]) => {
      const lines = group.map((sample) => `${sample.name}${formatLabels(sample.labels)} ${sample.value}\n`);
      const help = findHelp(name);
      const head = help === undefined ? '' : `# HELP ${name} ${help}\n`;
      return `${head}# TYPE ${name} ${group[0]!.type}\n${lines.join('')}`;
    })
    .join('');
}

/**
 * The same in OpenMetrics, without the line `# EOF` at the end. In this form a counter must end with `_total`. Counters
 * of RabbitMQ that do not are of unknown type here, and keep their names.
 */
export function openMetricsText(samples: readonly Sample[], atSeconds: number | null = null): string {
  const time = atSeconds === null ? '' : ` ${atSeconds}`;
  return [...groupBy(samples, (sample) => openMetricsType(sample).join(' '))]
    .map(([type, group]) => {
      const sorted = group[0]!.type === 'histogram' ? sortByObject(group) : group;
      const lines = sorted.map(
        ({ name, labels, value }) => `${name}${formatLabels(canonicaliseLimit(labels))} ${value}${time}\n`,
      );
      return `# TYPE ${type}\n${lines.join('')}`;
    })
    .join('');
}

function openMetricsType({ name, type }: Sample): [name: string, type: string] {
  if (type === 'histogram') return [name.replace(PARTS_OF_HISTOGRAM, ''), type];
  if (type === 'counter' && name.endsWith('_total')) return [name.slice(0, -'_total'.length), type];
  return [name, type === 'gauge' ? type : 'unknown'];
}

/** Limits of classes in histograms are floating-point numbers in OpenMetrics: `100.0` and `1e+06`. */
function canonicaliseLimit(labels: Labels): Labels {
  const { le } = labels;
  if (le === undefined || le === '+Inf') return labels;
  const limit = Number(le);
  const exponential = limit.toExponential().replace(/\+(\d)$/, '+0$1');
  return { ...labels, le: limit < 1_000_000 ? `${limit}.0` : exponential };
}

/** Sorts the parts of histograms so that those with the same labels stand together. */
function sortByObject(samples: readonly Sample[]): readonly Sample[] {
  const toSeriesKey = ({ labels }: Sample): string => formatLabels({ ...labels, le: '' });
  return [...groupBy(samples, toSeriesKey).values()].flat();
}
