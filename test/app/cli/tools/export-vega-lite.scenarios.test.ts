// `export --format vega-lite`: a valid specification that draws the faults and the lanes on one time axis.
import { readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { parse, View } from 'vega';
import { compile, type TopLevelSpec } from 'vega-lite';
import { expect, test } from 'vitest';
import type { JsonResult } from '../../../../sim/analysis/result/json-result.ts';
import { fileWith, perform, scenarioText } from '../captured.ts';

/** A power failure loses messages that are not on disk yet, and the consumer repeats the others that it held. */
const lossy = fileWith(
  'lossy.yaml',
  `name: lossy
rabbitmq: "4.3"
nodes: [mq]
queues: [{ name: orders }, { name: invoices, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: [orders, invoices], rate: 10/s, stop: 4s, confirms: true } }
  - { name: biller, consume: { queue: invoices, prefetch: 3, processing_time: 400ms } }
  - { name: warehouse, consume: { queue: orders, start: 20s } }
chaos: [{ at: 3s, power_off: mq }, { at: 5s, start: mq }]
`,
);

type ExportedSpec = TopLevelSpec & {
  readonly datasets: {
    readonly faults: readonly { readonly from: number }[];
    readonly events: readonly { readonly series: string; readonly count: number }[];
  };
};

/** Compiles and draws the export of a file, and returns the warnings of both steps too. */
async function draw(file: string) {
  const spec = JSON.parse((await perform(['export', file, '--format', 'vega-lite'])).out) as ExportedSpec;
  const warnings: unknown[] = [];
  const note = (...words: readonly unknown[]): unknown => warnings.push(words) && logger;
  const logger = {
    level: () => 2,
    error: note,
    warn: note,
    info: () => logger,
    debug: () => logger,
  } as never;
  const compiled = compile(spec, { logger }).spec;
  const svg = await new View(parse(compiled), { renderer: 'none', logger }).toSVG();
  return { spec, compiled, svg, warnings };
}

test('the export has the counts of the run and its faults, on one time scale', async () => {
  const { spec, compiled, svg, warnings } = await draw(lossy);
  const { scorecard } = JSON.parse(
    (await perform(['run', lossy, '--json', '--no-remedies'])).out,
  ) as JsonResult;
  const totals = ['lost', 'duplicated', 'redelivered'].map((wanted) =>
    spec.datasets.events.reduce((sum, { series, count }) => sum + (series === wanted ? count : 0), 0),
  );
  expect(totals).toEqual([scorecard.lost, scorecard.duplicates, scorecard.redelivered]);
  expect(totals).not.toContain(0);
  expect(spec.datasets.faults.map(({ from }) => from)).toEqual([3, 5]);
  expect(compiled.scales!.map(({ name }) => name).filter((name) => /(?:^|_)x$/.test(name))).toEqual(['x']);
  expect(svg).toContain(`Lost: ${scorecard.lost}`);
  expect(warnings).toEqual([]);

  const schemaFile = new URL(
    '../../../../node_modules/vega-lite/build/vega-lite-schema.json',
    import.meta.url,
  );
  // Compiling takes a fraction of the time without these two optimisations.
  const ajv = new Ajv({
    strict: false,
    validateFormats: false,
    inlineRefs: false,
    code: { optimize: false },
  });
  expect(ajv.validate(JSON.parse(readFileSync(schemaFile, 'utf8')) as object, spec)).toBe(true);
});

test('stuck messages appear in the chart and in the CSV', async () => {
  const file = fileWith(
    'stuck.yaml',
    `${scenarioText}queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, stop: 5s, confirms: true } }
  - { name: worker, consume: { queue: q, ack: never } }
`,
  );
  expect((await draw(file)).svg).toContain('>Stuck: 4<');
  expect((await perform(['export', file, '--format', 'csv'])).out).toMatch(/^work\.stuck,[\d.]+,4$/m);
});

test('a run without faults or impact still has its three lanes', async () => {
  const { svg, warnings } = await draw(fileWith('idle.yaml', scenarioText));
  expect(svg.match(/>\w+: none</g)).toEqual(['>Lost: none<', '>Duplicates: none<', '>Redelivered: none<']);
  expect(warnings).toEqual([]);
});
