/** The exchanges of the delayed message plugin in a scenario, and the refusal of tools that cannot judge them. */
import { DELAYED_MESSAGE } from '../../model/world/rabbitmq/broker/routing/exchange.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../../model/world/records/resource-name.ts';
import type { Scenario } from './model.ts';
import { createProblem, ScenarioError } from './problem.ts';

export { getRoutingType } from '../../model/world/rabbitmq/broker/routing/exchange.ts';

interface DelayedExchange {
  /** With its virtual host, unless that is the default one. */
  readonly name: string;
  readonly line: number;
}

/** Those of the topology, and then those that steps declare. */
export function listDelayedExchanges({ topology, chaos }: Scenario): readonly DelayedExchange[] {
  const ofSteps = chaos.flatMap(({ action, line }) =>
    action.verb === 'amqp' && action.call.method === 'exchange.declare'
      ? { vhost: action.vhost, name: action.call.exchange, type: action.call.type, line }
      : [],
  );
  return [...topology.exchanges, ...ofSteps]
    .filter(({ type }) => type === DELAYED_MESSAGE)
    .map(({ vhost = DEFAULT_VHOST, name, line }) => ({ name: formatDisplayName(vhost, name), line }));
}

/** The nodes only have the plugin if the scenario uses it. Otherwise they refuse a real client's exchange. */
export function usesDelayPlugin(scenario: Scenario): boolean {
  return (
    listDelayedExchanges(scenario).length > 0 ||
    scenario.chaos.some(({ action }) => action.verb === 'rabbitmq-plugins')
  );
}

/** Throws a `ScenarioError` for the first such exchange. `tool` is the subject of its sentence. */
export function refuseDelayedExchanges(scenario: Scenario, tool: string): void {
  const [first] = listDelayedExchanges(scenario);
  if (first === undefined) return;
  const message = `${tool} does not support delayed messages, and exchange "${first.name}" has the type ${DELAYED_MESSAGE}`;
  throw new ScenarioError([
    {
      ...createProblem(scenario.source, first.line, message),
      kind: 'unmodelled',
      hint: 'simulate this scenario with watership run',
    },
  ]);
}
