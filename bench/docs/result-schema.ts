/** The JSON Schema of the public result. A test keeps docs/reference/result.schema.json equal to it. */
import * as z from 'zod';
import { problemKinds } from '../../sim/analysis/result/problem-order.ts';
import { countColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { badEndings } from '../../sim/analysis/scorecard/scorecard.ts';
import { availabilityMetrics, messageMetrics } from '../../sim/scenario/results.ts';
import { RESULT_FORMAT } from '../../sim/output/document/json/write-result.ts';
import { headlineNames } from '../../sim/output/words/headline-kinds.ts';

const count = z.int().min(0);
const seconds = z.number();
const texts = z.array(z.string());
const mark = z.literal(true).optional();
const scalar = z.union([z.string(), z.number(), z.boolean(), z.null()]);
/** A part that the reference page describes in words. */
const part = z.looseObject({});

function nameEach<Name extends string, Value extends z.ZodType>(names: readonly Name[], value: Value) {
  return Object.fromEntries(names.map((name) => [name, value])) as Record<Name, Value>;
}

const outcomes = nameEach(countColumns, count);
const points = z.array(z.strictObject({ at: seconds, count })).meta({ id: 'points' });
const series = nameEach([...countColumns, 'redelivered'], points);

const fault = z.strictObject({ line: z.int(), time: seconds, text: z.string() }).meta({ id: 'fault' });

const settings = z
  .array(
    z.strictObject({
      key: z.string(),
      path: z.string().nullable(),
      value: z.string(),
      file: z.string().nullable(),
      line: z.int().nullable(),
      default: z.strictObject({ since: z.string().optional() }).optional(),
    }),
  )
  .meta({ id: 'settings' });

const size = { size: z.number(), of: count.optional(), end: z.enum(['cut_short', 'never']).optional() };

const problemName = {
  key: z.string(),
  kind: z.enum(problemKinds),
  service: z.string(),
  queue: z.string().optional(),
  is_output: mark,
  planned: mark,
};

const cause = z.strictObject({
  kind: z.string(),
  text: z.string(),
  count: count.optional(),
  settings,
  faults: z.array(fault),
  hazard: z.string().optional(),
  rule: z.string().optional(),
  second_cause: z.strictObject({ hazard: z.string(), lost: count }).optional(),
});

const waitPart = z.strictObject({
  from: seconds,
  until: seconds,
  kind: z.string(),
  text: z.string(),
  is_planned: mark,
  rounds: count.optional(),
  behind: z.string().optional(),
  settings,
  fault: fault.optional(),
});

const problem = z.strictObject({
  ...problemName,
  ...size,
  substantial: z.boolean(),
  fails: mark,
  follows: z.string().optional(),
  heirs: texts.optional(),
  subjects: texts.optional(),
  is_unrecovered: mark,
  is_further: mark,
  recurrence: z.strictObject({ first: seconds, count, seconds, is_lower_bound: mark }).optional(),
  causes: z.array(cause),
  parts: z.array(waitPart).optional(),
  chain: z.array(z.strictObject({ time: seconds, kind: z.string(), text: z.string(), settings })).optional(),
});

const splitBrain = z.strictObject({
  queue: z.string(),
  leaders: texts,
  from: seconds,
  until: seconds.nullable(),
  settings,
});

const changes = z
  .array(
    z.strictObject({
      ...problemName,
      before: z.strictObject(size),
      after: z.strictObject(size),
      fault: z.string().optional(),
      is_light: mark,
    }),
  )
  .meta({ id: 'changes' });

const step = z.strictObject({
  instruction: z.string(),
  needs_code: z.boolean(),
  is_optional: z.boolean(),
  note: z.string(),
  changes: texts,
  gains: changes,
  costs: changes,
});

const otherRuns = z.strictObject({
  title: z.string(),
  rows: z.array(
    z.strictObject({ label: z.string(), before: z.number().nullable(), after: z.number().nullable() }),
  ),
});

const advice = z.strictObject({
  kind: z.enum(['fix', 'mitigation', 'repair', 'no_change', 'choice', 'untested']),
  sentence: z.string(),
  recovery: z.looseObject({ sentence: z.string(), set: texts }).optional(),
  steps: z.array(step),
  remarks: texts,
  still_open: texts,
  passes_check: z.boolean().optional(),
  other_runs: otherRuns.optional(),
  set: texts,
  command: z.string(),
  lines: z.array(z.looseObject({ place: z.string(), text: z.string() })),
  diff: z.looseObject({ file: z.string() }).optional(),
  migrations: texts.optional(),
  choice: z.strictObject({ sentence: z.string(), set: texts, command: z.string() }).optional(),
});

const scorecard = z.strictObject({
  total: count,
  processed: count,
  ...outcomes,
  redelivered: count,
  refusals: texts.optional(),
  outage: z.strictObject({ seconds, end: z.enum(['recovered', 'cut_short', 'never']) }),
  not_recovered: count,
  ends: z.array(z.enum(badEndings)),
  absent_nodes: texts.optional(),
  at_stake: count.optional(),
  is_incomplete: mark,
});

const workload = z
  .object({ ...nameEach(countColumns, count.optional()), outputs: z.strictObject(outcomes).optional() })
  .catchall(z.number());

const details = {
  lanes: part.optional(),
  rules: texts.optional(),
  gaps: z
    .array(z.strictObject({ kind: z.string(), line: z.int().optional(), sentence: z.string() }))
    .optional(),
  members: z.record(z.string(), texts).optional(),
  running: z.record(z.string(), texts).optional(),
  views: part.optional(),
  at_stake: z.array(z.strictObject({ queue: z.string(), node: z.string(), messages: count })).optional(),
  outbox_waits: z.array(part).optional(),
  queue_risks: part.optional(),
  assumed_timeouts: texts.optional(),
  publisher_protocols: z.record(z.string(), z.string()).optional(),
};

const result = z.strictObject({
  format: z.literal(RESULT_FORMAT),
  scenario: z.string(),
  rabbitmq: z.string(),
  release: z.string().optional(),
  known_bugs: texts.optional(),
  seed: z.int(),
  matrix: z.record(z.string(), scalar),
  duration: seconds,
  verdict: z.enum(['passed', 'failed', 'unknown', 'unchecked']),
  failures: z.array(z.looseObject({ line: z.int(), expected: z.string(), observed: scalar })),
  expectations: z.strictObject({ held: count, failed: count, undecided: count }),
  headline: z.strictObject({
    label: z.string(),
    sentence: z.string(),
    kind: z.enum(headlineNames),
    gravity: z.enum(['good', 'unsure', 'bad']),
  }),
  scorecard,
  answer: z.strictObject({
    problems: z.array(problem),
    split_brains: z.array(splitBrain).optional(),
    do_this: advice.nullable(),
    caveats: texts,
  }),
  by_queue: z.record(z.string(), z.object(outcomes).catchall(z.number())),
  by_workload: z.record(z.string(), workload),
  series: z.strictObject({ ...series, by_queue: z.record(z.string(), z.strictObject(series)) }),
  steps: z.array(z.looseObject({ line: z.int(), step: z.string(), outcome: z.string() })),
  timeline: z.array(z.looseObject({ time: seconds, event: z.string() })),
  messages: z.strictObject(nameEach(messageMetrics, count)),
  availability: z.strictObject(nameEach(availabilityMetrics, seconds.nullable())),
  services: z.looseObject({
    nodes: z.array(
      z.looseObject({ name: z.string(), kind: z.enum(['publisher', 'subscriber']), due: count }),
    ),
    queues: z.array(z.looseObject({ name: z.string() })),
  }),
  clients: z.record(z.string(), z.enum(['working', 'stopped', 'not_recovered'])).optional(),
  resources: z.record(z.string(), part).optional(),
  nodes: z.record(z.string(), z.looseObject({ state: z.string(), partitions: texts })),
  queues: z.record(z.string(), z.looseObject({ type: z.string(), state: z.string() })),
  fast_forward: part.optional(),
  unsettled: z.looseObject({ ended_by: z.string() }).optional(),
  handler_log: z.array(z.strictObject({ time: seconds, workload: z.string(), text: z.string() })).optional(),
  trace_hash: z.string(),
  ...details,
});

export const RESULT_SCHEMA = 'docs/reference/result.schema.json';

export function formatResultSchema(): string {
  const schema = z.toJSONSchema(result.meta({ title: 'The result of a Watership run' }));
  return `${JSON.stringify(schema, null, 2)}\n`;
}
