/** The series of RabbitMQ that a scenario runs. */
import { INHERITED } from '../../model/catalog/versions/names.ts';
import type { Scenario } from './model.ts';

/** Every series that a node runs at some time. */
export function listSeries({
  rabbitmq,
  nodes,
  chaos,
}: Pick<Scenario, 'rabbitmq' | 'nodes' | 'chaos'>): readonly string[] {
  const first = nodes.map((node) => node.rabbitmq ?? rabbitmq);
  const later = chaos.map(({ action }) =>
    action.verb === 'upgrade' || action.verb === 'start' ? action.to : undefined,
  );
  return [...new Set([...first, ...later])].filter((series) => series !== undefined);
}

/** What every verdict says if one of these series has the model of another. */
export function listSeriesAssumptions(used: readonly string[]): readonly string[] {
  const { series, from } = INHERITED;
  return used.includes(series)
    ? [`RabbitMQ ${series} is ${from} plus its release notes: it was not compared with a real broker`]
    : [];
}

/** The same as sentences, for answers that have no `Assumed` line. */
export function listSeriesCaveats(used: readonly string[]): readonly string[] {
  return listSeriesAssumptions(used).map((assumption) => `The model of ${assumption}.`);
}
