/**
 * Writes the samples of a run as a test for `promtool test rules`, and reads its answer. The test asks for the states
 * of all alerts and expects nothing, so promtool prints them. One number holds the states of 50 evaluations, a bit for
 * each. A recording rule computes the bits step by step, because promtool limits a query to 10,000 samples.
 */
import { stringify } from 'yaml';
import { listCadences } from './cadence.ts';
import { type AlertSeries, STEP_S } from './firing.ts';
import { isScalar } from './promql.ts';
import type { PrometheusRule, RuleGroup } from './rule-file.ts';

/** Evaluations in one number. A number of Prometheus has 53 exact bits. */
const BITS = 50;
/** Identifies the rule of an alert, because alert names need not be unique. */
const RULE = 'watership_rule';
/** The name of the recording rule with the bits, and of its group. */
export const STATES = 'watership:states';
export const RULES_FILE = 'rules.yml';
const HEADER = '# Written by `watership alerts`, which replaces this file on its next run.\n';
/** How rules and tests began before they had the header. */
const OLDER_BEGINNING = /^(?:groups:\n {2}- name: "?1 |rule_files:\n {2}- rules\.yml\nevaluation_interval: )/;

/** True for the text of a file that `formatRules` or `formatTest` produced. */
export function isGenerated(text: string): boolean {
  return text.startsWith(HEADER) || (OLDER_BEGINNING.test(text) && text.includes(RULE));
}

/** Changes to a test whose first attempt failed. */
export interface Retry {
  /** Rules to leave out. */
  readonly without: { has(rule: PrometheusRule): boolean };
  /** Rules that get a copy under a unique alias, because promtool reports a failing rule only by its name. */
  readonly aliases: ReadonlyMap<PrometheusRule, string>;
  /** True: ask for each alert on its own, because all of them together have too many samples. */
  readonly isSplit: boolean;
}

const FIRST_ATTEMPT: Retry = { without: new Set(), aliases: new Map(), isSplit: false };

/** The rules as one file. Groups are numbered, because promtool needs unique names for the order. */
export function formatRules(
  groups: readonly RuleGroup[],
  { without, aliases, isSplit } = FIRST_ATTEMPT,
): string {
  const all = groups.flatMap(({ rules }) => rules);
  const numbers = new Map(all.filter(({ kind }) => kind === 'alert').map((rule, nth) => [rule, nth]));
  const cadences = listCadences(all);
  const written = (rule: PrometheusRule): object => {
    const alert = numbers.get(rule);
    // With a cadence, the states must show the bare condition: `keep_firing_for` is applied afterwards.
    const keepsFiring = rule.keepFiringFor !== null && (alert === undefined || cadences[alert] === null);
    return {
      [rule.kind]: rule.name,
      expr: applySeriesLimit(rule),
      ...(rule.for !== null && { for: rule.for }),
      ...(keepsFiring && { keep_firing_for: rule.keepFiringFor }),
      labels: { ...rule.labels, ...(alert !== undefined && { [RULE]: String(alert) }) },
    };
  };
  const addAlias = (rule: PrometheusRule): readonly object[] =>
    aliases.has(rule)
      ? [written(rule), { ...written(rule), [rule.kind]: aliases.get(rule) }]
      : [written(rule)];
  const own = groups.map(({ rules, name }, nth) => ({
    name: groupName(name, nth),
    rules: rules.filter((rule) => !without.has(rule)).flatMap(addAlias),
  }));
  const recorders = buildMatchers(groups, isSplit).map((matcher) => ({
    record: STATES,
    expr: `ALERTS${matcher} * 2 ^ ((time() / ${STEP_S}) % ${BITS})`,
  }));
  return HEADER + stringify({ groups: [...own, { name: STATES, rules: recorders }] }, { lineWidth: 0 });
}

/** Prometheus discards the whole result of a rule that has more series than the `limit` of its group. */
function applySeriesLimit({ expr, expression, group: { limit } }: PrometheusRule): string {
  // The line breaks end any comment in the expression.
  return limit === 0 || isScalar(expression) ? expr : `(${expr}\n) and on () (count(${expr}\n) <= ${limit})`;
}

function buildMatchers(groups: readonly RuleGroup[], isSplit: boolean): readonly string[] {
  if (!isSplit) return [`{${RULE}!=""}`];
  const alerts = groups.flatMap(({ rules }) => rules).filter(({ kind }) => kind === 'alert');
  return alerts.map((_, nth) => `{${RULE}="${nth}"}`);
}

function groupName(name: string, nth: number): string {
  return `${nth + 1} ${name}`;
}

/** The samples of a run: each series in promtool's notation, and the number of scrapes. */
export interface RunSamples {
  readonly series: ReadonlyMap<string, string>;
  readonly count: number;
}

/** The test of one run. */
export function formatTest(
  groups: readonly RuleGroup[],
  { series, count }: RunSamples,
  isSplit = false,
): string {
  const parts = Array.from({ length: Math.ceil(count / BITS) }, (_, nth) => nth * BITS);
  const questions = buildMatchers(groups, isSplit).flatMap((matcher) =>
    parts.map((first) => {
      const steps = Math.min(BITS, count - first);
      return {
        expr: `sum_over_time(${STATES}${matcher}[${steps * STEP_S - 1}s]) # from step ${first}`,
        eval_time: `${(first + steps - 1) * STEP_S}s`,
        exp_samples: [],
      };
    }),
  );
  const test = {
    rule_files: [RULES_FILE],
    evaluation_interval: `${STEP_S}s`,
    group_eval_order: [...groups.map(({ name }, nth) => groupName(name, nth)), STATES],
    tests: [
      {
        interval: `${STEP_S}s`,
        input_series: [...series].map(([name, values]) => ({ series: name, values })),
        promql_expr_test: questions,
      },
    ],
  };
  return HEADER + stringify(test, { lineWidth: 0, aliasDuplicateObjects: false });
}

const LABELS = /\{((?:[^"}]|"(?:[^"\\]|\\.)*")*)\} ([-+.\dE]+)/g;
const LABEL = /([\w.]+)=("(?:[^"\\]|\\.)*")/g;

/** The states of all alerts, from the output of promtool about `count` evaluations. */
export function parseAlertSeries(printed: string, count: number): readonly AlertSeries[] {
  const found = new Map<
    string,
    { alert: number; labels: Record<string, string>; pending: boolean[]; firing: boolean[] }
  >();
  for (const block of printed.split(/\n(?=\s*expr: )/)) {
    const first = Number(/# from step (\d+)/.exec(block)?.[1] ?? Number.NaN);
    const got = block.indexOf('got:');
    if (Number.isNaN(first) || got === -1) continue;
    for (const [, written = '', value = ''] of block.slice(got).matchAll(LABELS)) {
      const all = Object.fromEntries(
        [...written.matchAll(LABEL)].map(([, name = '', text = '']) => [name, unquoteGoString(text)]),
      );
      const { alertstate, [RULE]: rule, alertname: _, ...labels } = all;
      const key = `${rule} ${JSON.stringify(labels)}`;
      const series = found.get(key) ?? { alert: Number(rule), labels, pending: [], firing: [] };
      found.set(key, series);
      const states = alertstate === 'pending' ? series.pending : series.firing;
      const bits = BigInt(Math.round(Number(value)));
      for (let nth = 0; nth < BITS; nth += 1) if ((bits >> BigInt(nth)) & 1n) states[first + nth] = true;
    }
  }
  return [...found.values()].map((each) => ({ ...each, count }));
}

/** The text of a string in Go's notation. */
function unquoteGoString(text: string): string {
  try {
    return String(JSON.parse(text.replaceAll(/\\x([\da-f]{2})/g, String.raw`\u00$1`)));
  } catch {
    return text.slice(1, -1);
  }
}
