/** Caveats for a run whose frameworks were never run, or have settings without an effect. */
import type { Scenario } from '../../scenario/model.ts';
import { list } from '../../text/phrases.ts';

export function listFrameworkCaveats({ workloads }: Pick<Scenario, 'workloads'>): readonly string[] {
  const uses = workloads.flatMap(({ framework }) => framework ?? []);
  const sentences = uses.flatMap(({ title, wasRun, ignored }) => [
    ...(wasRun ? [] : [`The model of ${title} follows its source code; the real framework was not run.`]),
    ...(ignored.length === 0 ? [] : [`These settings of ${title} are not modelled: ${list(ignored)}.`]),
  ]);
  const irrelevant = [...new Set(uses.flatMap((use) => use.irrelevant ?? []))];
  return [
    ...new Set(sentences),
    ...(irrelevant.length === 0
      ? []
      : [`These framework settings have no effect on the simulation: ${list(irrelevant)}.`]),
  ];
}
