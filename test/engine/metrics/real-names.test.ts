// Promise: names, types and labels are those of real nodes. A metric of a real node that is missing is known as not
// modelled.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { judgeName } from '../../../sim/engine/metrics/names.ts';
import type { Endpoint } from '../../../sim/engine/metrics/sample.ts';
import { getVersion } from '../../../sim/catalog/versions/versions.ts';
import { listNames, simulatedSamples } from './simulated-names.ts';

const ENDPOINTS: Readonly<Record<string, Endpoint>> = { m: 'aggregated', p: 'per-object', d: 'detailed' };

interface RealMetric {
  readonly endpoints: readonly Endpoint[];
  readonly type: string;
  readonly name: string;
  readonly labels: string;
}

function realMetrics(release: string): readonly RealMetric[] {
  const file = path.join(import.meta.dirname, `real-names/${release}.tsv`);
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [where = '', type = '', name = '', labels = ''] = line.split('\t');
      return { endpoints: [...where].map((letter) => ENDPOINTS[letter]!), type, name, labels: labels.trim() };
    });
}

describe.each(['3.10.8', '4.3.6'])('metrics of RabbitMQ %s', (release) => {
  const minor = release.replace(/\.\d+$/, '');
  const real = realMetrics(release);

  test.each(Object.values(ENDPOINTS))(
    'the %s metrics have the names, types and labels of real nodes, and none is missing without a reason',
    (endpoint) => {
      const there = new Set(
        real
          .filter(({ endpoints }) => endpoints.includes(endpoint))
          .map(({ name, type, labels }) => `${type} ${name} ${labels}`),
      );
      const here = listNames(simulatedSamples(minor, endpoint));
      expect(here.size).toBeGreaterThan(5);
      expect([...here].filter((each) => !there.has(each))).toEqual([]);
      const names = new Set([...here].map((each) => each.split(' ')[1]));
      const missing = real.filter(({ endpoints, name }) => endpoints.includes(endpoint) && !names.has(name));
      const judged = missing.filter(({ name }) => judgeName(name, getVersion(minor)).kind !== 'not_modelled');
      expect(judged.map(({ name }) => name)).toEqual([]);
    },
  );
});
