/** Checks that advice can be applied, and that it changes the scenario. `checkSteps` repeats its runs. */
import { tryIfValid } from '../../sim/fixes/edits/change.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { Advice } from '../../sim/analysis/result/answer.ts';
import { getVersion } from '../../sim/catalog/versions/versions.ts';
import { applySettings } from './variants.ts';
import type { Violation } from './violation.ts';

export function checkAdvice(advice: Advice | null, scenario: Scenario): readonly Violation[] {
  return advice === null ? [] : [...checkApplicable(advice, scenario), ...checkNovelty(advice, scenario)];
}

function checkApplicable({ sentence, lines, set = [] }: Advice, scenario: Scenario): readonly Violation[] {
  const settings = [...set, ...lines.map(({ text }) => text)].join(' ');
  const addsMirrors = /ha-mode\W+(?:all|exactly|nodes)/.test(settings) || /^mirror\b/i.test(sentence);
  const replicates = addsMirrors || /pause.minority|autoheal/.test(settings);
  const changed = tryIfValid(() => applySettings(scenario, set));
  const problems = [
    ...(changed === null ? ['the changed scenario is invalid'] : []),
    ...(replicates && changed?.nodes.length === 1 ? ['the cluster has a single node'] : []),
    ...(addsMirrors && !getVersion(scenario.rabbitmq).mirrorsQueues
      ? ['this version has no mirrored queues']
      : []),
  ];
  return problems.map((problem) => ({ kind: 'advice cannot be applied', claim: sentence, problem }));
}

/** A fix may not begin with what the scenario has already. */
function checkNovelty({ sentence, set: [first] = [] }: Advice, scenario: Scenario): readonly Violation[] {
  if (first === undefined) return [];
  const describe = (changed: Scenario): string =>
    JSON.stringify(changed, (key: string, value: unknown) =>
      key === 'source' || key === 'line' ? undefined : value,
    );
  const own = describe(applySettings(scenario, []));
  const changed = tryIfValid(() => applySettings(scenario, [first]));
  return changed !== null && describe(changed) === own
    ? [{ kind: 'advice: already set', claim: sentence, problem: `${first} changes nothing` }]
    : [];
}
