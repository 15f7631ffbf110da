/** Parts of the language that are not modelled yet. Loading names each part that a file uses, as in these keys. */
import type { Version } from '../../catalog/versions/versions.ts';

const streamFilters = 'filters of streams are not modelled yet';
const toolOption = 'this CLI option is not modelled yet';

export const notModelledYet: ReadonlyMap<string, string> = new Map([
  ['timing scheduling_pause', 'VM scheduling pauses are not modelled yet'],
  ['predeclared exchange amq.rabbitmq.trace', 'tracing is not modelled yet'],
  ['exchange argument hash-property', 'hashing by a message property is not modelled yet'],
  ['queue argument x-stream-filter-size-bytes', streamFilters],
  ['consume argument x-stream-filter', streamFilters],
  ['consume argument x-stream-match-unfiltered', streamFilters],
  ['rabbitmqctl option printer', toolOption],
  ['rabbitmqctl option erlang-cookie', toolOption],
  ['rabbitmqctl option longnames', toolOption],
  ['config cluster_keepalive_interval', 'individual keepalives between nodes are not modelled'],
]);

interface PartOfSome {
  readonly what: string;
  readonly isIn: (version: Version) => boolean;
}

/** Parts that all versions have, but that are modelled for some versions only. */
export const modelledInSome: ReadonlyMap<string, PartOfSome> = new Map([
  ['direct reply-to', { what: 'direct reply-to is', isIn: ({ modelsDirectReplies }) => modelsDirectReplies }],
  [
    'amqp10',
    {
      what: 'the AMQP 1.0 plugin of this release answers senders differently, and AMQP 1.0 is',
      isIn: ({ modelsAmqp10 }) => modelsAmqp10,
    },
  ],
  [
    'mqtt',
    {
      what: 'the MQTT plugin was rewritten for 3.12, and MQTT is',
      isIn: ({ hasNativeMqtt }) => hasNativeMqtt,
    },
  ],
]);
