/** Evaluates rules with promtool on the samples of one run. An error is never mistaken for a silent alert. */
import { listCadences } from './cadence.ts';
import {
  parseAlertSeries,
  RULES_FILE,
  formatRules,
  type RunSamples,
  STATES,
  formatTest,
} from './promtool-test.ts';
import { createDependencyLookup } from './recording-rules.ts';
import type { PrometheusRule, RuleGroup } from './rule-file.ts';
import type { Evaluation } from './tried-rules.ts';
import { describeFailure, type Promtool, type PromtoolOutput } from './promtool.ts';

const TEST_FILE = 'run.test.yml';
const RULE_ERROR = /^\s*rule: (.*), time: \S+, err: (.*)$/gm;
const QUESTION_ERROR = /^\s*expr: .*, time: \S+, err: (.*)$/m;

/**
 * promtool stops at a rule that fails, while a Prometheus server goes on with the others. So the test is repeated
 * without such rules.
 */
export async function evaluate(
  promtool: Pick<Promtool, 'run'>,
  groups: readonly RuleGroup[],
  samples: RunSamples,
): Promise<Evaluation> {
  const rules = groups.flatMap((group) => group.rules);
  const failed = new Map<PrometheusRule, string>();
  let aliases = new Map<PrometheusRule, string>();
  let isSplit = false;
  for (;;) {
    const ended = await promtool.run(['test', 'rules', TEST_FILE], {
      [RULES_FILE]: formatRules(groups, { without: failed, aliases, isSplit }),
      [TEST_FILE]: formatTest(groups, samples, isSplit),
    });
    const text = ended?.text ?? '';
    const errors = new Map(
      [...text.matchAll(RULE_ERROR)].map(([, name = '', reason = '']) => [name, reason]),
    );
    const ownError = errors.get(STATES) ?? QUESTION_ERROR.exec(text)?.[1];
    if (ownError !== undefined) {
      if (isSplit) return toFailedEvaluation(`promtool failed: ${ownError}`);
      isSplit = true;
      continue;
    }
    if (errors.size === 0)
      return hasStates(ended)
        ? parseEvaluation(text, samples.count, rules, failed)
        : toFailedEvaluation(describeFailure(ended));
    const suspects = rules.filter((rule) => !failed.has(rule) && errors.has(rule.name));
    if (suspects.length === 0) return toFailedEvaluation(`promtool failed: ${[...errors.values()][0]}`);
    if (aliases.size === 0 && suspects.length > new Set(suspects.map(({ name }) => name)).size) {
      aliases = new Map(suspects.map((rule, nth) => [rule, `watership:twin_${nth}`]));
      continue;
    }
    const proven = suspects.filter((rule) => errors.has(aliases.get(rule) ?? rule.name));
    // If no alias fails, the namesakes fail only together.
    for (const rule of proven.length > 0 ? proven : suspects)
      failed.set(rule, errors.get(aliases.get(rule) ?? '') ?? errors.get(rule.name)!);
    aliases = new Map();
  }
}

export function toFailedEvaluation(error: string): Evaluation {
  return { series: [], failed: [], error };
}

/** The test fails on purpose, to show the states of the alerts. It succeeds if no alert was ever active. */
function hasStates(ended: PromtoolOutput | null): boolean {
  if (ended?.code === 0) return ended.text.includes('SUCCESS');
  return ended?.code === 1 && /^\s*got: /m.test(ended.text);
}

function parseEvaluation(
  printed: string,
  count: number,
  rules: readonly PrometheusRule[],
  reasons: ReadonlyMap<PrometheusRule, string>,
): Evaluation {
  const behind = createDependencyLookup(rules);
  const alerts = rules.filter(({ kind }) => kind === 'alert');
  const failed = [...reasons].map(([rule, reason]) => ({
    rule,
    reason,
    alerts: alerts.flatMap((alert, nth) => (behind(alert).includes(rule) ? [nth] : [])),
  }));
  // An alert that reads a failed recording rule may fire only because that is absent.
  const affected = new Set(failed.flatMap((each) => each.alerts));
  const cadences = listCadences(rules);
  const series = parseAlertSeries(printed, count)
    .filter(({ alert }) => !affected.has(alert))
    .map((each) => {
      const cadence = cadences[each.alert];
      return cadence ? { ...each, cadence } : each;
    });
  return { series, failed, error: null };
}
