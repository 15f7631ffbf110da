/** Finds time ranges that the runs cannot serve: windows too short for a rate, and rules that look too far back. */
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import { parseSeconds } from './durations.ts';
import { STEP_S } from './firing.ts';
import type { PrometheusRule } from './rule-file.ts';

const NEED_TWO = /^(?:i?rate|increase|i?delta|deriv|predict_linear)$/;

/** The scrapes that the first short window of an expression lacks; null if all windows are long enough. */
export function findShortWindow(text: string): string | null {
  let found: string | null = null;
  parser.parse(text).iterate({
    enter: ({ node }) => {
      if (node.name !== 'MatrixSelector' || !NEED_TWO.test(findEnclosingFunction(node, text))) return;
      const { from, to } = node.getChild('DurationExpr')!;
      const window = text.slice(from, to);
      if (parseSeconds(window) < 2 * STEP_S) found ??= `two scrapes in [${window}]`;
    },
  });
  return found;
}

/**
 * Returns a function for the seconds that a rule looks back. Ranges, subqueries and offsets around a selector add up,
 * also through the recording rules among `rules`.
 */
export function createLookBack(rules: readonly PrometheusRule[]): (rule: PrometheusRule) => number {
  const known = new Map<PrometheusRule, number>();
  const measure = (rule: PrometheusRule): number => {
    // A rule is entered before it is measured, because recording rules can read each other in circles.
    if (known.has(rule)) return known.get(rule)!;
    known.set(rule, 0);
    let longestS = 0;
    const read = (node: SyntaxNode | null): string =>
      node === null ? '' : rule.expr.slice(node.from, node.to);
    parser.parse(rule.expr).iterate({
      enter: ({ node }) => {
        if (node.name !== 'VectorSelector') return;
        const metric = read(node.getChild('Identifier'));
        const records = rules.filter(({ kind, name }) => kind === 'record' && name === metric);
        let seconds = Math.max(0, ...records.map(measure));
        for (let outer = node.parent; outer !== null; outer = outer.parent)
          seconds += parseSeconds(
            read(outer.name === 'OffsetExpr' ? outer.lastChild : outer.getChild('DurationExpr')),
          );
        longestS = Math.max(longestS, seconds);
      },
    });
    known.set(rule, longestS);
    return longestS;
  };
  return measure;
}

function findEnclosingFunction(node: SyntaxNode, text: string): string {
  let outer = node.parent;
  while (outer !== null && outer.name !== 'FunctionCall') outer = outer.parent;
  const name = outer?.firstChild;
  return name ? text.slice(name.from, name.to).toLowerCase() : '';
}
