/**
 * Extracts the metrics, labels and joins of a PromQL expression, and locates syntax errors. Evaluation is left to
 * Prometheus.
 */
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';

export interface LabelMatcher {
  readonly label: string;
  readonly operator: '=' | '!=' | '=~' | '!~';
  readonly value: string;
}

/** A part of an expression. `labels` are those by which a call or an operator groups its series. */
export type PromqlExpression =
  | { readonly kind: 'constant' }
  | { readonly kind: 'selector'; readonly name: string | null; readonly matchers: readonly LabelMatcher[] }
  | {
      readonly kind: 'call';
      readonly name: string;
      readonly of: readonly PromqlExpression[];
      readonly labels: readonly string[];
    }
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly of: readonly [PromqlExpression, PromqlExpression];
      readonly labels: readonly string[];
    };

/** A syntax error at offset `at`. */
export class ExpressionError extends Error {
  constructor(
    message: string,
    readonly at: number,
  ) {
    super(message);
    this.name = 'ExpressionError';
  }
}

function describeSyntaxError(text: string, from: number, to: number): string {
  if (/^=[<>]/.test(text.slice(from)))
    return `write ${text[from + 1]}= instead of ${text.slice(from, from + 2)}`;
  if (to > from) return `unexpected ${text.slice(from, to)}`;
  const count = (bracket: string): number => text.split(bracket).length - 1;
  return count('(') > count(')') ? 'a closing bracket is missing' : 'the expression is incomplete';
}

/** The deepest nesting that is read. Each `or` of a chain counts as a level. */
const DEPTH_MAX = 500;

/** Throws ExpressionError. */
export function parseExpression(text: string): PromqlExpression {
  const tree = parser.parse(text);
  let error: { readonly from: number; readonly to: number } | null = null;
  let depth = 0;
  tree.iterate({
    enter: ({ type, from, to }) => {
      if (type.isError) error ??= { from, to };
      depth += 1;
      if (depth > DEPTH_MAX) throw new ExpressionError('this expression is nested too deeply', from);
    },
    leave: () => void (depth -= 1),
  });
  if (error !== null) {
    const { from, to } = error as { readonly from: number; readonly to: number };
    throw new ExpressionError(describeSyntaxError(text, from, to), from);
  }
  return new TreeReader(text).read(tree.topNode);
}

/** Nodes of the tree that stand for a value of their own. */
const VALUES = /^(?:.*Expr|.*Selector|FunctionCall|NumberDurationLiteral|StringLiteral)$/;

class TreeReader {
  constructor(private readonly text: string) {}

  read(node: SyntaxNode): PromqlExpression {
    switch (node.name) {
      case 'VectorSelector':
        return this.selector(node);
      case 'FunctionCall':
      case 'AggregateExpr':
        return {
          kind: 'call',
          name: this.getText(node.firstChild).toLowerCase(),
          of: listChildren(node.getChild('FunctionCallBody'))
            .filter(isValue)
            .map((each) => this.read(each)),
          labels: this.groupings(node.getChild('AggregateModifier'), 'By'),
        };
      case 'BinaryExpr': {
        const [left, right] = listChildren(node).filter(isValue);
        return {
          kind: 'binary',
          operator: this.getText(left!.nextSibling).toLowerCase(),
          of: [this.read(left!), this.read(right!)],
          labels: this.groupings(node.getChild('MatchingModifierClause'), 'On'),
        };
      }
      default: {
        // All other nodes stand around one value, such as brackets, a sign, a range or an offset.
        const inner = listChildren(node).find(isValue);
        return inner === undefined ? { kind: 'constant' } : this.read(inner);
      }
    }
  }

  private selector(node: SyntaxNode): PromqlExpression {
    const identifier = node.getChild('Identifier');
    const list = listChildren(node.getChild('LabelMatchers'));
    const quoted = list.find(({ name }) => name === 'QuotedLabelName');
    const matchers = list
      .filter(({ name }) => name.endsWith('LabelMatcher'))
      .map((each): LabelMatcher => {
        const [label, operator, value] = listChildren(each);
        return {
          label: unquoteText(this.getText(label)),
          operator: this.getText(operator) as LabelMatcher['operator'],
          value: unquoteText(this.getText(value)),
        };
      });
    const own = matchers.find(({ label, operator }) => label === '__name__' && operator === '=');
    const name = identifier ?? quoted ?? null;
    return {
      kind: 'selector',
      name: name === null ? (own?.value ?? null) : unquoteText(this.getText(name)),
      matchers,
    };
  }

  /** The labels behind `by` or `on`; none for `without` and `ignoring`. */
  private groupings(clause: SyntaxNode | null, word: 'By' | 'On'): readonly string[] {
    const list = clause?.getChild(word)?.nextSibling;
    return listChildren(list).map((each) => unquoteText(this.getText(each)));
  }

  private getText(node: SyntaxNode | null | undefined): string {
    return node ? this.text.slice(node.from, node.to) : '';
  }
}

function isValue({ name }: SyntaxNode): boolean {
  return VALUES.test(name) && name !== 'DurationExpr';
}

function listChildren(node: SyntaxNode | null | undefined): readonly SyntaxNode[] {
  const children: SyntaxNode[] = [];
  for (let child = node?.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}

/** The text in quotes, without its escapes. Other words are returned as they are. */
function unquoteText(text: string): string {
  if (!/^["'`]/.test(text)) return text;
  const inner = text.slice(1, -1);
  return text.startsWith('`') ? inner : inner.replaceAll(/\\(.)/g, '$1');
}

/** True if the result of an expression is a plain number, not a set of series. */
export function isScalar(expression: PromqlExpression): boolean {
  if (expression.kind === 'call') return ['scalar', 'time', 'pi'].includes(expression.name);
  return expression.kind === 'constant' || (expression.kind === 'binary' && expression.of.every(isScalar));
}

/** All selectors of an expression. */
export function listSelectors(
  expression: PromqlExpression,
): readonly (PromqlExpression & { readonly kind: 'selector' })[] {
  if (expression.kind === 'selector') return [expression];
  return expression.kind === 'constant' ? [] : expression.of.flatMap(listSelectors);
}

/** The metrics that expressions ask for; null if one of them does not name its metrics. */
export function listSelectorNames(expressions: readonly PromqlExpression[]): ReadonlySet<string> | null {
  const names = expressions.flatMap(listSelectors).map(({ name }) => name);
  return names.includes(null) ? null : new Set(names.flatMap((name) => name ?? []));
}

/** All labels that an expression groups or joins by. */
export function listGroupings(expression: PromqlExpression): readonly string[] {
  if (expression.kind === 'selector' || expression.kind === 'constant') return [];
  return [...expression.labels, ...expression.of.flatMap(listGroupings)];
}
