/**
 * Finds the limits in `expect` that no fault tests: they only apply to the run as written, which has no fault, and not
 * to the faults that `survives` adds.
 */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { disturbs, failoverCosts, formatExpectEntry } from '../../analysis/verdict/index.ts';
import { chooseVerb, formatNounWithNames, list, quote } from '../../output/words/phrases.ts';
import type { Bound, ColumnLimits, Expectations, MetricExpectation } from '../../scenario/expect-model.ts';
import type { FieldTable, Scenario } from '../../scenario/model.ts';
import { toMap } from '../../scenario/text/document.ts';

/** The notes for a scenario that expects `survives`. */
export function describeIdleLimits({ chaos, expect }: Scenario): readonly string[] {
  if (chaos.some(disturbs)) return [];
  const moved = listMovableLimits(expect!);
  const metrics = listLimitedMetrics(expect!);
  const describe = (names: readonly string[]): string =>
    `The ${chooseVerb(names, 'limit', 'limits')} on ${list(names)} ${chooseVerb(names, 'covers', 'cover')} only the run as written, which has no fault.`;
  const entry = formatExpectEntry('under_faults', {
    ...toMap(expect!.strictness!.written['under_faults']),
    ...moved.table,
  });
  return [
    moved.names.length > 0 && `${describe(moved.names)} For the added faults, also expect ${entry}.`,
    metrics.length > 0 &&
      `${describe(metrics.map(quote))} "under_faults" takes no metrics, so add a fault to "chaos", or limit a column there.`,
  ].filter((each) => each !== false);
}

/**
 * The limits that could be copied to `under_faults`, which lacks them. Only the columns of `failoverCosts` count,
 * because the others are inherited or as strict as possible by default.
 */
function listMovableLimits({ scorecard = [], services = [], survival, strictness }: Expectations): {
  readonly names: readonly string[];
  readonly table: FieldTable;
} {
  const { written } = strictness!;
  const ofFaults: readonly ColumnLimits[] = Object.values(survival!.limits);
  const named = ofFaults.flatMap((each) => [
    ...(each.scorecard ?? []).map(({ column }) => column),
    ...(each.openColumns ?? []),
  ]);
  const columns = scorecard
    .filter((each) => 'bounds' in each && hasUpperBound(each))
    .map(({ column }) => column)
    .filter((column) => failoverCosts.includes(column) && !named.includes(column));
  const limited = ofFaults.flatMap((each) => each.services ?? []);
  const idle = services.filter(
    (own) =>
      hasUpperBound(own) &&
      !limited.some(({ workload, measure }) => workload === own.workload && measure === own.measure),
  );
  const ofWorkloads = toMap(toMap(written['under_faults'])['workloads']);
  const workloads = [...groupBy(idle, ({ workload }) => workload)].map(([name, own]) => {
    const limits = toMap(toMap(written['workloads'])[name]);
    const added = Object.fromEntries(own.map(({ measure }) => [measure, limits[measure]!]));
    return [name, { ...toMap(ofWorkloads[name]), ...added }] as const;
  });
  const clients = workloads.map(([name]) => name);
  return {
    names: [...columns.map(quote), ...(clients.length > 0 ? [formatNounWithNames('workload', clients)] : [])],
    table: {
      ...Object.fromEntries(columns.map((column) => [column, written[column]!])),
      ...(workloads.length > 0 && { workloads: { ...ofWorkloads, ...Object.fromEntries(workloads) } }),
    },
  };
}

function listLimitedMetrics({ messages, availability, workloads, queues, work = [] }: Expectations) {
  const scoped = [...workloads, ...queues, ...work].flatMap<MetricExpectation>((each) => each.figures);
  const limits = [...messages, ...availability, ...scoped].filter(hasUpperBound);
  return [...new Set(limits.map((each) => each.figure))];
}

/** True if the bounds limit damage: `<`, `<=` or `= 0`. Any other exact count only describes the written traffic. */
function hasUpperBound({ bounds }: { readonly bounds: readonly Bound[] }): boolean {
  return bounds.some(
    ({ comparison, than }) => comparison.startsWith('<') || (comparison === '=' && than === 0),
  );
}
