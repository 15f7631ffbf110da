/**
 * The vocabulary of AMQP 0-9-1 as the model speaks it: methods and messages as immutable values, without frames or
 * bytes. A tool translates between these values and a real client or broker; nothing here reaches a running cluster.
 */

// Methods
export { BasicAck, BasicNack, BasicPublish } from '../../model/world/rabbitmq/broker/amqp/message-methods.ts';
export {
  AMQP_PORT,
  type ChannelMethodFromClient,
  type ChannelMethodFromServer,
  type ClientMethod,
  type ConnectionMethodFromServer,
  type ServerMethod,
} from '../../model/world/rabbitmq/broker/amqp/methods.ts';
export { formatReplyText } from '../../model/world/rabbitmq/broker/amqp/reply-codes.ts';

// Messages
export {
  BasicMessage,
  type BasicProperties,
  type OpaqueContent,
} from '../../model/world/rabbitmq/broker/amqp/basic-message.ts';
export { keepNumberTypes } from '../../model/world/rabbitmq/broker/amqp/number-types.ts';
