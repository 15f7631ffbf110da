/** Says what a trial of alert rules did not check, and why. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatCounted, list, listFew } from '../../text/phrases.ts';
import { toExcerpt } from '../../text/printable.ts';
import type { Unjudged } from './judge-rules.ts';
import type { FailedRule, TriedIncident } from './tried-rules.ts';

/** Most reasons that one caveat gives. */
const NAMED_MAX = 2;
const REASON_CHARACTERS = 120;

/** Why an alert was not checked. */
export function describeGap({ gap, missing, replacedBy }: Unjudged): string {
  switch (gap) {
    case 'version':
      return `${missing} does not exist in this version${replacedBy === null ? '' : ` (use ${replacedBy})`}`;
    case 'metric':
      return `${missing} is not modelled${replacedBy === null ? '' : ` (did you mean ${replacedBy}?)`}`;
    case 'exporter':
      return `${missing} comes from kbudde's exporter, which is not modelled${replacedBy === null ? '' : ` (with RabbitMQ's plugin, use ${replacedBy})`}`;
    case 'assumed':
      return `the values of ${missing} are assumed (set "${missing.includes('memory') ? 'memory' : 'disk'}" in the scenario)`;
    case 'absent':
      return `no run produced ${missing}`;
    case 'label':
      return `no simulated series has ${missing}`;
    case 'window':
      return `it needs ${missing}`;
  }
}

export function describeFailure({ reason }: FailedRule): string {
  if (reason.includes('too many samples'))
    return "it exceeds promtool's sample limit, which is lower than a Prometheus server's";
  // The rest of such a message lists whole series.
  return toExcerpt(reason.split(/[:;]? ?[[{]/)[0]!, REASON_CHARACTERS);
}

/** `unjudged`: those among the user's `count` alerts. */
export function listUnjudgedCaveats(unjudged: readonly Unjudged[], count: number): readonly string[] {
  if (unjudged.length === 0) return [];
  const how = unjudged.some(({ isPartial }) => isPartial) ? 'fully checked' : 'checked';
  // Rules about RabbitMQ come first, because a file may hold those of a whole Kubernetes cluster.
  const rank = ({ name, missing }: Unjudged): number => (/rabbit/i.test(name + missing) ? 0 : 1);
  // The name of its equivalent in the plugin is left to the details.
  const byReason = groupBy(
    unjudged.toSorted((a, b) => rank(a) - rank(b)),
    (each) => describeGap(each.gap === 'exporter' ? { ...each, replacedBy: null } : each),
  );
  const reasons = [...byReason].map(
    ([reason, [first, ...others]]) =>
      `"${first!.name}"${others.length > 0 ? ` and ${others.length} more` : ''}: ${reason}`,
  );
  return [
    `${unjudged.length} of ${formatCounted(count, 'alert')} could not be ${how}. ${listFirstFew(reasons)}`,
  ];
}

export function listFailureCaveats(failing: readonly FailedRule[]): readonly string[] {
  if (failing.length === 0) return [];
  const reasons = failing.map(
    (each) => `"${each.rule.name}" (line ${each.rule.place.line}): ${describeFailure(each)}`,
  );
  return [`promtool could not evaluate ${formatCounted(failing.length, 'rule')}. ${listFirstFew(reasons)}`];
}

/** Runs that promtool did not evaluate, and runs that a limit ended early. */
export function runCaveats(runs: readonly TriedIncident[]): readonly string[] {
  const errors = runs.flatMap(({ error }) => error ?? []);
  const share = errors.length === runs.length ? '' : ` in ${errors.length} of ${runs.length} runs`;
  const cutShort = runs.filter(({ result }) => result.verdict === 'unknown').map(({ name }) => `"${name}"`);
  return [
    ...(errors.length === 0
      ? []
      : [`No rule was checked${share}: ${toExcerpt(errors[0]!, 2 * REASON_CHARACTERS)}.`]),
    ...(cutShort.length === 0
      ? []
      : [`A limit cut ${list(cutShort)} short, so later failures and alerts were not observed.`]),
  ];
}

/** `names`: alerts whose conditions were true at the end of a run, and whose `for` had not yet passed. */
export function listPendingCaveats(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const quoted = [...new Set(names)].map((name) => `"${name}"`);
  return [
    `A run ended with ${listFew(quoted, 'alerts')} still pending. Try a scenario with a longer "settle".`,
  ];
}

function listFirstFew(reasons: readonly string[]): string {
  const distinct = [...new Set(reasons)];
  const rest = distinct.length > NAMED_MAX ? ' --details lists the rest.' : '';
  return `${distinct.slice(0, NAMED_MAX).join('; ')}.${rest}`;
}
