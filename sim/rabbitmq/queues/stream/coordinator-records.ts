/** Journal records of the coordinator's leader, and the reason for the latest epoch of each stream. */
import type { NodeContext } from '../../broker/node-context.ts';
import {
  chosenByRevived,
  listenerDropped,
  replicaRevived,
  streamWedged,
} from '../../../world/records/cluster.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { isMajority, isWedged, findWriter, type StreamRecord } from './coordinator-state.ts';

const { S4_20, S4_21 } = rulesByName;

export class CoordinatorRecords {
  /** Numbers of the records that give the reasons, by stream. */
  private readonly reasons = new Map<string, RecordNumber>();

  constructor(private readonly context: NodeContext) {}

  /** The record of the event for which this stream last started a new epoch; `NO_RECORD` if unknown. */
  findReason({ id }: StreamRecord): RecordNumber {
    return this.reasons.get(id) ?? NO_RECORD;
  }

  /** A channel that has ended with its node misses nothing, and gets no record. */
  droppedListener(stream: StreamRecord, { process, node }: Pid): void {
    if (!process.alive) return;
    const { vm } = this.context;
    const queue = this.context.queueId(stream.queue);
    const host = process.clientSocket?.farEnd.host.name ?? '';
    vm.simulation.journal.record(listenerDropped, { queue, node, host, because: vm.why.lost(node) });
  }

  /** Records a change of a stream. `because` is the record of the event behind the change. */
  changed(before: StreamRecord, next: StreamRecord, because: RecordNumber): void {
    const { context } = this;
    const { journal } = context.vm.simulation;
    const queue = context.queueId(next.queue);
    if (isToldToStop(before, next)) this.reasons.set(next.id, because);
    if (isWedged(next) && !isWedged(before)) {
      const [node = ''] = findWriter(next) ?? [];
      context.vm.markRule(S4_20);
      journal.record(streamWedged, { queue, node, because });
    }
    for (const node of listRevivedNodes(before, next)) {
      context.vm.markRule(S4_21);
      journal.record(replicaRevived, { queue, node, because });
    }
    const [writer = ''] = findWriter(next) ?? [];
    if (isChosenByRevived(before, next)) journal.record(chosenByRevived, { queue, node: writer });
  }
}

function isToldToStop(before: StreamRecord, next: StreamRecord): boolean {
  return [...next.members].some(
    ([node, { target }]) => target === 'stopped' && before.members.get(node)?.target === 'running',
  );
}

/** Nodes whose replicas were marked for deletion and no longer are. */
function listRevivedNodes(before: StreamRecord, next: StreamRecord): readonly string[] {
  if (next.isDeleted) return [];
  const isBack = (node: string): boolean =>
    before.members.get(node)?.target === 'deleted' && next.members.get(node)?.target !== 'deleted';
  return [...next.members.keys()].filter(isBack);
}

/** True if there was an election in which the members that count for confirms had no majority. */
function isChosenByRevived(before: StreamRecord, { epoch, members, nodes }: StreamRecord): boolean {
  if (epoch === before.epoch) return false;
  const voters = [...members].filter(([, { state }]) => state.kind === 'ready' && state.epoch === epoch);
  return !isMajority(nodes.length, voters.filter(([node]) => nodes.includes(node)).length);
}
