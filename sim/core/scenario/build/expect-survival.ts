/** Builds the expectations about the whole setup: `survives`, `under_faults`, `allow` and `receives`. */
import type { Checker } from '../checks/checker.ts';
import type {
  AllowedCoverageGap,
  ColumnLimits,
  Expectations,
  FlowExpectation,
  FlowPattern,
} from '../expect-model.ts';
import { type AddedFaultKind, addedFaultKinds, coverageGapKinds, proofGapKinds } from '../results.ts';
import type { WrittenExpect, WrittenLimits } from '../schema/expect.ts';
import { buildColumns, listOpenColumns } from './expect-columns.ts';

/** How the management UI and permissions name the exchange without a name. */
export const DEFAULT_EXCHANGE = 'amq.default';

export function buildSurvival(at: Checker, written: WrittenExpect): Pick<Expectations, 'survival'> {
  const { survives, accept, under_faults: limits } = written;
  const place = at.in('under_faults');
  if (survives === undefined) {
    for (const key of ['under_faults', 'accept'] as const)
      if (written[key] !== undefined)
        at.in(key).key.problem(`${key} has no effect without survives`, 'add "survives: any_node"');
    return {};
  }
  const byKind = Object.fromEntries(
    addedFaultKinds.map((kind) => [kind, buildLimits(place.in(kind), limits?.[kind])]),
  ) as Record<AddedFaultKind, ColumnLimits>;
  return {
    survival: {
      line: Math.max(at.line, at.in('survives').line),
      limits: { all: buildLimits(place, limits), ...byKind },
      ...(accept && { accepted: accept }),
    },
  };
}

function buildLimits(at: Checker, written: WrittenLimits = {}): ColumnLimits {
  const scorecard = buildColumns(at, written);
  for (const limit of scorecard)
    if (limit.column !== 'ends' && limit.bounds.some(({ comparison }) => comparison.startsWith('>')))
      at.in(limit.column).problem('under_faults takes only upper limits', 'write "< 10", or "any"');
  return { scorecard, openColumns: listOpenColumns(written) };
}

export function buildAllowances({
  allow,
}: WrittenExpect): Pick<Expectations, 'allowedGaps' | 'allowedCoverageGaps'> {
  if (allow === undefined) return {};
  const ofCoverage = coverageGapKinds.flatMap((kind) =>
    allow.flatMap((entry): readonly AllowedCoverageGap[] => {
      if (typeof entry !== 'string') return (entry[kind] ?? []).map((subject) => ({ kind, subject }));
      return entry === kind ? [{ kind, subject: null }] : [];
    }),
  );
  return {
    allowedGaps: allow.flatMap((entry) => proofGapKinds.filter((kind) => kind === entry)),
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
