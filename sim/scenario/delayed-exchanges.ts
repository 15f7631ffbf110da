/** The exchanges of the delayed message plugin in a scenario, and the refusal of tools that cannot judge them. */
import { hasDelayPlugin } from '../catalog/versions/plugins.ts';
import type { Version } from '../catalog/versions/versions.ts';
import { groupBy } from '../kernel/get-or-insert.ts';
import { readDelayMs } from '../rabbitmq/broker/routing/delayed-exchange.ts';
import { DELAYED_MESSAGE } from '../rabbitmq/broker/routing/exchange.ts';
import { DEFAULT_VHOST, formatDisplayName } from '../world/records/resource-name.ts';
import type { Scenario, Workload } from './model.ts';
import { createProblem, ScenarioError } from './problem.ts';
import { describeRole, isSubscriber, listOwnHeaders, listOwnObjects } from './workload-roles.ts';

export { getRoutingType } from '../rabbitmq/broker/routing/exchange.ts';

interface DelayedExchange {
  /** With its virtual host, unless that is the default one. */
  readonly name: string;
  readonly line: number;
}

/** Those of the topology, and then those that clients and steps declare. */
export function listDelayedExchanges({ topology, workloads, chaos }: Scenario): readonly DelayedExchange[] {
  const ofClients = workloads.flatMap((workload) =>
    listOwnObjects(workload).exchanges.map(({ exchange: name, exchangeType: type }) => ({
      vhost: workload.vhost,
      name,
      type,
      line: workload.line,
    })),
  );
  const ofSteps = chaos.flatMap(({ action, line }) =>
    action.verb === 'amqp' && action.call.method === 'exchange.declare'
      ? { vhost: action.vhost, name: action.call.exchange, type: action.call.type, line }
      : [],
  );
  const all = [...topology.exchanges, ...ofClients, ...ofSteps]
    .filter(({ type }) => type === DELAYED_MESSAGE)
    .map(({ vhost = DEFAULT_VHOST, name, line }) => ({ name: formatDisplayName(vhost, name), line }));
  return [...groupBy(all, ({ name }) => name).values()].map(([first]) => first!);
}

function retriesThroughPlugin(workload: Workload): boolean {
  return isSubscriber(workload) && (workload.redelivery ?? workload.retry)?.mode === 'delayed_exchange';
}

/** True if the workload sets a delay on its messages or its retries. */
function asksForDelay(workload: Workload): boolean {
  return (
    retriesThroughPlugin(workload) || listOwnHeaders(workload).some((headers) => readDelayMs(headers) > 0)
  );
}

/** The workloads that publish to this exchange. `name` is as in `listDelayedExchanges`. */
export function listExchangeUsers({ workloads }: Scenario, name: string): readonly Workload[] {
  return workloads.filter((workload) => {
    const exchanges = [
      ...(retriesThroughPlugin(workload) ? listOwnObjects(workload).exchanges : []),
      ...[describeRole(workload).publishes ?? []].flat(),
    ];
    return exchanges.some(
      ({ exchange }) => formatDisplayName(workload.vhost ?? DEFAULT_VHOST, exchange) === name,
    );
  });
}

export function usesDelayPlugin(scenario: Scenario): boolean {
  return (
    listDelayedExchanges(scenario).length > 0 ||
    scenario.chaos.some(({ action }) => action.verb === 'rabbitmq-plugins')
  );
}

/** A node that is upgraded to a release without the plugin keeps what the scenario has declared. */
export function installsDelayPlugin(scenario: Scenario, version: Version): boolean {
  return hasDelayPlugin(version) ? scenario.omitsDelayPlugin !== true : usesDelayPlugin(scenario);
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

/** Like `refuseDelayedExchanges`, but it accepts exchanges that route every message of the scenario at once. */
export function refuseDelayedMessages(scenario: Scenario, tool: string): void {
  const mayDelay = (each: Workload): boolean =>
    asksForDelay(each) || (isSubscriber(each) && each.handlerModule !== undefined);
  if (scenario.workloads.some(mayDelay)) refuseDelayedExchanges(scenario, tool);
}
