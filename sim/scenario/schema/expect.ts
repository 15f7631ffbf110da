/** Schema of `expect`. */
import * as z from 'zod';
import { formerKeys } from '../former-keys.ts';
import {
  addedFaultKinds,
  type AddedFaultKind,
  applicationMetrics,
  availabilityMetrics,
  clientStates,
  clusterEndings,
  countLabels,
  coverageGapKinds,
  metricLabels,
  messageMetrics,
  messageOutcomes,
  nodeStates,
  proofGapKinds,
  queueStates,
  survivalScopes,
  unavoidableHazardNames,
  workMetrics,
  scopedOutcomes,
  totalLabels,
} from '../results.ts';
import { eventName, writtenEventFields } from '../events/event-schema.ts';
import {
  byNode,
  fieldValue,
  flag,
  name,
  nodeName,
  oneOrMore,
  rows,
  shortText,
  time,
} from '../values/values.ts';

/** A number, a comparison (`"<= 3"`), or the name of another metric. The block decides which metrics are allowed. */
const operand = z.union([z.number(), z.string()]);
const bound = z
  .union([
    z.number(),
    z.string(),
    z
      .strictObject({ min: operand.optional(), max: operand.optional() })
      .refine((given) => given.min !== undefined || given.max !== undefined, {
        error: 'expected min, max or both',
      }),
  ])
  .meta({ title: 'bound' });
export type WrittenBound = z.output<typeof bound>;

/** Bounds by metric. They are made once for all blocks. */
const metricBounds = new Map(
  Object.entries(metricLabels).map(([metric, words]) => [metric, bound.optional().describe(words)]),
);

function metrics<Metric extends keyof typeof metricLabels>(names: readonly Metric[]) {
  const entries = names.map((metric) => [metric, metricBounds.get(metric)]);
  const former = Object.entries(formerKeys.counters).flatMap(([metric, key]) =>
    names.some((each) => each === metric) ? [[key, bound.optional().meta({ deprecated: true })]] : [],
  );
  return z.strictObject(
    Object.fromEntries([...entries, ...former]) as Record<Metric, z.ZodOptional<typeof bound>>,
  );
}

const serviceKeys = {
  unprocessed: bound
    .optional()
    .describe(
      'messages that were due to this consumer and that it did not process, including those that never arrived',
    ),
  duplicates: bound
    .optional()
    .describe('messages whose work this consumer did more than once, including repeats from upstream'),
  outage: bound.optional().describe('the longest wait of this workload, such as `"< 30s"`'),
};

function describeBounds<Key extends string>(
  labels: Readonly<Record<Key, string>>,
  keys: readonly Key[] = Object.keys(labels) as Key[],
) {
  const entries = keys.map((key) => [key, bound.optional().describe(labels[key])]);
  return Object.fromEntries(entries) as Record<Key, z.ZodOptional<typeof bound>>;
}

const outcomeKeys = describeBounds<(typeof scopedOutcomes)[number]>(countLabels, scopedOutcomes);
const totalKeys = describeBounds(totalLabels);

const ofQueue = z.record(name, metrics([...messageMetrics, ...availabilityMetrics]).extend(outcomeKeys));
const ofWorkload = z.record(
  name,
  metrics([...messageMetrics, ...availabilityMetrics, ...applicationMetrics]).extend({
    ...outcomeKeys,
    ...totalKeys,
    ...serviceKeys,
  }),
);
const ofNode = z.strictObject({
  peak_memory_bytes: bound.optional().describe('the highest resident memory'),
  peak_disk_bytes: bound.optional().describe('the highest disk usage'),
  memory_bytes: bound.optional().describe('the resident memory at the end, before the final drain'),
  disk_bytes: bound.optional().describe('the disk usage at the end, before the final drain'),
  alarm_count: bound.optional().describe('the number of memory and disk alarms that the node raised'),
  oom_kills: bound.optional().describe('how often the node was OOM-killed; requires `oom_kill`'),
});
const nodeSet = byNode(z.array(nodeName));

const queue = z.union([
  z.literal('absent'),
  z.strictObject({
    type: oneOrMore(z.enum(['classic', 'quorum', 'stream']))
      .optional()
      .describe('the queue type'),
    state: oneOrMore(z.enum(queueStates)).optional().describe('the queue state'),
    master: oneOrMore(nodeName).optional().describe('the node that hosts the leader'),
    leader: oneOrMore(nodeName).optional().describe('an alias of `master`'),
    mirrors: z.array(nodeName).optional().describe('the nodes that host mirrors, the oldest first'),
    synchronised_mirrors: z.array(nodeName).optional().describe('the nodes that host synchronised mirrors'),
    members: z.array(nodeName).optional().describe('the members of a quorum queue or stream'),
    online: z.array(nodeName).optional().describe('the members that are online'),
    messages_ready: oneOrMore(bound).optional().describe('messages ready for delivery'),
    messages_unacknowledged: oneOrMore(bound)
      .optional()
      .describe('messages delivered but not yet acknowledged'),
    messages_delayed: oneOrMore(bound).optional().describe('requeued messages waiting for a delayed retry'),
    messages_dlx: oneOrMore(bound).optional().describe('messages waiting for at-least-once dead-lettering'),
  }),
]);

const moment = z.strictObject({
  time: z
    .union([z.literal('end').transform(() => null), z.literal('before_drain'), time])
    .describe(
      'a time, `before_drain` (the scenario has finished and clients are still connected) or `end` (the final drain has emptied the queues)',
    ),
  seen_by: nodeName.optional().describe('the node to query for queue state'),
  nodes: byNode(oneOrMore(z.enum(nodeStates)))
    .default({})
    .describe('the state of each node'),
  partitions: nodeSet.optional().describe('the partitions that each node reports'),
  members: nodeSet.default({}).describe('the cluster members that each node reports'),
  running: nodeSet.default({}).describe('the running nodes that each node reports'),
  queues: z
    .record(name, queue)
    .default({})
    .describe('queues as reported by `rabbitmqctl list_queues`, or `absent`'),
  clients: z
    .record(name, oneOrMore(z.enum(clientStates)))
    .default({})
    .describe('the state of each client'),
});

const timelineRow = z.strictObject({
  event: eventName.describe('the event type; add its fields as sibling keys to narrow the match'),
  ...writtenEventFields,
  count: bound.optional().describe('how many times the event must occur; at least once by default'),
  after: time.optional().describe('ignores events at or before this time'),
  before: time.optional().describe('ignores events at or after this time'),
  never: z.literal(true).optional().describe('the event must not occur'),
  fails: z
    .boolean()
    .optional()
    .describe(
      'for `operator` and `amqp_reply`: `true` matches any failing exit code or reply code, `false` matches success',
    ),
  contains: z
    .string()
    .min(1, { error: 'an empty string matches everything' })
    .optional()
    .describe('a substring of `output`, `text` or `reason`'),
});

const seriesRow = z.strictObject({
  after: time.optional().describe('the start of the window, inclusive; the start of the run by default'),
  before: time.optional().describe('the end of the window, exclusive; the end of the run by default'),
  lost: bound
    .optional()
    .describe('messages that were lost, or were confirmed and became unreachable, in the window'),
  duplicates: bound
    .optional()
    .describe('messages that were processed more than once, at the delivery that caused it'),
  duplicated: bound.optional().describe('messages that were delivered for the second time in the window'),
  redelivered: bound.optional().describe('deliveries with the redelivered flag in the window'),
  unconfirmed: bound
    .optional()
    .describe('unconfirmed messages that failed in the window and never reached a consumer'),
});

/** Keys that describe a cause, as under `causes` in a result. */
const cause = {
  rule: oneOrMore(name)
    .optional()
    .describe('the rule responsible, such as MIR-18, or a list of alternatives'),
  outcome: z.enum(messageOutcomes).optional().describe('what happened to the messages'),
  messages: bound.optional().describe('how many messages had this outcome; at least one by default'),
  confirmed: bound.optional().describe('how many of those messages were confirmed'),
};

const causeRow = z.strictObject({
  hazard: name.describe('a hazard ID such as HAZ-3, or `unexplained`'),
  ...cause,
  never: z.literal(true).optional().describe('no message may have this outcome'),
});

const work = metrics(workMetrics).extend({
  by_consumer: z
    .record(name, metrics(workMetrics))
    .optional()
    .describe('the same counts per consuming workload'),
});

const columnKeys = {
  ...describeBounds(countLabels),
  outage: bound
    .optional()
    .describe(
      'the longest time in which a client could not work, such as `"< 30s"`; 0 allows waits below 0.5 s',
    ),
  ends: oneOrMore(z.enum([...clusterEndings, 'any']))
    .optional()
    .describe(
      'the state of the cluster when the run ends, or its worst if several apply; a list allows any of its states',
    ),
};

const blockKeys = {
  ...columnKeys,
  ...totalKeys,
  guarantee: z
    .enum(['at_least_once', 'exactly_once'])
    .optional()
    .describe(
      '`at_least_once`: no message is lost, dropped, stuck or left blocked by an alarm, and only poison messages are parked. `exactly_once`: no duplicates either',
    ),
  work: work.optional().meta({ deprecated: true }),
  messages: metrics(messageMetrics).default({}).describe("the broker's counters for the whole run"),
  availability: metrics(availabilityMetrics)
    .default({})
    .describe('latencies, and periods in which no client got anything'),
  workloads: ofWorkload.default({}).describe('outcomes and counters of workloads, by name'),
  queues: ofQueue.default({}).describe('outcomes and counters of queues, by name'),
  resources: byNode(ofNode)
    .optional()
    .describe('memory and disk per node, in bytes or with a unit, such as `"< 1.5GiB"`'),
  at: rows(moment, 'the state of the cluster at a given time, as an operator would see it'),
  timeline: rows(timelineRow, 'cluster and client events'),
  series: z
    .array(seriesRow)
    .optional()
    .describe('message loss, duplicates and redeliveries within a time window'),
  causes: z.array(causeRow).optional().describe('why messages were lost, duplicated, reordered or stuck'),
};

const block = z.strictObject(blockKeys).meta({ title: 'block' });

const cell = z.record(z.string(), fieldValue);

/** The hazard that a scenario demonstrates: the cells in which it shows. It must not show in any other cell. */
const hazard = z.strictObject({
  id: name.describe('the hazard ID, such as HAZ-3'),
  ...cause,
  cells: z
    .union([cell.transform((one) => [one]), z.array(cell).min(1, { error: 'the list must not be empty' })])
    .optional()
    .describe('the matrix values for which the hazard must occur; it must not occur for any others'),
  shows: block
    .optional()
    .describe(
      'the symptoms of a hazard that affects no individual message; they must be absent from the other matrix cells',
    ),
  sometimes: flag(false, 'the hazard is timing-dependent, so only one seed per matrix cell has to show it'),
});

const metricLimits = {
  messages: metrics(messageMetrics).optional().describe('the limits on message counts'),
  availability: metrics(availabilityMetrics).optional().describe('the limits on latencies'),
  workloads: ofWorkload.optional().describe('the limits of single workloads, by name'),
  queues: ofQueue.optional().describe('the limits of single queues, by name'),
  resources: byNode(ofNode).optional().describe('the limits of single nodes, by name'),
};

const limits = z.strictObject({ ...columnKeys, ...metricLimits }).meta({ title: 'columns' });

const underFaults = z.strictObject({
  ...(Object.fromEntries(
    Object.entries(columnKeys).map(([column, schema]) => [
      column,
      schema.describe(`the limit on \`${column}\` for every added fault`),
    ]),
  ) as typeof columnKeys),
  ...metricLimits,
  ...(Object.fromEntries(
    addedFaultKinds.map((kind) => [kind, limits.optional().describe(`the limits for \`${kind}\` alone`)]),
  ) as Record<AddedFaultKind, z.ZodOptional<typeof limits>>),
});

const patterns = z.array(shortText).min(1, { error: 'the list must not be empty' });
const flows = z
  .record(name, z.union([oneOrMore(shortText), z.record(shortText, z.union([shortText, patterns]))]))
  .meta({ title: 'flows' });

const allowance = z.union([
  z.enum([...proofGapKinds, ...coverageGapKinds, ...unavoidableHazardNames]),
  z.strictObject({
    idle_binding: oneOrMore(name).optional().describe('these bindings only, each as `DESTINATION:KEY`'),
    ineffective_setting: oneOrMore(name)
      .optional()
      .describe('these settings only, as the failure names them'),
    shared_queue: oneOrMore(name).optional().describe('these queues only'),
    risk: oneOrMore(name).optional().describe('these risks only, each as `KIND:QUEUE` or `KIND:CLIENT`'),
  }),
]);

export const expect = z.strictObject({
  ...blockKeys,
  other_damage: z
    .literal('any')
    .optional()
    .describe('checks only what is written, and allows all other damage and gaps'),
  strict: flag(false, 'also fails on waits, duplicates and refusals that are not named, and on every gap'),
  accept: oneOrMore(allowance).optional().describe('the gaps, risks and hazards that do not fail the check'),
  allow: oneOrMore(allowance).optional().meta({ deprecated: true }),
  survives: oneOrMore(z.enum(survivalScopes))
    .optional()
    .describe(
      'also runs the scenario with added faults. `any_node`: each node in turn is killed, powered off, frozen and isolated, all restart in turn, and the consumers crash. `any_zone`: each zone loses power and is cut off. `any_proxy`: each proxy is killed and loses power',
    ),

  under_faults: underFaults
    .optional()
    .describe('the limits for the faults that `survives` adds, in place of the upper limits in `expect`'),
  receives: flows
    .optional()
    .describe(
      'by consumer: the routing keys of which it must get every message, as topic patterns. A map gives them by exchange',
    ),
  receives_only: flows.optional().describe('like `receives`, and the consumer must get no other key'),
  any_of: z
    .array(block)
    .min(1, { error: 'the list must not be empty' })
    .optional()
    .describe('alternative outcomes: every seed must match at least one of these blocks'),
  all_reached: flag(false, 'every block of `any_of` must be matched by at least one seed'),
  sometimes: oneOrMore(block)
    .optional()
    .describe('a block that at least one seed must match; with a list, this applies to each block'),
  // `cell-expectations.ts` merges these blocks into `expect` before validation, so no code needs their type.
  when: z
    .record(z.string(), block as z.ZodType)
    .optional()
    .describe('by a value of the `matrix`: what must also hold in the cells with that value'),
  hazard: hazard
    .optional()
    .describe('the hazard that the scenario demonstrates, and the matrix cells in which it occurs'),
});

export type WrittenExpect = z.output<typeof expect>;
export type WrittenBlock = z.output<typeof block>;
export type WrittenCause = z.output<typeof causeRow>;
export type WrittenHazard = z.output<typeof hazard>;
export type WrittenSeriesRow = z.output<typeof seriesRow>;
export type WrittenMoment = z.output<typeof moment>;
export type WrittenLimits = z.output<typeof limits>;
