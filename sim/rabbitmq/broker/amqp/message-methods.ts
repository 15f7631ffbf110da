/**
 * The AMQP methods that every message needs: publish, deliver, ack and nack. They are classes so that all objects of a
 * method have the same shape.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { BasicMessage, BasicProperties } from './basic-message.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { DueTime } from '../../../world/records/due-time.ts';

/** A publish with its content. The broker turns it into a `BasicMessage` with a serial number. */
export class BasicPublish {
  readonly type: 'basic.publish';

  constructor(
    readonly channel: number,
    readonly exchange: string,
    readonly routingKey: string,
    readonly mandatory: boolean,
    /** The application's id of the message: the number of the publishing client and its sequence number. */
    readonly publisher: number,
    readonly sequence: number,
    readonly properties: BasicProperties,
    readonly bodyBytes: number,
    readonly due: DueTime | null = null,
    /** For the journal only: the queue from which a link took the message, or -1. */
    readonly sourceQueueId: QueueId | -1 = -1,
  ) {
    this.type = 'basic.publish';
  }
}

export class BasicDeliver {
  readonly type: 'basic.deliver';

  constructor(
    readonly channel: number,
    readonly consumerTag: string,
    readonly deliveryTag: number,
    readonly redelivered: boolean,
    readonly message: BasicMessage,
  ) {
    this.type = 'basic.deliver';
  }
}

/** From a client: deliveries are processed. From the server: publishes are confirmed, by their number (BRK-42). */
export class BasicAck {
  readonly type: 'basic.ack';

  constructor(
    readonly channel: number,
    readonly deliveryTag: number,
    /** If true, the method covers all open tags up to `deliveryTag`. Tag 0 then means all open tags. */
    readonly multiple: boolean,
  ) {
    this.type = 'basic.ack';
  }
}

/** A negative acknowledgement, in the same two directions as `basic.ack`. The server's `requeue` has no meaning. */
export class BasicNack {
  readonly type: 'basic.nack';
  /** The redeliveries of the message that were computed in bulk. Used for metrics only. */
  declare readonly computedRounds?: number;

  constructor(
    readonly channel: number,
    readonly deliveryTag: number,
    readonly multiple: boolean,
    readonly requeue: boolean,
    /** The record of the cause for which the server refused a publish. Used for records only. */
    readonly because = NO_RECORD,
    /** The queue that refused it. Used for records only. */
    readonly queueId?: QueueId,
  ) {
    this.type = 'basic.nack';
  }
}
