/**
 * Notifies the links of a federated queue whether the queue needs messages from elsewhere (a queue decorator in
 * RabbitMQ). The queue needs messages while it is empty and has a consumer that could take more. Only changes are
 * notified. Consumers of negative priority do not count, because links consume with negative priority (BRK-55).
 */
import type { NodeContext } from '../../broker/node-context.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';

export class ConsumerStateNotifier {
  private told: boolean | undefined;

  constructor(
    private readonly context: NodeContext,
    private readonly leader: ErlangProcess,
    private readonly queue: string,
  ) {}

  /** Forgets the last state told, because a new link or a new leader begins. */
  forget(): void {
    this.told = undefined;
  }

  tell(needsMessages: boolean): void {
    if (needsMessages === this.told) return;
    this.told = needsMessages;
    this.context.consumerStateChanged?.(this.leader, this.queue, needsMessages);
  }
}
