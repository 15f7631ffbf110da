/**
 * Handles deaths in the ring on a mirror, up to the promotion to leader (MIR-33). The ring process makes a call to the
 * mirror, so it is blocked meanwhile (OVR-5).
 */
import type { CallFrom, Pid } from '../../../world/erlang/message.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import { leaderLost, queuePromoted, type PromotionReason } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD } from '../../../kernel/record-values.ts';
import { promoteMirror } from '../classic/classic-queue-type.ts';
import { getLeadership } from '../classic/queue-process.ts';
import { MirrorCoordinator } from './coordinator.ts';
import type { Instruction } from './instructions.ts';
import { LeaderQueue } from './leader-queue.ts';
import type { Mirror } from './mirror.ts';
import type { GmDeathsAnswer, GmDeathsCall } from './mirror-callback.ts';
import { addMirrors } from './mirror-set.ts';
import { promoteOnFailure, recordRemoved, type Removal, removeFromQueue, classifyReason } from './removal.ts';
import { getMirrors } from '../classic/mirror-lists.ts';
import { addCause, cite } from '../../../world/records/reasons.ts';

const { MIR_14, MIR_17, MIR_33, MIR_59 } = rulesByName;

const PROCESS_DEATH: Instruction = { type: 'process_death' };

/** Handles the deaths that the ring process reports. Runs in the mirror's process. */
export function handleDeaths(mirror: Mirror, request: GmDeathsCall, from: CallFrom<GmDeathsCall>): void {
  const { context, process, queue } = mirror;
  const unchanged: GmDeathsAnswer = null;
  removeFromQueue(context, process, queue, process.pid, request.deaths, request.reason, (removal) => {
    if (removal.outcome === 'not_found') {
      process.reply(from, unchanged);
      return mirror.end('normal');
    }
    if (removal.outcome === 'not_synced') {
      context.vm.markRule(MIR_17);
      mirror.deleteContent('promotion_refused', MIR_17, 'not_synchronised');
      recordRemoved(context, queue, context.node, 'not_synchronised');
      return process.exit('normal');
    }
    const addExtra = (): void => addMirrors(process, queue, removal.extraNodes, 'async', () => {});
    if (removal.leader === mirror.leader) {
      process.reply(from, unchanged);
      addExtra();
    } else if (removal.leader === process.pid) {
      notePromotion(mirror, removal, classifyReason(request.reason));
      promote(mirror, removal.written!, from);
      addExtra();
    } else {
      process.reply(from, unchanged);
      // Ring processes that were not neighbours of the dead member only learn of the death by traffic.
      context.vm.markRule(MIR_14);
      process.send(mirror.gm.pid, PROCESS_DEATH);
      mirror.leader = removal.leader;
      mirror.announceState();
    }
  });
}

/** Records the change of leader: the new leader, the old one, and the reasons for the choice. */
function notePromotion(
  mirror: Mirror,
  { found, written }: Removal & { outcome: 'ok' },
  why: PromotionReason,
): void {
  const { context, content } = mirror;
  const { journal, queue, node } = mirror.records;
  const nodes = (pids: readonly Pid[]): string => pids.map(({ node }) => node).join(' ');
  mirror.announceEnd();
  const lost = journal.record(leaderLost, {
    queue,
    node: found.pid?.node ?? '',
    leadership: getLeadership(found.pid),
    promote: promoteOnFailure(found),
    emptied: mirror.emptiedFor !== undefined,
    because:
      found.pid === null ? NO_RECORD : context.vm.why.goneForGroup(found.pid, getMirrors(found).slavePids),
  });
  addCause(journal, lost, mirror.emptiedFor?.obstacle ?? NO_RECORD);
  // `ha-promote-on-failure` is not cited for a synchronised mirror, which is promoted under either value.
  const isSynchronised = mirror.depthDelta === 0 && getMirrors(found).syncSlavePids.length > 0;
  cite(journal, lost, 'queue', journal.text(queue), {
    'ha-promote-on-failure': why === 'failure' && !isSynchronised ? promoteOnFailure(found) : undefined,
  });
  mirror.process.leadership = journal.record(queuePromoted, {
    queue,
    node,
    synchronised: mirror.depthDelta === 0,
    messages: content.depth,
    why,
    because: lost,
    listed: nodes(getMirrors(found).syncSlavePids),
    mirrors: nodes(getMirrors(written!).slavePids),
  });
}

function promote(mirror: Mirror, record: QueueRecord, from: CallFrom<GmDeathsCall>): void {
  const { context, process, queue, gm, content } = mirror;
  context.vm.markRule(MIR_33);
  const coordinator = new MirrorCoordinator(context, queue, process.pid, gm);
  process.link(coordinator.pid);
  process.unlink(gm.pid);
  process.reply(from, coordinator);
  const { all: channels, alive: senders } = mirror.senders.handOver();
  process.send(coordinator.pid, { type: 'ensure_monitoring', channels });

  const requeued = requeueAll(mirror);
  const { seen, awaitingConfirm, unmatched } = mirror.copyMatcher.handOver();
  const ring = { gm: gm.pid, coordinator: coordinator.pid };
  const backingQueue = new LeaderQueue(process, content, ring, seen, channels);
  if (context.config.promotionRequeuesOnMirrors && requeued.length > 0) {
    context.vm.markRule(MIR_59);
    backingQueue.broadcast({ type: 'requeue', serials: requeued });
  }
  backingQueue.broadcastDepth();
  for (const { channel, delivery } of unmatched) {
    if (delivery.message.flow) mirror.process.credit.acknowledge(process, channel);
  }
  mirror.handedOver();
  const promotion = { backingQueue, startedWith: mirror.startedWith, awaitingConfirm, unmatched, senders };
  process.become(promoteMirror(context, process, record, mirror.mirroring, promotion));
}

/** Requeues the messages that were unacknowledged at the dead leader, and returns their serials. */
function requeueAll(mirror: Mirror): readonly number[] {
  const { content, records, process } = mirror;
  const ackTags = Array.from(mirror.acks, ([, ackTag]) => ackTag);
  for (const ackTag of ackTags) {
    records.requeued(content.outstanding(ackTag)!, MIR_33, process.leadership);
  }
  return content.requeue(ackTags);
}
