/**
 * Copies each alert with different thresholds. The copies are evaluated on the same runs, so they need no extra
 * simulation.
 */
import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import { parseExpression } from './promql.ts';
import type { PrometheusRule } from './rule-file.ts';

/** An alert with another threshold. */
export interface ThresholdCopy {
  /** The number of the alert. */
  readonly alert: number;
  readonly threshold: number;
  /** True for the threshold that the alert has. */
  readonly isWritten: boolean;
  readonly rule: PrometheusRule;
}

/** The thresholds that are compared, as parts of the written one. */
const FACTORS = [0.1, 0.5, 1, 2, 10];
const COMPARISONS = ['Lss', 'Lte', 'Gtr', 'Gte'];
const NUMBER = /^-?[\d.]+(?:e[-+]?\d+)?$/i;

/** The copies of all alerts that compare something with a number. With 0, only the sign would count. */
export function createThresholdCopies(alerts: readonly PrometheusRule[]): readonly ThresholdCopy[] {
  return alerts.flatMap((rule, alert) => {
    const written = findThreshold(rule.expr);
    if (written === null) return [];
    return FACTORS.map((factor): ThresholdCopy => {
      const threshold = Number((written.value * factor).toPrecision(6));
      const expr = `${rule.expr.slice(0, written.from)}${threshold}${rule.expr.slice(written.to)}`;
      return {
        alert,
        threshold,
        isWritten: factor === 1,
        rule: { ...rule, expr, expression: parseExpression(expr) },
      };
    });
  });
}

/** The first number with which an expression compares a value, with its place in the text; null if there is none. */
export function findThreshold(
  text: string,
): { readonly from: number; readonly to: number; readonly value: number } | null {
  const numberAt = (node: SyntaxNode | null) => {
    const written = node === null ? '' : text.slice(node.from, node.to);
    return NUMBER.test(written) && Number(written) !== 0
      ? { from: node!.from, to: node!.to, value: Number(written) }
      : null;
  };
  let found: ReturnType<typeof numberAt> = null;
  parser.parse(text).iterate({
    enter: ({ node }) => {
      if (found !== null || node.name !== 'BinaryExpr') return;
      if (COMPARISONS.some((name) => node.getChild(name) !== null))
        found = numberAt(node.lastChild) ?? numberAt(node.firstChild);
    },
  });
  return found;
}
