/**
 * Messages that were written to a client with automatic acknowledgement and may not have arrived. No queue holds them
 * any more, so they are lost if the connection ends now (MIR-42). Positions are counted in bytes of the connection's
 * stream.
 */
import type { BasicMessage } from '../amqp/basic-message.ts';
import { RingQueue } from '../../../kernel/ring-queue.ts';
import type { TcpEnd } from '../../../world/network/tcp.ts';
import { deliveryLost } from '../../../world/records/messages.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { BrokerNode } from '../broker-node.ts';

const { MIR_42 } = rulesByName;

interface WrittenMessage {
  readonly message: BasicMessage;
  readonly queue: string;
  /** The position in the stream at which the message ends. */
  readonly endByte: number;
}

export class AutoAcked {
  private readonly underWay = new RingQueue<WrittenMessage>();

  /** Adds a message that ends at `endByte` of the stream from `socket`. */
  written(message: BasicMessage, queue: string, endByte: number, socket: TcpEnd): void {
    this.forget(socket.farEnd.receivedBytes);
    this.underWay.push({ message, queue, endByte });
  }

  private forget(arrivedBytes: number): void {
    let oldest = this.underWay.peek();
    while (oldest !== undefined && oldest.endByte <= arrivedBytes) {
      this.underWay.shift();
      oldest = this.underWay.peek();
    }
  }

  /**
   * Records the messages that never arrive once the broker's socket has ended. A reset loses those in that socket. What
   * a proxy holds can still arrive, until the client's own connection ends.
   */
  socketEnded(node: BrokerNode, socket: TcpEnd, how: 'fin' | 'reset', because: RecordNumber): void {
    const { farEnd } = socket;
    this.forget(farEnd.receivedBytes);
    const messages = [...this.underWay];
    this.underWay.clear();
    if (messages.length === 0) return;
    const loseBetween = (fromByte: number, untilByte: number, cause: RecordNumber): void => {
      for (const { message, queue, endByte } of messages)
        if (fromByte < endByte && endByte <= untilByte) this.loseOne(node, message, queue, cause);
    };
    const sentBytes = how === 'reset' ? socket.deliveredBytes : Infinity;
    farEnd.whenEnded(() => loseBetween(farEnd.receivedBytes, sentBytes, because || farEnd.because));
    loseBetween(sentBytes, Infinity, because);
  }

  /** Records a message as lost that was never sent, because the connection was already gone. */
  loseOne(
    { context, nodeId }: BrokerNode,
    message: BasicMessage,
    queue: string,
    because: RecordNumber,
  ): void {
    context.vm.markRule(MIR_42);
    const queueId = context.queueId(queue);
    const { journal } = context.vm.simulation;
    journal.record(deliveryLost, { message, queue: queueId, node: nodeId, rule: MIR_42, because });
  }
}
