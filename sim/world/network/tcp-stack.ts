/**
 * State that all TCP connections of a simulation share: the numbers under which arrivals of segments are scheduled, and
 * the random stream for their times.
 */
import type { Rule } from '../../catalog/rules/registry.ts';
import type { RandomStream } from '../../kernel/random.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import { drawTimeoutExcessUs } from './retransmission.ts';

/** The part of a `TcpStream` that handles arrivals. */
interface ArrivalHandler {
  arrive(epoch: number): void;
}

/** All `TcpStream`s of the simulation by number. So an arrival can be scheduled as an event of two integers. */
export class TcpStack {
  readonly random: RandomStream;
  /** Doubles with the backoff, so after a minute it has grown to seconds. */
  readonly timeoutExcessUs: number;
  private readonly streams: (ArrivalHandler | undefined)[] = [];
  private readonly freeIds: number[] = [];
  private readonly arriveOperation: number;
  private lastEpoch = 0;

  constructor(
    readonly simulation: Simulation,
    readonly markRule: (rule: Rule) => void,
  ) {
    this.random = simulation.random.stream('tcp');
    this.timeoutExcessUs = drawTimeoutExcessUs(simulation.random.stream('tcp/backoff'));
    this.arriveOperation = simulation.operation((id, epoch) => this.streams[id]?.arrive(epoch));
  }

  /**
   * A number that is never used twice. When a new stream gets the number of an ended one, arrivals for the ended stream
   * are recognised by their epoch and ignored.
   */
  nextEpoch(): number {
    this.lastEpoch = (this.lastEpoch + 1) | 0;
    return this.lastEpoch;
  }

  add(stream: ArrivalHandler): number {
    const id = this.freeIds.pop() ?? this.streams.length;
    this.streams[id] = stream;
    return id;
  }

  remove(id: number): void {
    this.streams[id] = undefined;
    this.freeIds.push(id);
  }

  scheduleArrival(id: number, epoch: number, arrivalUs: number): void {
    const { simulation } = this;
    simulation.post(arrivalUs - simulation.nowUs, Priority.network, this.arriveOperation, id, epoch);
  }
}
