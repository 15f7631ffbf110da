/** Names the settings by which a queue gives up messages. Only the first message of each reason cites them. */
import type { Journal } from '../../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { addCause, cite, type CitedSettings } from '../../../world/records/reasons.ts';
import { toPlainName } from '../../../world/records/resource-name.ts';
import type { QueueId } from '../../../world/records/names.ts';
import type { DeathReason } from '../../../world/records/messages.ts';
import type { BasicMessage } from '../amqp/basic-message.ts';
import type { QueueSettings } from './queue-settings.ts';

const US_PER_MS = 1_000;

type LimitSettings = QueueSettings & { readonly deliveryLimit?: number | null };

export class LimitCitations {
  private readonly cited = new Map<DeathReason, LimitSettings>();

  /** `queue` is the journal's number for the queue. */
  constructor(
    private readonly journal: Journal,
    private readonly queue: QueueId,
  ) {}

  /** `because` is the record that put these settings in force, if that needs explaining. */
  cite(
    record: RecordNumber,
    message: BasicMessage,
    reason: DeathReason,
    settings: LimitSettings,
    because = NO_RECORD,
  ): void {
    if (record === NO_RECORD || this.cited.get(reason) === settings) return;
    this.cited.set(reason, settings);
    const { journal } = this;
    addCause(journal, record, because);
    const { expirationMs } = message.properties;
    const { messageTtlUs, deadLetter } = settings;
    const queue = journal.text(this.queue);
    if (
      reason === 'expired' &&
      expirationMs !== undefined &&
      expirationMs * US_PER_MS < (messageTtlUs ?? Infinity)
    )
      cite(journal, record, 'client', journal.text(message.publisher), {
        expiration: { us: expirationMs * US_PER_MS },
      });
    else cite(journal, record, 'queue', queue, selectLimits(reason, settings));
    if (deadLetter !== null)
      cite(journal, record, 'queue', queue, { 'x-dead-letter-exchange': toPlainName(deadLetter.exchange) });
  }
}

function selectLimits(reason: DeathReason, settings: LimitSettings): CitedSettings {
  const { messageTtlUs, maxLength, maxLengthBytes, overflow, deliveryLimit } = settings;
  switch (reason) {
    case 'expired':
      return { 'x-message-ttl': messageTtlUs === null ? undefined : messageTtlUs / US_PER_MS };
    case 'maxlen':
      return {
        'x-max-length': maxLength ?? undefined,
        'x-max-length-bytes': maxLengthBytes ?? undefined,
        'x-overflow': overflow,
      };
    case 'delivery_limit':
      return { 'x-delivery-limit': deliveryLimit ?? undefined };
    case 'rejected':
      return {};
  }
}
