/**
 * Reads alerts that are no rule file of Prometheus, but ask the same questions: the exports of Grafana, and the rules
 * that the API of Prometheus lists.
 */

type AlertRuleFields = Readonly<Record<string, unknown>>;

/** The keys of a rule in a file of Prometheus. */
export interface PlainRule {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly for?: string;
  readonly keep_firing_for?: string;
  readonly labels: AlertRuleFields;
}

/** Error for an alert of Grafana that has no counterpart in PromQL. */
export class NoCounterpart extends Error {}

const isMap = (value: unknown): value is AlertRuleFields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const selectMaps = (value: unknown): readonly AlertRuleFields[] =>
  Array.isArray(value) ? value.filter(isMap) : [];
const toText = (value: unknown): string => (typeof value === 'string' ? value : '');

/** The same rule with the keys of Prometheus; null if it is none of these. Throws NoCounterpart. */
export function convertForeignRule(rule: AlertRuleFields): PlainRule | null {
  const labels = isMap(rule['labels']) ? rule['labels'] : {};
  if (typeof rule['query'] === 'string' && typeof rule['name'] === 'string') {
    const {
      name,
      query: expr,
      duration,
      keepFiringFor,
    } = rule as { readonly name: string; readonly query: string } & AlertRuleFields;
    if (rule['type'] === 'recording') return { record: name, expr, labels };
    return {
      alert: name,
      expr,
      labels,
      for: `${Number(duration ?? 0)}s`,
      ...(Number(keepFiringFor) > 0 && { keep_firing_for: `${Number(keepFiringFor)}s` }),
    };
  }
  if (!Array.isArray(rule['data'])) return null;
  const condition = toText(rule['condition']);
  const parts = new Map(selectMaps(rule['data']).map((part) => [toText(part['refId']), part]));
  const wait = toText(rule['for']);
  return {
    alert: toText(rule['title']) || 'alert',
    expr: new GrafanaParts(parts).readCondition(condition),
    ...(wait !== '' && { for: wait }),
    labels,
  };
}

const comparisons: Readonly<Record<string, string>> = {
  gt: '>',
  lt: '<',
  gte: '>=',
  lte: '<=',
  eq: '==',
  ne: '!=',
};
const overTime: Readonly<Record<string, string>> = {
  mean: 'avg_over_time',
  avg: 'avg_over_time',
  min: 'min_over_time',
  max: 'max_over_time',
  sum: 'sum_over_time',
  count: 'count_over_time',
  median: 'quantile_over_time',
};

const PARTS_MAX = 200;

/** The queries and the expressions of an alert of Grafana, by their letters. */
class GrafanaParts {
  private expanded = 0;

  constructor(private readonly parts: ReadonlyMap<string, AlertRuleFields>) {}

  readCondition(letter: string): string {
    const { type, expression } = this.readModel(letter);
    const text = this.getText(letter, []);
    const compares =
      type === 'threshold' ||
      type === 'classic_conditions' ||
      (type === 'math' && /[<>=]/.test(toText(expression)));
    // Grafana takes each value but zero for an alert.
    return compares ? text : `${text} != 0`;
  }

  private readModel(letter: string): AlertRuleFields {
    const model = this.parts.get(letter)?.['model'];
    if (isMap(model)) return model;
    throw new NoCounterpart(`this Grafana alert has no query ${letter}`);
  }

  /** `above` has the references that are being expanded, to detect cycles. */
  private getText(letter: string, above: readonly string[]): string {
    const model = this.readModel(letter);
    if (above.includes(letter))
      throw new NoCounterpart(`expression ${letter} of this alert refers to itself`);
    // Expressions that each name the next one several times would multiply.
    this.expanded += 1;
    if (this.expanded > PARTS_MAX)
      throw new NoCounterpart('the expressions of this alert are nested too deeply');
    const inner = (name: string): string => this.getText(name.replace(/^\$\{?|\}$/g, ''), [...above, letter]);
    const { expr, type, expression, reducer, conditions } = model;
    if (typeof expr === 'string') return `(${expr})`;
    const of = toText(expression);
    switch (type) {
      case 'reduce':
        return this.reduced(of, inner(of), toText(reducer));
      case 'threshold':
        return formatComparison(inner(of), selectMaps(conditions)[0]?.['evaluator']);
      case 'math':
        return `(${of
          .replaceAll(/\$\{?(\w+)\}?/g, (_, name: string) => inner(name))
          .replaceAll(/\s*&&\s*/g, ' and ')
          .replaceAll(/\s*\|\|\s*/g, ' or ')})`;
      case 'classic_conditions':
        return selectMaps(conditions).reduce((text, { query, evaluator, operator, reducer: by }) => {
          const [name = ''] =
            isMap(query) && Array.isArray(query['params']) ? (query['params'] as string[]) : [];
          const next = formatComparison(
            this.reduced(name, inner(name), isMap(by) ? toText(by['type']) : ''),
            evaluator,
          );
          const word = isMap(operator) && operator['type'] === 'or' ? 'or' : 'and on()';
          return text === '' ? next : `(${text} ${word} ${next})`;
        }, '');
      default:
        throw new NoCounterpart(
          `this Grafana alert uses "${toText(type) || 'query'}", which has no PromQL equivalent`,
        );
    }
  }

  /** Reduces the values of a range to a single value. */
  private reduced(letter: string, text: string, reducer: string): string {
    const part = this.parts.get(letter.replace(/^\$\{?|\}$/g, ''));
    const { instant } = this.readModel(letter.replace(/^\$\{?|\}$/g, ''));
    if (instant === true || reducer === 'last' || reducer === '') return text;
    const range = part?.['relativeTimeRange'];
    const seconds = isMap(range) ? Number(range['from']) : 600;
    const name = overTime[reducer];
    if (name === undefined)
      throw new NoCounterpart(`this Grafana alert uses "${reducer}", which has no PromQL equivalent`);
    return `${name}(${reducer === 'median' ? '0.5, ' : ''}${text}[${seconds}s:15s])`;
  }
}

function formatComparison(text: string, evaluator: unknown): string {
  const { type = '', params = [] } = (isMap(evaluator) ? evaluator : {}) as {
    type?: string;
    params?: number[];
  };
  const [first = 0, second = 0] = params.map(Number);
  if (type === 'within_range') return `(${text} > ${first} < ${second})`;
  if (type === 'outside_range') return `(${text} < ${first} or ${text} > ${second})`;
  const operator = comparisons[type];
  if (operator === undefined)
    throw new NoCounterpart(`this Grafana alert uses "${type}", which has no PromQL equivalent`);
  return `(${text} ${operator} ${first})`;
}
