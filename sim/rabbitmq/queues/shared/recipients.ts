/** Records who got the deliveries that a queue does not keep, so that their loss can be traced to that connection. */
import type { RecordedMessage, RecordNumber } from '../../../kernel/record-values.ts';
import type { Pid } from '../../../world/erlang/message.ts';
import { copyAddressed, recipientLost } from '../../../world/records/messages.ts';
import type { QueueId } from '../../../world/records/names.ts';

/** The channels that have been sent such a delivery. */
const recipients = new WeakSet<Pid['process']>();

function identify({ process }: Pid) {
  return { host: process.clientSocket?.farEnd.host.name ?? '', node: process.vm.node };
}

export function recordRecipient(channel: Pid, queue: QueueId, message: RecordedMessage): void {
  recipients.add(channel.process);
  channel.process.vm.simulation.journal.record(copyAddressed, { message, queue, ...identify(channel) });
}

export function recordRecipientLost(channel: Pid, queue: QueueId, because: RecordNumber): void {
  if (!recipients.has(channel.process)) return;
  channel.process.vm.simulation.journal.record(recipientLost, { queue, ...identify(channel), because });
}
