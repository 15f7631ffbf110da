/** Executes the leader's broadcasts on a mirror in their order (MIR-10). Some must wait for a transaction. */
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { NumberBatch } from '../../../kernel/number-batch.ts';
import { memberWentAstray } from '../../../world/records/cluster.ts';
import { causeAdded } from '../../../world/records/reasons.ts';
import { chooseStorage } from '../classic/storage.ts';
import type { Discard, Instruction, Publish } from './instructions.ts';
import type { Mirror } from './mirror.ts';

const { MIR_34 } = rulesByName;

/** Executes the instructions from index `from` on. Then calls `done`, unless the mirror has ended. */
export function execute(
  mirror: Mirror,
  instructions: readonly Instruction[],
  from: number,
  done: () => void,
): void {
  for (let i = from; i < instructions.length; i += 1) {
    const becameSynchronised = executeOne(mirror, instructions[i]!);
    if (!mirror.process.alive) return;
    if (becameSynchronised)
      return mirror.recordSynchronised(execute.bind(null, mirror, instructions, i + 1, done));
  }
  done();
}

/** Executes one instruction. Returns true if the mirror now holds all messages of the leader and did not before. */
function executeOne(mirror: Mirror, instruction: Instruction): boolean {
  switch (instruction.type) {
    case 'publish':
    case 'publish_delivered':
      publish(mirror, instruction);
      return false;
    case 'discard':
      receive(mirror, instruction);
      return false;
    case 'drop':
      return drop(mirror, instruction);
    case 'ack': {
      const removed = mirror.content.ack(takeAcks(mirror, instruction.serials));
      return mirror.shrinkDelta(instruction.serials.length - removed.length);
    }
    case 'requeue':
      mirror.content.requeue(takeAcks(mirror, instruction.serials));
      return false;
    case 'depth':
      return mirror.setDelta(instruction.depth - mirror.content.depth);
    case 'set_queue_version':
      mirror.content.convert(chooseStorage(mirror.context.config, instruction.version));
      return false;
    case 'sender_death':
      mirror.senders.leaderSawDeath(instruction.channel);
      return false;
    case 'delete_and_terminate':
      mirror.deleteContent('mirrors_stopped', instruction.rule, 'dropped');
      mirror.context.vm.simulation.journal.announce(causeAdded, {
        explains: mirror.context.vm.why.ended(mirror.process),
        because: instruction.because,
      });
      mirror.process.exit('normal');
      return false;
    // Ring processes handle these instructions.
    case 'sync_start':
    case 'ensure_monitoring':
    case 'request_depth':
    case 'process_death':
    case 'hibernate_heartbeat':
      return false;
  }
}

function receive(mirror: Mirror, instruction: Publish | Discard): void {
  if (instruction.message.flow) mirror.process.credit.acknowledge(mirror.process, instruction.channel);
  mirror.senders.note(instruction.channel);
  mirror.copyMatcher.broadcast(instruction);
}

function publish(mirror: Mirror, instruction: Publish): void {
  receive(mirror, instruction);
  const { message, properties, channel } = instruction;
  mirror.context.vm.markRule(MIR_34);
  const isReady = instruction.type === 'publish';
  if (!isReady && mirror.content.length > 0) return mirror.crash();
  mirror.records.stored(message, 'gm');
  if (isReady) return mirror.content.publish(message, properties, true, channel);
  mirror.acks.set(message.serial, mirror.content.publishDelivered(message, properties, channel));
}

function drop(
  mirror: Mirror,
  { length, count, ackRequired, lastSerial = Infinity }: Extract<Instruction, { type: 'drop' }>,
): boolean {
  let dropped = 0;
  let droppedSerial = 0;
  while (mirror.content.length > length) {
    const { message, ackTag } = mirror.content.fetch(ackRequired)!;
    if (ackRequired) mirror.acks.set(message.serial, ackTag);
    dropped += 1;
    droppedSerial = message.serial;
  }
  if (dropped > count || droppedSerial > lastSerial) {
    // The mirror has followed another leader, and drops messages that this one still has.
    const { journal, queue, node } = mirror.records;
    journal.record(memberWentAstray, { queue, node, because: mirror.context.vm.why.now.lostPeer });
  }
  return !ackRequired && mirror.shrinkDelta(count - dropped);
}

/** Ack tags of the messages in this mirror's queue. Messages that the mirror never had are skipped. */
function takeAcks({ acks }: Mirror, serials: readonly number[]): readonly number[] {
  const ackTags = new NumberBatch();
  for (const serial of serials) {
    const ackTag = acks.get(serial);
    if (ackTag !== undefined && acks.delete(serial)) ackTags.add(ackTag);
  }
  return ackTags.take();
}
