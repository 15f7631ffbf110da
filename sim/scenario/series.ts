/** The series of RabbitMQ that a scenario runs. */
import { INHERITED } from '../catalog/versions/names.ts';
import { parseMinorVersion, DEFAULT_VERSION, getVersion } from '../catalog/versions/versions.ts';
import type { Scenario } from './model.ts';
import { isUncompared } from '../catalog/versions/old-releases/releases.ts';

/** Every series that a node runs at some time. */
export function listSeries({
  rabbitmq,
  nodes,
  chaos,
}: Pick<Scenario, 'rabbitmq' | 'nodes' | 'chaos'>): readonly string[] {
  const first = nodes.map((node) => node.rabbitmq ?? rabbitmq);
  const later = listLaterReleases(chaos).map(parseMinorVersion);
  return [...new Set([...first, ...later])].filter((series) => series !== undefined);
}

/** The release with which a node, or the cluster, starts: its patch release if the scenario names one. */
export function findRelease(
  { rabbitmq = DEFAULT_VERSION, statedRelease }: Pick<Scenario, 'rabbitmq' | 'statedRelease'>,
  { rabbitmq: own = rabbitmq }: { readonly rabbitmq?: string | undefined } = {},
): string {
  return own === rabbitmq ? (statedRelease ?? own) : own;
}

/** The release with which pods start: that of their image, if it names one. */
export function findPodRelease(
  scenario: Pick<Scenario, 'rabbitmq' | 'statedRelease' | 'statefulSet'>,
): string {
  const template = scenario.statefulSet?.template;
  return template?.release ?? template?.rabbitmq ?? findRelease(scenario);
}

/** The releases that steps bring to a node, or to any. An image may name a patch release. */
export function listLaterReleases(
  chaos: Scenario['chaos'],
  node?: { readonly name: string; readonly isPod: boolean },
): readonly string[] {
  return chaos.flatMap(({ action }) => {
    if (action.verb === 'upgrade' || action.verb === 'start')
      return node === undefined || action.nodes.includes(node.name) ? (action.to ?? []) : [];
    if (node?.isPod === false) return [];
    if (action.verb === 'apply') return readImageRelease(action.change.image) ?? [];
    const task = action.verb === 'kubectl' ? action.task : undefined;
    return task?.kind === 'set_image' ? (task.release ?? task.rabbitmq) : [];
  });
}

/** The series or patch release with which the tag of an image begins. */
export function readImageRelease(image = ''): string | undefined {
  return /:v?(\d+\.\d+(?:\.\d+)?)/.exec(image)?.[1];
}

/** What every verdict says if one of these series has the model of another. */
export function listSeriesAssumptions(used: readonly string[]): readonly string[] {
  const { series, from } = INHERITED;
  return used.flatMap((each) => {
    if (each === series)
      return `RabbitMQ ${series} is ${from} plus the changes read in its source: it was not compared with a real broker`;
    return isUncompared(each)
      ? `RabbitMQ ${each} is ${getVersion(each).name} with older defaults and fewer features: it was not compared with a real broker, so a clean result proves little`
      : [];
  });
}

/** True if the scenario guesses more than how its series behaves. */
export function hasOwnGuesses(scenario: Scenario): boolean {
  return (scenario.assumed ?? []).length > listSeriesAssumptions(listSeries(scenario)).length;
}

/** The assumptions about series as sentences, for answers that have no `Assumed` line. */
export function listSeriesCaveats(used: readonly string[]): readonly string[] {
  return listSeriesAssumptions(used).map((assumption) => `The model of ${assumption}.`);
}
