/** Records how many messages a queue has when that has changed, at most every 100 ms. An idle queue has no timer. */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { Message } from '../../../world/erlang/message.ts';
import type { EventHandle } from '../../../kernel/virtual-clock.ts';
import { queueDepth } from '../../../world/records/cluster.ts';
import type { NodeId, QueueId } from '../../../world/records/names.ts';

const SHORTEST_INTERVAL_US = 100_000;
const DEPTH_TIMEOUT: Message<'depth_timeout'> = { type: 'depth_timeout' };

export class DepthRecorder {
  /** True while fast-forward has the queue's backlog, and records the depth itself. */
  isMuted = false;
  private ready = 0;
  private unacknowledged = 0;
  private writtenAtUs = -SHORTEST_INTERVAL_US;
  private timer: EventHandle = 0;

  constructor(
    private readonly process: ErlangProcess<typeof DEPTH_TIMEOUT>,
    /** The queue and its node, as the journal knows them. */
    private readonly queue: QueueId,
    private readonly node: NodeId,
  ) {}

  /** The process has handled something, and the queue has so many messages now. */
  note(ready: number, unacknowledged: number): void {
    if (this.isMuted || this.timer !== 0 || (ready === this.ready && unacknowledged === this.unacknowledged))
      return;
    const dueInUs = this.writtenAtUs + SHORTEST_INTERVAL_US - this.process.vm.simulation.nowUs;
    if (dueInUs > 0) this.timer = this.process.startTimer(dueInUs, DEPTH_TIMEOUT);
    else this.write(ready, unacknowledged);
  }

  /** `depth_timeout` has come; the process notes its messages again. */
  onTimeout(): void {
    this.timer = 0;
  }

  /** The process ends, or does not lead any more. The next leader goes on recording. */
  stop(): void {
    this.process.cancelTimer(this.timer);
    this.timer = 0;
  }

  /** The queue was deleted with its messages. */
  deleted(): void {
    this.stop();
    if (this.ready > 0 || this.unacknowledged > 0) this.write(0, 0);
  }

  private write(ready: number, unacknowledged: number): void {
    this.ready = ready;
    this.unacknowledged = unacknowledged;
    const { simulation } = this.process.vm;
    this.writtenAtUs = simulation.nowUs;
    simulation.journal.record(queueDepth, { queue: this.queue, node: this.node, ready, unacknowledged });
  }
}
