/** Builds the expectations about the whole setup: `survives`, `under_faults`, `accept` and `receives`. */
import type { Checker } from '../checks/checker.ts';
import type {
  AllowedCoverageGap,
  Bound,
  ColumnLimits,
  Expectations,
  FlowExpectation,
  FlowPattern,
} from '../expect-model.ts';
import { formerKeys } from '../former-keys.ts';
import {
  addedFaultKinds,
  findFaultScope,
  coverageGapKinds,
  proofGapKinds,
  unavoidableHazardNames,
} from '../results.ts';
import type { WrittenExpect, WrittenLimits } from '../schema/expect.ts';
import { buildColumns, listOpenColumns } from './expect-columns.ts';
import type { Written } from '../schema/scenario.ts';
import type { NodeSpec } from '../model-parts.ts';
import type { Workload } from '../workload-model.ts';
import { buildMetricLimits } from './expect-metric-limits.ts';
import { buildServiceLimits } from './expect-services.ts';

/** How the management UI and permissions name the exchange without a name. */
export const DEFAULT_EXCHANGE = 'amq.default';

export function buildSurvival(
  at: Checker,
  written: WrittenExpect,
  workloads: readonly Workload[],
): Pick<Expectations, 'survival'> {
  const { survives, under_faults: limits } = written;
  const accepted = listAccepted(written).flatMap((entry) =>
    unavoidableHazardNames.filter((name) => name === entry),
  );
  const place = at.in('under_faults');
  if (survives === undefined) {
    const hint = 'add "survives: any_node"';
    if (limits !== undefined) place.key.problem('under_faults has no effect without survives', hint);
    if (accepted.length > 0)
      at.in('accept').key.problem(`accepting ${accepted[0]} has no effect without survives`, hint);
    return {};
  }
  const kinds = addedFaultKinds.filter(
    (kind) => survives.includes(findFaultScope(kind)) || limits?.[kind] !== undefined,
  );
  const byKind = Object.fromEntries(
    kinds.map((kind) => [kind, buildLimits(place.in(kind), workloads, limits?.[kind])]),
  );
  return {
    survival: {
      line: Math.max(at.line, at.in('survives').line),
      limits: { all: buildLimits(place, workloads, limits), ...byKind },
      ...(survives.some((scope) => scope !== 'any_node') && { scopes: survives }),
      ...(accepted.length > 0 && { accepted }),
    },
  };
}

/** Reports a value of `survives` that would have nothing to test, or would spare a node. */
export function checkSurvivalScopes(checker: Checker, { expect }: Written, nodes: readonly NodeSpec[]): void {
  const { zones, names, removed } = checker.file;
  const at = checker.in('expect', 'survives');
  if (expect?.survives === undefined || removed.length > 0) return;
  if (expect.survives.includes('any_proxy') && names.proxy.size === 0)
    at.problem('any_proxy needs a proxy', 'add one under "proxies", and name it in the "via" of the clients');
  if (!expect.survives.includes('any_zone')) return;
  const hasPods = names.service !== null;
  const hint = hasPods
    ? 'write machines: { w1: { zone: a }, w2: { zone: b }, w3: { zone: c } }'
    : 'write nodes: { mq1: { zone: a }, mq2: { zone: b }, mq3: { zone: c } }';
  // A pod that a later step adds gets the zone of its worker node.
  const hosts = [
    ...names.machine,
    ...nodes.filter((node) => !hasPods || node.running || node.clustered).map(({ name }) => name),
  ];
  const homeless = hosts.find((host) => !zones.some((zone) => [...zone.hosts, ...zone.nodes].includes(host)));
  if (homeless !== undefined)
    at.problem(`any_zone needs a zone for every node, but ${homeless} has none`, hint);
  else if (zones.filter((zone) => zone.nodes.length > 0).length < 2)
    at.problem('any_zone needs nodes in at least two zones', hint);
}

function buildLimits(at: Checker, workloads: readonly Workload[], written: WrittenLimits = {}): ColumnLimits {
  const scorecard = buildColumns(at, written);
  for (const limit of scorecard)
    if (limit.column !== 'ends') checkUpperLimit(at.in(limit.column), limit.bounds);
  for (const name of Object.keys(written.workloads ?? {}))
    at.in('workloads', name).key.known(name, 'workload', 'client');
  const services = buildServiceLimits(at, written, workloads);
  for (const { workload, measure, bounds } of services)
    checkUpperLimit(at.in('workloads', workload, measure), bounds);
  for (const name of Object.keys(written.queues ?? {})) at.in('queues', name).key.known(name, 'queue');
  for (const name of Object.keys(written.resources ?? {})) at.in('resources', name).key.known(name, 'node');
  const metrics = buildMetricLimits(at, written);
  for (const { section, name, metric, bounds } of metrics)
    checkUpperLimit(name === null ? at.in(section, metric) : at.in(section, name, metric), bounds);
  return {
    scorecard,
    openColumns: listOpenColumns(written),
    ...(services.length > 0 && { services }),
    ...(metrics.length > 0 && { metrics }),
  };
}

function checkUpperLimit(at: Checker, bounds: readonly Bound[]): void {
  if (bounds.some(({ comparison }) => comparison.startsWith('>')))
    at.problem('under_faults takes only upper limits', 'write "< 10", or "any"');
}

function listAccepted(written: WrittenExpect): NonNullable<WrittenExpect['accept']> {
  return [...(written[formerKeys.allow] ?? []), ...(written.allow ?? [])];
}

export function buildAllowances(
  written: WrittenExpect,
): Pick<Expectations, 'allowedGaps' | 'allowedCoverageGaps'> {
  const allow = listAccepted(written);
  if (allow.length === 0) return {};
  const ofCoverage = coverageGapKinds.flatMap((kind) =>
    allow.flatMap((entry): readonly AllowedCoverageGap[] => {
      if (typeof entry !== 'string') return (entry[kind] ?? []).map((subject) => ({ kind, subject }));
      return entry === kind ? [{ kind, subject: null }] : [];
    }),
  );
  // The gap is the same loss as the hazard, which real clusters show more often than the model.
  const implied = allow.includes('duplicate_federation_link') ? (['federation_at_heal'] as const) : [];
  return {
    allowedGaps: [...allow.flatMap((entry) => proofGapKinds.filter((kind) => kind === entry)), ...implied],
    ...(ofCoverage.length > 0 && { allowedCoverageGaps: ofCoverage }),
  };
}

export function buildFlows(at: Checker, written: WrittenExpect): Pick<Expectations, 'flows'> {
  const flows = (['receives', 'receives_only'] as const).flatMap((key) =>
    Object.entries(written[key] ?? {}).map(([consumer, keys]): FlowExpectation => {
      const entry = at.in(key, consumer);
      entry.key.known(consumer, 'workload');
      const patterns = buildPatterns(keys);
      if (patterns.length === 0) entry.problem('this entry asserts nothing: add a routing key');
      return { consumer, isExact: key === 'receives_only', patterns, line: entry.key.line };
    }),
  );
  return flows.length === 0 ? {} : { flows };
}

function buildPatterns(written: NonNullable<WrittenExpect['receives']>[string]): readonly FlowPattern[] {
  if (Array.isArray(written)) return written.map((key) => ({ exchange: null, key }));
  return Object.entries(written).flatMap(([name, keys]) =>
    [keys].flat().map((key) => ({ exchange: name === DEFAULT_EXCHANGE ? '' : name, key })),
  );
}
