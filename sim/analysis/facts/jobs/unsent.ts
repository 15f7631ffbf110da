/** Counts the messages that publishers should have sent, but could not. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { computeLongestWorkUs, isCaller, isOriginator } from '../../../scenario/workload-roles.ts';
import { bufferDropped, publishSkipped } from '../../../world/records/messages.ts';
import type { History } from '../cluster/history.ts';
import type { Span } from '../cluster/spans.ts';
import { type Accounts, LONG_WAIT_US } from '../messages/accounts.ts';
import { findBinEndUs } from './publish-clock.ts';
import type { Roles } from './roles.ts';
import type { Timetable } from '../../../kernel/timetable.ts';
import type { Timetables } from '../messages/timetables.ts';

/** A fast publisher skips a few turns while it first connects. A real one would begin to publish after that. */
const CONNECTING_US = 1_000_000;

/** Missed turns are spread over a period in at most this many batches. */
const BATCHES_MAX = 200;

/** Messages of one client that were due at about the same time. */
export interface UnsentBatch {
  readonly timeUs: number;
  messages: number;
  /** When the process ended that had them in its buffer. Absent if they were never taken into one. */
  readonly lostUs?: number;
}

export interface NumberedBatch extends UnsentBatch {
  /** The unsent messages of a client are numbered from 1. */
  readonly first: number;
}

/** Deals unsent messages to the audiences of a publisher's routing keys, which `rotation` has from its next key on. */
export function* dealUnsent<Audience>(
  batches: readonly UnsentBatch[],
  rotation: readonly Audience[],
): Generator<readonly [Audience, NumberedBatch], void> {
  let first = 1;
  for (const batch of batches) {
    const { messages: all } = batch;
    const shares = new Map<Audience, number>();
    for (let nth = 0; nth < Math.min(all, rotation.length); nth += 1) {
      const audience = rotation[(first - 1 + nth) % rotation.length]!;
      shares.set(audience, (shares.get(audience) ?? 0) + Math.ceil((all - nth) / rotation.length));
    }
    for (const [audience, messages] of shares) {
      yield [audience, { ...batch, messages, first }];
      first += messages;
    }
  }
}

export class Unsent {
  private readonly skipped = new Map<string, UnsentBatch[]>();
  private readonly whileConnecting = new Map<string, number>();

  constructor(
    journal: Journal,
    private readonly accounts: Accounts,
    roles: Roles,
    private readonly timetables: Timetables,
  ) {
    // The skipped turns of the dropped messages follow their record at once.
    let lostTurns = 0;
    journal.on(bufferDropped, ({ reason, messages }) => {
      lostTurns = journal.text(reason) === 'process_ended' ? messages : 0;
    });
    journal.on(publishSkipped, ({ timeUs, workload: client, durationUs }) => {
      const lostUs = lostTurns > 0 ? timeUs : undefined;
      if (lostTurns > 0) lostTurns -= 1;
      const { name, lastPublishUs } = accounts.workload(client);
      const { spec } = roles.get(client);
      // Without a buffer, the first skipped publish is not counted, even if a frozen client is late.
      const isConnecting = !this.whileConnecting.has(name) || timeUs < (spec?.startUs ?? 0) + CONNECTING_US;
      if (lastPublishUs === -1 && isConnecting && !(spec && hasBuffer(spec))) {
        this.whileConnecting.set(name, (this.whileConnecting.get(name) ?? 0) + 1);
        return;
      }
      const batches = getOrInsert(this.skipped, name, () => []);
      const last = batches.at(-1);
      const dueUs = Math.max(0, timeUs - durationUs);
      if (last !== undefined && last.lostUs === lostUs && dueUs < findBinEndUs(last.timeUs))
        last.messages += 1;
      else batches.push({ timeUs: dueUs, messages: 1, ...(lostUs !== undefined && { lostUs }) });
    });
  }

  /** Lists the batches of unsent messages, by client. */
  list(
    workloads: readonly Workload[],
    endUs: number,
    history: History,
  ): ReadonlyMap<string, readonly UnsentBatch[]> {
    const accounts = new Map(this.accounts.workloads.map((each) => [each.name, each]));
    const unsent = new Map<string, readonly UnsentBatch[]>();
    for (const { name, spec } of workloads.flatMap(getWorkloadClients)) {
      const account = accounts.get(name);
      const published = account?.counts.published ?? 0;
      const skipped = this.skipped.get(name) ?? [];
      const excused = published === 0 ? 0 : (this.whileConnecting.get(name) ?? 0);
      const taken = skipped.reduce((sum, { messages }) => sum + messages, published + excused);
      const fromUs = Math.max(spec.startUs, account?.lastPublishUs ?? 0);
      const idle = { fromUs, untilUs: Math.min(spec.stopUs ?? endUs, endUs) };
      const timetable = this.timetables.get(name);
      const owed = isBetweenCalls(spec, idle, workloads) ? 0 : countPlanned(spec, timetable, endUs) - taken;
      const batches =
        owed > 0
          ? [...skipped, ...findMissedTurnTimes(owed, spec, idle, history.client(name).blocks())]
          : skipped;
      if (batches.length > 0) unsent.set(name, batches);
    }
    return unsent;
  }
}

/**
 * Turns that a client neither took nor skipped were due after its last publish, in `idle`. If more are missing,
 * fast-forward has left them out during the longest blocks.
 */
function findMissedTurnTimes(
  turns: number,
  workload: Workload,
  idle: Span,
  blocks: readonly Span[],
): readonly UnsentBatch[] {
  const ratePerSecond = isOriginator(workload) ? (workload.ratePerSecond ?? 0) : 0;
  const measureUs = ({ fromUs, untilUs }: Span): number => Math.max(0, untilUs - fromUs);
  const ended = blocks.filter(({ untilUs }) => untilUs <= idle.fromUs);
  const batches: UnsentBatch[] = [];
  let left = turns;
  for (const span of [idle, ...ended.toSorted((a, b) => measureUs(b) - measureUs(a))]) {
    const due = Math.min(left, Math.ceil((measureUs(span) * ratePerSecond) / 1_000_000));
    const size = Math.ceil(due / BATCHES_MAX);
    for (let done = 0; done < due; done += size) {
      const timeUs = span.fromUs + Math.floor((done * 1_000_000) / ratePerSecond);
      batches.push({ timeUs, messages: Math.min(size, due - done) });
    }
    left -= due;
  }
  return left === 0 ? batches : [...batches, { timeUs: idle.fromUs, messages: left }];
}

/**
 * True if a caller without a rate is merely between two calls. It has no schedule, so its remaining calls only count as
 * unsent if it has stopped making any.
 */
function isBetweenCalls(workload: Workload, { fromUs, untilUs }: Span, all: readonly Workload[]): boolean {
  if (!isCaller(workload) || workload.ratePerSecond !== null) return false;
  // A server may first have to answer all other callers.
  const callers = all.filter(isCaller).reduce((sum, { count }) => sum + count, 0);
  const replyUs = workload.timeoutUs ?? callers * Math.max(...all.map(computeLongestWorkUs));
  return untilUs - fromUs < LONG_WAIT_US + replyUs;
}

/** The number of messages that one client of a workload should have sent by the end. */
function countPlanned(workload: Workload, timetable: Timetable | undefined, endUs: number): number {
  if (!isOriginator(workload)) return 0;
  const { messages, startUs, stopUs } = workload;
  if (timetable === undefined) return startUs < endUs ? (messages ?? 0) : 0;
  const due = timetable.countBefore(Math.min(stopUs ?? endUs, endUs));
  // The first publish is due before the connection is open, so it only counts if there is a buffer.
  const turns = Math.max(0, hasBuffer(workload) ? due : due - 1);
  return Math.min(turns, messages ?? turns);
}

function hasBuffer(workload: Workload): boolean {
  return workload.kind === 'publish' && workload.buffer !== undefined;
}
