/** Schema of `expect`. */
import * as z from 'zod';
import {
  applicationFigures,
  availabilityFigures,
  clientStates,
  figureWords,
  messageFigures,
  messageOutcomes,
  nodeStates,
  queueStates,
} from '../results.ts';
import { eventName, writtenEventFields } from './events.ts';
import { byNode, fieldValue, flag, name, nodeName, oneOrMore, rows, time } from './values.ts';

/** A number, a comparison (`"<= 3"`), or the name of another figure. The block decides which figures are allowed. */
const operand = z.union([z.number(), z.string()]);
const bound = z
  .union([
    z.number(),
    z.string(),
    z
      .strictObject({ min: operand.optional(), max: operand.optional() })
      .refine((given) => given.min !== undefined || given.max !== undefined, {
        error: 'min, max or both are needed',
      }),
  ])
  .meta({ title: 'bound' });
export type WrittenBound = z.output<typeof bound>;

/** Bounds by figure. They are made once for all blocks. */
const figureBounds = new Map(
  Object.entries(figureWords).map(([figure, words]) => [figure, bound.optional().describe(words)]),
);

function figures<Figure extends keyof typeof figureWords>(names: readonly Figure[]) {
  const entries = names.map((figure) => [figure, figureBounds.get(figure)]);
  return z.strictObject(Object.fromEntries(entries) as Record<Figure, z.ZodOptional<typeof bound>>);
}

const ofQueue = z.record(name, figures([...messageFigures, ...availabilityFigures]));
const ofWorkload = z.record(
  name,
  figures([...messageFigures, ...availabilityFigures, ...applicationFigures]),
);
const nodeSet = byNode(z.array(nodeName));

const queue = z.union([
  z.literal('absent'),
  z.strictObject({
    type: oneOrMore(z.enum(['classic', 'quorum', 'stream']))
      .optional()
      .describe('its type'),
    state: oneOrMore(z.enum(queueStates)).optional().describe('its state'),
    master: oneOrMore(nodeName).optional().describe('the node of its leader'),
    leader: oneOrMore(nodeName).optional().describe('the same as `master`'),
    mirrors: z.array(nodeName).optional().describe('the nodes of all its mirrors'),
    synchronised_mirrors: z.array(nodeName).optional().describe('the nodes of its synchronised mirrors'),
    members: z.array(nodeName).optional().describe('the members of a quorum queue or stream'),
    online: z.array(nodeName).optional().describe('the members that are up'),
    messages_ready: oneOrMore(bound).optional().describe('messages that wait for a consumer'),
    messages_unacknowledged: oneOrMore(bound).optional().describe('messages that a consumer holds'),
    messages_delayed: oneOrMore(bound)
      .optional()
      .describe('returned messages that wait before their next delivery'),
    messages_dlx: oneOrMore(bound)
      .optional()
      .describe('messages that wait to be dead-lettered (at least once)'),
  }),
]);

const moment = z.strictObject({
  time: z
    .union([z.literal('end').transform(() => null), z.literal('before_drain'), time])
    .describe(
      'a time; `before_drain`: when the scenario is over and the clients are still connected; `end`: after the drain has emptied the queues',
    ),
  seen_by: nodeName.optional().describe('the node that is asked about queues'),
  nodes: byNode(oneOrMore(z.enum(nodeStates)))
    .default({})
    .describe('the state of each node'),
  partitions: nodeSet.optional().describe('which nodes each node reports as partitioned'),
  members: nodeSet.default({}).describe('which nodes each node counts as members of the cluster'),
  running: nodeSet.default({}).describe('which nodes each node takes for running'),
  queues: z
    .record(name, queue)
    .default({})
    .describe('queues as `rabbitmqctl list_queues` shows them, or `absent`'),
  clients: z
    .record(name, oneOrMore(z.enum(clientStates)))
    .default({})
    .describe('the state of each client'),
});

const timelineRow = z.strictObject({
  event: eventName.describe('the event; its fields stand beside it'),
  ...writtenEventFields,
  count: bound.optional().describe('how often the event happens; by default at least once'),
  after: time.optional().describe('only events from this time on count'),
  before: time.optional().describe('only events until this time count'),
  never: z.literal(true).optional().describe('the event does not happen'),
  fails: z
    .boolean()
    .optional()
    .describe(
      'of `operator` and `amqp_reply`: `true` for any exit code or reply code of a failure, `false` for success',
    ),
  contains: z
    .string()
    .min(1, { error: 'every text contains the empty text' })
    .optional()
    .describe('a part of the `output`, `text` or `reason`'),
});

/** Keys that describe a cause, as under `causes` in a result. */
const cause = {
  rule: oneOrMore(name).optional().describe('the rule that decided, such as MIR-18, or any of several'),
  outcome: z.enum(messageOutcomes).optional().describe('the outcome of the messages'),
  messages: bound.optional().describe('how many messages had this outcome; by default at least one'),
  confirmed: bound.optional().describe('how many of them the broker had confirmed'),
};

const causeRow = z.strictObject({
  hazard: name.describe('HAZ-3, or unexplained'),
  ...cause,
  never: z.literal(true).optional().describe('no message may have this outcome'),
});

const blockKeys = {
  messages: figures(messageFigures).default({}).describe('the figures of all messages together'),
  availability: figures(availabilityFigures).default({}).describe('how long clients stood still, in seconds'),
  workloads: ofWorkload.default({}).describe('the same figures for one workload, by its name'),
  queues: ofQueue.default({}).describe('the same figures for one queue, by its name'),
  at: rows(moment, 'the state of the cluster at a moment, as an operator would see it'),
  timeline: rows(timelineRow, 'events of the cluster and its clients'),
  causes: z.array(causeRow).optional().describe('why messages were lost, doubled, reordered or stuck'),
};

const block = z.strictObject(blockKeys).meta({ title: 'block' });

const cell = z.record(z.string(), fieldValue);

/** The hazard that a scenario demonstrates: the cells in which it shows. It must not show in any other cell. */
const hazard = z.strictObject({
  id: name.describe('the hazard, such as HAZ-3'),
  ...cause,
  cells: z
    .union([cell.transform((one) => [one]), z.array(cell).min(1, { error: 'the list is empty' })])
    .optional()
    .describe('the cells of the matrix that show the hazard, by their values; no other cell may show it'),
  shows: block
    .optional()
    .describe(
      'the signs of a hazard that harms no message; cells without the hazard must not have these signs',
    ),
  sometimes: flag(
    false,
    'the hazard depends on chance: at least one seed of a cell has to show it, not every seed',
  ),
});

export const expect = z.strictObject({
  ...blockKeys,
  any_of: z
    .array(block)
    .min(1, { error: 'the list is empty' })
    .optional()
    .describe('several outcomes are right: each seed has to show one of these blocks'),
  all_reached: flag(false, 'some seed has to show each block of `any_of`'),
  sometimes: oneOrMore(block)
    .optional()
    .describe('a block that at least one seed has to show; with a list, this holds for each block'),
  hazard: hazard
    .optional()
    .describe('the hazard that the scenario is about, and the only cells in which it shows'),
});

export type WrittenExpect = z.output<typeof expect>;
export type WrittenBlock = z.output<typeof block>;
export type WrittenCause = z.output<typeof causeRow>;
export type WrittenHazard = z.output<typeof hazard>;
export type WrittenMoment = z.output<typeof moment>;
