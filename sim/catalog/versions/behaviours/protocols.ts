/** The protocols besides AMQP 0-9-1, by release. */
import { defineRow, read } from './cell.ts';

export const protocols = {
  /** True: one process serves an MQTT client. False: the plugin is a client of AMQP 0-9-1, which is not modelled. */
  hasNativeMqtt: defineRow({
    rules: ['MQ-1'],
    source: 'rabbit_mqtt_processor:publish_to_queues',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  speaksMqtt5: defineRow({
    rules: ['MQ-6'],
    source: 'rabbit_mqtt_processor:process_connect',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: an MQTT connection consumes again when its queue goes down. False: it closes. */
  mqttConsumesAgain: defineRow({
    rules: ['MQ-10'],
    step: 'consume',
    source: 'rabbit_mqtt_processor:handle_queue_down',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: with Khepri, CONNECT waits for an answer of the metadata leader. */
  mqttAwaitsMetadata: defineRow({
    rules: ['MQ-19'],
    step: 'connect',
    source: 'rabbit_mqtt_processor:fence',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { before: { patch: 5, value: false } }),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: an MQTT connection closes when its queue is deleted. False: it stays open, and gets nothing. */
  mqttNoticesDeletion: defineRow({
    rules: ['MQ-21'],
    source: 'rabbit_mqtt_processor:handle_down',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8', { before: { patch: 1, value: false } }),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: a new MQTT connection learns of the alarms that any node has. False: only of its own node's. */
  mqttSeesRemoteAlarms: defineRow({
    rules: ['MQ-22'],
    source: 'rabbit_mqtt_reader:init',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8', { before: { patch: 6, value: false } }),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** The default of `mqtt.max_packet_size_authenticated`. Before 3.13, the limit of the protocol. */
  defaultMqttPacketBytes: defineRow<number>({
    rules: ['MQ-23'],
    source: 'rabbit_mqtt_packet:parse_remaining_len',
    in: {
      '3.10': read(268_435_455, 'v3.10.8'),
      '3.11': read(268_435_455, 'v3.11.28'),
      '3.12': read(268_435_455, 'v3.12.14'),
      '3.13': read(268_435_455, 'v3.13.7'),
      '4.0': read(268_435_455, 'v4.0.5'),
      '4.1': read(16_777_216, 'v4.1.8'),
      '4.2': read(16_777_216, 'v4.2.9'),
      '4.3': read(16_777_216, 'v4.3.5'),
    },
  }),
  /** True: a variable of a topic permission matches only its value. False: the value is part of the pattern. */
  escapesTopicVariables: defineRow({
    rules: ['MQ-25'],
    source: 'rabbit_auth_backend_internal:expand_topic_permission',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9', { before: { patch: 4, value: false } }),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** The default of `stomp.max_frame_size`. Null: there is no such limit. */
  defaultStompFrameBytes: defineRow<number | null>({
    rules: ['SP-10'],
    source: 'rabbit_stomp_reader:process_received_bytes',
    in: {
      '3.10': read(null, 'v3.10.8'),
      '3.11': read(null, 'v3.11.28'),
      '3.12': read(4_194_304, 'v3.12.14', { before: { patch: 2, value: null } }),
      '3.13': read(4_194_304, 'v3.13.7'),
      '4.0': read(4_194_304, 'v4.0.5'),
      '4.1': read(4_194_304, 'v4.1.8'),
      '4.2': read(4_194_304, 'v4.2.9'),
      '4.3': read(4_194_304, 'v4.3.5'),
    },
  }),
  /** True: the queue of a STOMP subscription to a topic is exclusive, unless the subscription is durable. */
  stompTopicQueuesAreExclusive: defineRow({
    rules: ['SP-1'],
    source: 'rabbit_stomp_util:default_params',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** False: the AMQP 1.0 plugin accepts unroutable messages and links to missing queues, which is not modelled. */
  modelsAmqp10: defineRow({
    rules: ['A1-14'],
    source: 'rabbit_amqp1_0_incoming_link:maybe_ensure_queue',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: an AMQP 1.0 session talks to queues itself. False: a plugin translates it onto a channel. */
  hasNativeAmqp10: defineRow({
    rules: ['A1-2', 'A1-10'],
    source: 'rabbit_amqp_session:handle_frame',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** True: AMQP 1.0 clients may use addresses such as `/amq/queue/NAME`, without a setting that permits them. */
  permitsAmqp10PluginAddresses: defineRow({
    rules: ['A1-1'],
    source: 'rabbit_amqp_session:address_v1_permitted',
    in: {
      '3.10': read(true, 'v3.10.8'),
      '3.11': read(true, 'v3.11.28'),
      '3.12': read(true, 'v3.12.14'),
      '3.13': read(true, 'v3.13.7'),
      '4.0': read(true, 'v4.0.5'),
      '4.1': read(true, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(false, 'v4.3.5'),
    },
  }),
  /** True: a failed attach only detaches its link. False: it ends the session. */
  refusesLinksAlone: defineRow({
    rules: ['A1-6'],
    source: 'rabbit_amqp_session:link_error',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(true, 'v4.2.9'),
      '4.3': read(true, 'v4.3.5'),
    },
  }),
  /** False: the plugin looks for the sync interval of retained messages under a wrong name, and uses the default. */
  readsRetainedSyncInterval: defineRow({
    rules: ['MQ-15'],
    source: 'rabbit_mqtt_retained_msg_store_dets:open_table',
    in: {
      '3.10': read(false, 'v3.10.8'),
      '3.11': read(false, 'v3.11.28'),
      '3.12': read(false, 'v3.12.14'),
      '3.13': read(false, 'v3.13.7'),
      '4.0': read(false, 'v4.0.5'),
      '4.1': read(false, 'v4.1.8'),
      '4.2': read(false, 'v4.2.9'),
      // The branch got the fix a day after 4.3.5.
      '4.3': read(true, 'v4.3.x', { before: { patch: 6, value: false } }),
    },
  }),
};
