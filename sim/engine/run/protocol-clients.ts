/** Makes the clients that speak another protocol than AMQP 0-9-1. */
import type { Client } from '../../clients/client.ts';
import type { ClientOptions } from '../../clients/client-process.ts';
import type { ClientContext } from '../../clients/connection.ts';
import { RheaConnection } from '../../clients/protocols/amqp10-connection.ts';
import { describeLibrary } from '../../clients/protocols/libraries.ts';
import { MqttClient } from '../../clients/protocols/mqtt-connection.ts';
import { MqttPublisher } from '../../clients/protocols/mqtt-publisher.ts';
import type { ProtocolOptions } from '../../clients/protocols/protocol-options.ts';
import { StompitConnection } from '../../clients/protocols/stomp-connection.ts';
import { protocolChosen } from '../../world/records/protocols.ts';
import type { Workload } from '../../scenario/workload-model.ts';
import { describeRole, isPublisher } from '../../scenario/workload-roles.ts';

/** `makeUsual` makes the workload's usual client, which only needs another library and connection. */
export function makeProtocolClient(
  context: ClientContext,
  workload: Workload,
  protocol: ProtocolOptions,
  usual: ClientOptions,
  makeUsual: (options: ClientOptions) => Client,
): Client {
  const { journal } = context.internet.simulation;
  const { publishes, intake } = describeRole(workload);
  const autoAck = publishes?.confirms === false || intake?.ack === 'auto';
  journal.record(protocolChosen, {
    workload: workload.name,
    client: usual.name,
    protocol: protocol.name,
    autoAck,
  });
  const options = { ...usual, library: describeLibrary(protocol, usual.library) };
  if (protocol.name === 'stomp')
    return makeUsual({
      ...options,
      connector: (...ends) => new StompitConnection(...ends, usual.name, protocol),
    });
  if (protocol.name === 'amqp10')
    return makeUsual({
      ...options,
      connector: (...ends) => new RheaConnection(...ends, usual.name, protocol),
    });
  const readsAfterProcessing =
    workload.kind === 'consume' && workload.acksEarly !== true && (workload.concurrency ?? 1) === 1;
  const client = new MqttClient(usual.name, protocol, readsAfterProcessing);
  const own = { ...options, connector: client.connector };
  return isPublisher(workload) ? new MqttPublisher(context, own, workload, client) : makeUsual(own);
}
