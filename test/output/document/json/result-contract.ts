/** Checks a public result against its published schema, and against the manual's rules for adding up outcomes. */
import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { RESULT_SCHEMA } from '../../../../bench/docs/result-schema.ts';
import { sumCounts } from '../../../../sim/analysis/result/damage-shares.ts';
import type { JsonResult } from '../../../../sim/analysis/result/json-result.ts';
import { countColumns } from '../../../../sim/analysis/result/scorecard-columns.ts';

const validate = new Ajv2020({ allErrors: true, allowUnionTypes: true }).compile(
  JSON.parse(readFileSync(RESULT_SCHEMA, 'utf8')) as object,
);

export function listBreaches(result: JsonResult): readonly string[] {
  if (!validate(JSON.parse(JSON.stringify(result))))
    return validate.errors!.map(
      ({ instancePath, message, params }) => `${instancePath} ${message} ${JSON.stringify(params)}`,
    );
  return countColumns.flatMap((outcome) =>
    listWrongSums(result, outcome).map((place) => `${outcome} in ${place}`),
  );
}

function listWrongSums(result: JsonResult, outcome: (typeof countColumns)[number]): readonly string[] {
  const { scorecard, series, by_queue: queues, by_workload: workloads, services } = result;
  const total = scorecard[outcome];
  const consumers = new Set(
    services?.nodes.flatMap((node) => (node.kind === 'subscriber' ? node.workloads : [])),
  );
  const published = Object.entries(workloads).map(([name, counts]) => ({
    count: (consumers.has(name) ? counts.outputs : counts)?.[outcome] ?? 0,
  }));
  const queued = Object.entries(queues).map(([name, counts]) => ({ name, count: counts[outcome] }));
  return [
    ...(sumCounts(series[outcome]) === total ? [] : ['series']),
    ...(sumCounts(published) === total ? [] : ['by_workload']),
    ...(sumCounts(queued) >= total && (total > 0 || sumCounts(queued) === 0) ? [] : ['by_queue']),
    ...queued
      .filter(({ name, count }) => sumCounts(series.by_queue[name]?.[outcome] ?? []) !== count)
      .map(({ name }) => `series.by_queue.${name}`),
  ];
}
