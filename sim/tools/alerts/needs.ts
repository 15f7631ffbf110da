/** Finds the metrics that an alert depends on, also through recording rules, and which of them are missing. */
import { type PromqlExpression, listSelectors } from './promql.ts';
import type { PrometheusRule } from './rule-file.ts';

/**
 * `gone`: no node of this version has the metric. `unknown`: a real cluster may have the metric, the simulated one does
 * not.
 */
export interface Missing {
  readonly name: string;
  readonly why: 'gone' | 'unknown';
  /** The metric that took its place or was probably meant; null if there is none. */
  readonly replacedBy: string | null;
}

export type MetricLookup = (name: string) => Missing | null;

/** Functions whose result does not need any series. */
const NEEDS_NOTHING = new Set(['absent', 'absent_over_time', 'vector', 'time']);
const RECORDS_MAX = 20;

export class MetricNeeds {
  private readonly records: ReadonlyMap<string, readonly PromqlExpression[]>;
  /** What each recorded metric lacks. Rules can read each other many times over, and in circles. */
  private readonly ofRecords = new Map<string, readonly Missing[]>();

  constructor(
    rules: readonly PrometheusRule[],
    private readonly lookup: MetricLookup,
  ) {
    const records = new Map<string, PromqlExpression[]>();
    for (const { kind, name, expression } of rules)
      if (kind === 'record') records.set(name, [...(records.get(name) ?? []), expression]);
    this.records = records;
  }

  /** The missing metrics without which a rule has no result; empty if the rule can have one. */
  missingFor({ expression }: PrometheusRule): readonly Missing[] {
    return deduplicateMissing(this.without(expression, 0));
  }

  /** Missing metrics whose absence changes the result, as in `absent(x)` or `a unless x`. */
  doubtsAbout({ expression }: PrometheusRule): readonly Missing[] {
    return deduplicateMissing(
      listAbsenceDeciders(expression, false).flatMap((name) => {
        const own = this.records.get(name);
        return own === undefined ? toList(this.lookup(name)) : own.flatMap((each) => this.without(each, 1));
      }),
    ).filter(({ why }) => why === 'unknown');
  }

  private without(expression: PromqlExpression, depth: number): readonly Missing[] {
    if (expression.kind === 'constant' || depth > RECORDS_MAX) return [];
    if (expression.kind === 'selector') {
      const { name } = expression;
      if (name === null) return [];
      const own = this.records.get(name);
      if (own === undefined) return toList(this.lookup(name));
      if (!this.ofRecords.has(name)) {
        this.ofRecords.set(name, []);
        const each = own.map((one) => this.without(one, depth + 1));
        if (each.every((missing) => missing.length > 0))
          this.ofRecords.set(name, deduplicateMissing(each.flat()));
      }
      return this.ofRecords.get(name)!;
    }
    if (expression.kind === 'call')
      return NEEDS_NOTHING.has(expression.name)
        ? []
        : expression.of.flatMap((each) => this.without(each, depth));
    const [left, right] = expression.of.map((each) => this.without(each, depth)) as [
      readonly Missing[],
      readonly Missing[],
    ];
    if (expression.operator === 'unless') return left;
    if (expression.operator === 'or')
      return left.length === 0 || right.length === 0 ? [] : [...left, ...right];
    return [...left, ...right];
  }
}

function listAbsenceDeciders(expression: PromqlExpression, isDeciding: boolean): readonly string[] {
  if (expression.kind === 'constant') return [];
  if (expression.kind === 'selector') return isDeciding && expression.name !== null ? [expression.name] : [];
  if (expression.kind === 'call') {
    const isAbsent = expression.name.startsWith('absent');
    return expression.of.flatMap((each) => listAbsenceDeciders(each, isDeciding || isAbsent));
  }
  const [left, right] = expression.of;
  // `x or vector(0)` has a result without x, and the result is wrong.
  const isFilled =
    expression.operator === 'or' && [left, right].some((side) => listSelectors(side).length === 0);
  return [
    ...listAbsenceDeciders(left, isDeciding || isFilled),
    ...listAbsenceDeciders(right, isDeciding || isFilled || expression.operator === 'unless'),
  ];
}

function toList(missing: Missing | null): readonly Missing[] {
  return missing === null ? [] : [missing];
}

function deduplicateMissing(all: readonly Missing[]): readonly Missing[] {
  return [...new Map(all.map((each) => [each.name, each])).values()];
}
