/** Which protocols a scenario uses, and the refusal of tools that only know AMQP 0-9-1. */
import { getVersion } from '../catalog/versions/versions.ts';
import { PROTOCOL_TITLES, type ProtocolName } from '../world/records/protocols.ts';
import type { Scenario } from './model.ts';
import { createProblem, ScenarioError } from './problem.ts';

type ScenarioClients = Pick<Scenario, 'workloads' | 'servesMqtt'>;

/** The protocols of the workloads and of real clients, besides AMQP 0-9-1. */
export function listProtocols({ workloads, servesMqtt }: ScenarioClients): ReadonlySet<ProtocolName> {
  const protocols = new Set(workloads.flatMap(({ protocol }) => protocol?.name ?? []));
  return servesMqtt ? protocols.add('mqtt') : protocols;
}

/** The scenario with MQTT listeners for real clients. Throws a `ScenarioError` if a node's plugin is not modelled. */
export function enableMqtt(scenario: Scenario): Scenario {
  const versions = scenario.nodes.map(({ rabbitmq = scenario.rabbitmq }) => getVersion(rabbitmq));
  const old = versions.find(({ hasNativeMqtt }) => !hasNativeMqtt);
  if (old === undefined) return { ...scenario, servesMqtt: true };
  const message = `the MQTT plugin was rewritten for 3.12, and MQTT is not modelled for ${old.name}`;
  const hint = 'choose a later release, for example with --set rabbitmq=4.2';
  throw new ScenarioError([{ ...createProblem(scenario.source, 1, message), kind: 'unmodelled', hint }]);
}

export function usesMqtt(scenario: ScenarioClients): boolean {
  const protocols = listProtocols(scenario);
  return protocols.has('mqtt') || protocols.has('mqtt5');
}

/** Throws a `ScenarioError` for the first workload of another protocol. `tool` is the subject of its sentence. */
export function requireAmqp091({ workloads, source }: Scenario, tool: string): void {
  for (const { name, protocol, line } of workloads) {
    if (protocol === undefined) continue;
    const message = `${tool} supports only AMQP 0-9-1 clients, and "${name}" uses ${PROTOCOL_TITLES[protocol.name]}`;
    const hint = 'simulate this scenario with watership run';
    throw new ScenarioError([{ ...createProblem(source, line, message), kind: 'unmodelled', hint }]);
  }
}
