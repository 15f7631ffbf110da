/** What a fix may do with the keys of `rabbitmq.conf` that restrict MQTT, STOMP and AMQP 1.0 clients. */
import { isMqtt, type ProtocolName } from '../../../model/world/records/protocols.ts';
import { IN_CONF, type SettingContext, type SettingsByKey } from './setting.ts';

const MIB = 1_048_576;

/** A limit in whole MiB, with room for the largest message of these publishers and its headers. */
function proposeLimitBytes(
  { scenario }: SettingContext,
  speaks: (protocol?: ProtocolName) => boolean,
): number {
  const bodies = scenario.workloads.map((each) =>
    each.kind === 'publish' && speaks(each.protocol?.name) ? each.bodyBytes : 0,
  );
  return (Math.round(Math.max(0, ...bodies) / MIB) + 1) * MIB;
}

function declareSizeLimit(speaks: (protocol?: ProtocolName) => boolean) {
  return {
    ...IN_CONF,
    // Every default has room for small messages.
    applies: (context: SettingContext) =>
      context.value !== undefined || proposeLimitBytes(context, speaks) > MIB,
    values: (context: SettingContext) => [proposeLimitBytes(context, speaks)],
    needs: (context: SettingContext): Record<string, number> => {
      const bytes = proposeLimitBytes(context, speaks);
      const fits = context.scenario.nodes.every(({ config }) => config.maxMessageSizeBytes >= bytes);
      return fits ? {} : { max_message_size: bytes };
    },
  };
}

export const protocolLimitSettings: SettingsByKey = {
  'mqtt.max_packet_size_authenticated': declareSizeLimit(isMqtt),
  'stomp.max_frame_size': declareSizeLimit((protocol) => protocol === 'stomp'),
  'deprecated_features.permit.amqp_address_v1': {
    ...IN_CONF,
    values: [true],
    applies: ({ scenario }) =>
      scenario.workloads.some(({ protocol }) => protocol?.name === 'amqp10' && protocol.link.hasAddressV1),
    drawback: 'these addresses are deprecated, so move the clients to /queues/NAME and /exchanges/NAME/KEY',
  },
};
