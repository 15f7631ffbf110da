/** Builds the expectations, each with its line in the file. */
import type { Node } from 'yaml';
import { formerKeys } from '../former-keys.ts';
import type { FieldTable } from '../model-parts.ts';
import type {
  ExpectBlock,
  Expectations,
  ExpectedSet,
  MetricExpectation,
  MomentExpectation,
  QueueExpectation,
  QueueFieldExpectation,
  ResourceExpectation,
  ScopedMetrics,
  SeriesExpectation,
  TimelineExpectation,
} from '../expect-model.ts';
import { applicationMetrics, availabilityMetrics, isTimeMetric, messageMetrics } from '../results.ts';
import type {
  WrittenBlock,
  WrittenBound,
  WrittenExpect,
  WrittenMoment,
  WrittenSeriesRow,
} from '../schema/expect.ts';
import { formatTime } from '../units.ts';
import { formatBounds, buildBounds, buildByteBounds, buildTimeBounds } from './bounds.ts';
import { buildColumns, listOpenColumns } from './expect-columns.ts';
import { buildOutcomeLimits } from './expect-outcomes.ts';
import { buildAllowances, buildFlows, buildSurvival } from './expect-survival.ts';
import { buildCause, buildHazard, type MatrixCell } from './causes.ts';
import type { Checker } from '../checks/checker.ts';
import { checkEventFields } from '../checks/events.ts';
import type { NameKind } from '../checks/names.ts';
import { answerCodes, sayingFields, timelineEvents } from '../events/event-table.ts';
import type { Workload } from '../workload-model.ts';
import { buildServiceLimits } from './expect-services.ts';

interface ExpectedSetup {
  /** The end of the run, if it is known in advance. */
  readonly endUs: number | null;
  readonly workloads: readonly Workload[];
}

export function buildExpect(
  checker: Checker,
  written: WrittenExpect,
  setup: ExpectedSetup,
  cell: MatrixCell,
): Expectations {
  const at = checker.in('expect');
  const { any_of: anyOf = [], all_reached: allReached, sometimes: blocks = [], hazard } = written;
  if (allReached && !written.any_of)
    at.in('all_reached').key.problem('all_reached has no effect without any_of');
  const [sometimes = null, ...others] = blocks.map((each, index) =>
    buildBlock(blocks.length > 1 ? at.in('sometimes', index) : at.in('sometimes'), each, setup),
  );

  return {
    ...buildBlock(at, written, setup),
    written: readWritten(at),
    otherDamage: written.strict ? 'strict' : (written.other_damage ?? 'fails'),
    ...buildAllowances(written),
    ...buildSurvival(at, written, setup.workloads),
    ...buildFlows(at, written),
    anyOf: anyOf.map((each, index) => buildBlock(at.in('any_of', index), each, setup)),
    allReached,
    sometimes,
    ...(others.length > 0 && { otherSometimes: others }),
    ...(hazard && {
      hazard: buildHazard(at.in('hazard'), hazard, cell, (place, shows) => buildBlock(place, shows, setup)),
    }),
  };
}

/** `expect` after all overrides, without the defaults and conversions of the schema. */
function readWritten({ file: { document } }: Checker): FieldTable {
  return (document.yaml.get('expect', true) as Node | undefined)?.toJS(document.yaml) ?? {};
}

function buildBlock(at: Checker, written: WrittenBlock, setup: ExpectedSetup): ExpectBlock {
  const { endUs } = setup;
  const { messages, availability, workloads, queues, at: moments, timeline, causes, series } = written;
  const scorecard = buildColumns(at, written);
  const openColumns = listOpenColumns(written);
  const outcomes = buildOutcomeLimits(at, written, setup.workloads);
  const services = buildServiceLimits(at, written, setup.workloads).filter(({ bounds }) => bounds.length > 0);
  return {
    line: at.line,
    messages: buildMetrics(at.in('messages'), messages, messageMetrics),
    availability: buildMetrics(at.in('availability'), availability, availabilityMetrics),
    workloads: buildScoped(at.in('workloads'), workloads, workloadMetrics, 'workload', 'client'),
    queues: buildScoped(at.in('queues'), queues, queueMetrics, 'queue'),
    at: moments.map((moment, index) => buildMoment(at.in('at', index), moment, endUs)),
    timeline: timeline.map((row, index) => buildRow(at.in('timeline', index), row)),
    // The field is absent rather than empty, so that a file without `causes` gives the same scenario as before `causes`
    // existed.
    ...(causes && { causes: causes.map((row, index) => buildCause(at.in('causes', index), row)) }),
    ...(series && { series: series.map((row, index) => buildSeries(at.in('series', index), row, endUs)) }),
    ...(written.resources && { resources: buildResources(at.in('resources'), written.resources) }),
    ...(outcomes.length > 0 && { outcomes }),
    ...(openColumns.length > 0 && { openColumns }),
    ...(written.guarantee && { guarantee: { name: written.guarantee, line: at.in('guarantee').line } }),
    ...(scorecard.length > 0 && { scorecard }),
    ...(services.length > 0 && { services }),
  };
}

function buildResources(
  map: Checker,
  written: { readonly [node: string]: WrittenMetrics },
): readonly ResourceExpectation[] {
  return listEntries(map, written, ['node']).map(({ name: node, value, at: ofNode }) => ({
    node,
    figures: Object.entries(value).flatMap(([metric, bound]) => {
      if (bound === undefined) return [];
      const at = ofNode.in(metric);
      const bounds = metric.endsWith('_bytes') ? buildByteBounds(at, bound) : buildBounds(at, bound);
      return { figure: metric, bounds, text: `${metric} ${formatBounds(bounds)}`, line: at.line };
    }),
  }));
}

const queueMetrics = [...messageMetrics, ...availabilityMetrics];
const workloadMetrics = [...queueMetrics, ...applicationMetrics];

type WrittenMetrics = { readonly [metric: string]: WrittenBound | undefined };

/** Builds expectations on metrics. `known` are the metrics of the block, which can also be compared with each other. */
function buildMetrics<Metric extends string>(
  block: Checker,
  written: WrittenMetrics,
  known: readonly Metric[],
): readonly MetricExpectation<Metric>[] {
  return known.flatMap((metric) => {
    const former: Readonly<Record<string, string | undefined>> = formerKeys.counters;
    const key = written[metric] === undefined ? (former[metric] ?? metric) : metric;
    const value = written[key];
    if (value === undefined) return [];
    const at = block.in(key);
    if (metric.startsWith('highest_')) at.needs(({ hasTimedQuorumQueues }) => hasTimedQuorumQueues);
    const bounds = (isTimeMetric(metric) ? buildTimeBounds : buildBounds)(at, value, known);
    return [{ figure: metric, bounds, text: `${metric} ${formatBounds(bounds)}`, line: at.line }];
  });
}

function buildScoped(
  block: Checker,
  written: { readonly [name: string]: WrittenMetrics },
  known: typeof workloadMetrics,
  ...kinds: readonly NameKind[]
): readonly ScopedMetrics[] {
  return listEntries(block, written, kinds).map(({ name, value, at, line }) => ({
    name,
    figures: buildMetrics(at, value, known),
    line,
  }));
}

/** Returns the entries of a map whose keys are names of these kinds, each with its place. */
function listEntries<Value>(
  map: Checker,
  written: { readonly [name: string]: Value },
  kinds: readonly NameKind[],
) {
  return Object.entries(written).map(([name, value]) => {
    const at = map.in(name);
    at.key.known(name, ...kinds);
    return { name, value, at, line: at.line };
  });
}

function buildMoment(at: Checker, written: WrittenMoment, endUs: number | null): MomentExpectation {
  const { time, seen_by: seenBy = null, partitions } = written;
  if (typeof time === 'number' && endUs !== null && time > endUs)
    at.in('time').problem(
      `the run ends at ${formatTime(endUs)}`,
      'use "end" or "before_drain", or increase settle',
    );
  if (seenBy !== null) at.in('seen_by').known(seenBy, 'node');
  const asked = ['nodes', 'partitions', 'members', 'running', 'queues', 'clients'] as const;
  if (!partitions && asked.every((key) => Object.keys(written[key] ?? {}).length === 0))
    at.problem(`this entry asserts nothing: add one of ${asked.join(', ')}`);
  const allowed = <Value>(
    key: string,
    map: { readonly [name: string]: readonly Value[] },
    ...kinds: readonly NameKind[]
  ) => listEntries(at.in(key), map, kinds).map(({ name, value: anyOf, line }) => ({ name, anyOf, line }));
  return {
    timeUs: time,
    seenBy,
    nodes: allowed('nodes', written.nodes, 'node'),
    partitions: partitions ? buildSets(at.in('partitions'), partitions) : null,
    partitionsLine: at.in('partitions').line,
    members: buildSets(at.in('members'), written.members),
    running: buildSets(at.in('running'), written.running),
    queues: Object.entries(written.queues).map(([name, given]) =>
      buildQueueExpectation(at.in('queues', name), name, given),
    ),
    clients: allowed('clients', written.clients, 'workload', 'client'),
    line: at.line,
  };
}

function buildSets(
  map: Checker,
  written: { readonly [name: string]: readonly string[] },
): readonly ExpectedSet[] {
  return listEntries(map, written, ['node']).map(({ name, value: nodes, at, line }) => {
    nodes.forEach((node, index) => at.in(index).known(node, 'node'));
    return { name, nodes, line };
  });
}

function buildQueueExpectation(
  at: Checker,
  name: string,
  written: WrittenMoment['queues'][string],
): QueueExpectation {
  const { line } = at;
  // With a numbered name, each client has its own queue. A file may then expect that no queue has the name with the
  // placeholder itself.
  if (written !== 'absent' || !at.file.names.numbered.has(name)) at.key.known(name, 'queue');
  if (written === 'absent') return { name, absent: true, fields: [], line };
  const fields: QueueFieldExpectation[] = [];
  for (const field of ['type', 'state', 'master', 'leader'] as const) {
    const anyOf = written[field];
    if (!anyOf) continue;
    if (field === 'master' || field === 'leader') at.in(field).eachKnown(anyOf, 'node');
    fields.push({ kind: 'value', field, anyOf, line: at.in(field).line });
  }
  for (const field of ['mirrors', 'synchronised_mirrors', 'members', 'online'] as const) {
    const nodes = written[field];
    if (!nodes) continue;
    nodes.forEach((node, index) => at.in(field, index).known(node, 'node'));
    const shared = { nodes, line: at.in(field).line };
    fields.push(
      field === 'mirrors' ? { kind: 'ordered', field, ...shared } : { kind: 'set', field, ...shared },
    );
  }
  for (const field of [
    'messages_ready',
    'messages_unacknowledged',
    'messages_delayed',
    'messages_dlx',
  ] as const) {
    const given = written[field];
    if (!given) continue;
    const anyOf = given.map((each, index) =>
      buildBounds(given.length > 1 ? at.in(field, index) : at.in(field), each),
    );
    const text = `${field} ${anyOf.map(formatBounds).join(' or ')}`;
    fields.push({ kind: 'count', field, anyOf, text, line: at.in(field).line });
  }
  return { name, absent: false, fields, line };
}

const seriesMetrics = ['lost', 'duplicates', 'duplicated', 'redelivered', 'unconfirmed'] as const;

function buildSeries(at: Checker, written: WrittenSeriesRow, endUs: number | null): SeriesExpectation {
  const { after = null, before = null, ...bounds } = written;
  if (before !== null && before <= (after ?? 0))
    at.in('before').problem(`this window is empty: "before" must be later than ${formatTime(after ?? 0)}`);
  if (after !== null && endUs !== null && after >= endUs)
    at.in('after').problem(
      `the run ends at ${formatTime(endUs)}, so this window is empty`,
      'use an earlier time, or increase settle',
    );
  if (seriesMetrics.every((metric) => bounds[metric] === undefined))
    at.problem(`this entry asserts nothing: add one of ${seriesMetrics.join(', ')}`);
  const window = [
    ...(after === null ? [] : [` after ${formatTime(after)}`]),
    ...(before === null ? [] : [` before ${formatTime(before)}`]),
  ].join(' and');
  return {
    afterUs: after,
    beforeUs: before,
    figures: buildMetrics(at, bounds, seriesMetrics).map((each) => ({
      ...each,
      text: `${each.text}${window}`,
    })),
  };
}

/** The keys of a row of `timeline` that are not fields of its event. */
export const timelineRowKeys = ['event', 'count', 'after', 'before', 'never', 'fails', 'contains'];

function buildRow(at: Checker, written: WrittenBlock['timeline'][number]): TimelineExpectation {
  const { event, count, after, before, never, fails, contains } = written;
  if (fails !== undefined && !answerCodes.has(event))
    at.in('fails').key.problem(
      `the ${event} event has no success or failure status`,
      `only ${[...answerCodes.keys()].join(' and ')} have one`,
    );
  if (
    contains !== undefined &&
    !sayingFields.some((field) => Object.hasOwn(timelineEvents[event].fields, field))
  )
    at.in('contains').key.problem(`the ${event} event has no text to match`);
  if (never && count !== undefined) at.in('count').key.problem('"never" and "count" cannot be used together');
  if (after !== undefined && before !== undefined && before <= after)
    at.in('before').problem(`"before" is earlier than "after" (${formatTime(after)})`);
  const counted = count === undefined ? null : buildBounds(at.in('count'), count);
  const bounds = never ? [{ comparison: '=' as const, than: 0 }] : counted;
  return {
    event,
    fields: checkEventFields(at, event, written, timelineRowKeys),
    ...(fails !== undefined && { fails }),
    ...(contains !== undefined && { contains }),
    count: bounds,
    afterUs: after ?? null,
    beforeUs: before ?? null,
    text: at.text,
    line: at.line,
  };
}
