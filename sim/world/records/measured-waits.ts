/**
 * Waits inside the broker and the network. Nobody knows in advance whether one will be long, so whoever makes the work
 * wait announces it afterwards, with what it waited for. Announcements leave the trace hash as it is.
 */
import type { Simulation } from '../../kernel/virtual-clock.ts';
import { SECOND_US } from '../../time.ts';
import type { QueueId } from './names.ts';
import { record, takes } from './record.ts';

/** Shorter waits are part of normal work, and are not announced. */
export const MEASURED_WAIT_MIN_US = SECOND_US;

/**
 * - `answer`: a channel waits for replicas to confirm its publishes, or to apply its acknowledgements.
 * - `credit`: a channel has no credit left with these replicas of a classic queue.
 * - `confirm_guard`: a channel withholds confirms, because its node is in a minority.
 * - `call`: a channel or a queue is blocked in a synchronous call.
 * - `busy_port`: a channel or a queue is suspended, because its node's buffer for this peer is full.
 * - `transaction`: a Mnesia transaction waits for these nodes.
 * - `commit`: a Raft leader or the writer of a stream waits for a majority to store an entry.
 * - `suspicion`: a follower's failure detector has not yet suspected its silent leader.
 * - `election_timeout`: a follower waits before it stands for election.
 * - `votes`: a member asks these peers for their votes.
 * - `connect`: the attempt of a client or a node to connect gets no answer.
 * - `transit`: data is on its way over a link.
 */
export type MeasuredWaitKind =
  | 'answer'
  | 'credit'
  | 'confirm_guard'
  | 'call'
  | 'busy_port'
  | 'transaction'
  | 'commit'
  | 'suspicion'
  | 'election_timeout'
  | 'votes'
  | 'connect'
  | 'transit';

/** `failed`: what it waited for is gone. `abandoned`: whoever waited has ended. `open`: the run ended first. */
export type MeasuredWaitEnd = 'done' | 'timed_out' | 'failed' | 'abandoned' | 'open';

/** The Raft groups that are not queues. */
export type SystemGroup = 'metadata' | 'stream_coordinator';

/** Who waits, and for what. */
export interface WaitParties {
  readonly kind: MeasuredWaitKind;
  /** The host on which the work waits. */
  readonly host: string;
  /** The hosts that it waits for. */
  readonly on: readonly string[];
  /** The host of the client whose work it is. */
  readonly client?: string | undefined;
  readonly queue?: QueueId | undefined;
  readonly group?: SystemGroup | undefined;
}

/** The wait has lasted for `elapsed`, until now. `on` is a space-separated list. */
export const waitMeasured = record(
  'wait_measured',
  'kind host on client queue group ending elapsed',
  takes<{
    kind: MeasuredWaitKind;
    host: string;
    on: string;
    client: string;
    group: string;
    ending: MeasuredWaitEnd;
  }>(),
);

/** The disk of `host` begins an fsync that takes long. `because` is the step that has slowed the disk down, or 0. */
export const slowSyncBegan = record('slow_sync_began', 'host duration because', takes<{ host: string }>());

/** Announces a wait that has ended now, unless it was short. */
export function announceWait(
  simulation: Simulation,
  sinceUs: number,
  ending: MeasuredWaitEnd,
  describe: () => WaitParties,
): void {
  const elapsedUs = simulation.nowUs - sinceUs;
  if (elapsedUs < MEASURED_WAIT_MIN_US) return;
  const { kind, host, on, client = '', queue = '', group = '' } = describe();
  simulation.journal.announce(waitMeasured, {
    kind,
    host,
    on: on.join(' '),
    client,
    queue,
    group,
    ending,
    elapsedUs,
  });
}

/**
 * Measures for how long pending work makes no progress. It sets no timer, and so changes nothing in the run. Call `end`
 * before changing the state that `describe` reads.
 */
export class WaitWatch {
  /** The latest progress, or else the arrival of the pending work. Infinity while none is pending. */
  private sinceUs = Infinity;

  constructor(
    private readonly simulation: Simulation,
    private readonly describe: () => WaitParties,
  ) {}

  get isLong(): boolean {
    return this.simulation.nowUs - this.sinceUs >= MEASURED_WAIT_MIN_US;
  }

  /** Notes that work is pending. A wait that has already begun goes on. */
  begin(): void {
    if (this.sinceUs === Infinity) this.sinceUs = this.simulation.nowUs;
  }

  /** Ends the wait, if there is one. `begin` starts the next if more work is pending. */
  end(ending: MeasuredWaitEnd = 'done'): void {
    if (this.isLong) announceWait(this.simulation, this.sinceUs, ending, this.describe);
    this.sinceUs = Infinity;
  }
}
