/** Reads the answer of a real node: the text form of Prometheus that `text.ts` writes. */
import type { Labels, MetricType, Sample } from './sample.ts';

const TYPE = /^# TYPE (\S+) (\S+)$/;
const SAMPLE = /^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? (\S+)(?: \d+)?$/;
const LABEL = /([a-zA-Z_]\w*)="((?:[^"\\]|\\.)*)"/g;
const PARTS_OF_HISTOGRAM = /_(?:bucket|count|sum)$/;
const SPECIAL: Readonly<Record<string, number>> = { '+Inf': Infinity, '-Inf': -Infinity };

/** Reads the text format of Prometheus. Lines that are not samples are skipped. */
export function parseSamples(text: string): readonly Sample[] {
  const types = new Map<string, string>();
  const samples: Sample[] = [];
  for (const line of text.split('\n')) {
    const [, typed, type] = TYPE.exec(line) ?? [];
    if (typed !== undefined && type !== undefined) types.set(typed, type);
    const [, name, labels = '', value] = SAMPLE.exec(line) ?? [];
    if (name === undefined || value === undefined) continue;
    samples.push({
      name,
      type: (types.get(name) ?? types.get(name.replace(PARTS_OF_HISTOGRAM, '')) ?? 'untyped') as MetricType,
      labels: parseLabels(labels),
      value: SPECIAL[value] ?? Number(value),
    });
  }
  return samples;
}

function parseLabels(text: string): Labels {
  return Object.fromEntries(
    [...text.matchAll(LABEL)].map(([, name = '', value = '']) => [
      name,
      value.replaceAll(/\\(.)/g, (_, sign: string) => (sign === 'n' ? '\n' : sign)),
    ]),
  );
}
