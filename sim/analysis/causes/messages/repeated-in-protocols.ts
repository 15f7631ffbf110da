/** Causes of duplicates for clients of other protocols than AMQP 0-9-1. */
import type { CauseRow } from './cause.ts';
import type { RepeatedCase } from './causes-repeated.ts';
import { isMqtt } from '../../../world/records/protocols.ts';

type RepeatRow = CauseRow<RepeatedCase>;

const retainedAgain: RepeatRow = {
  kind: 'retained_again',
  identity: ['queue'],
  when: ({ wasRetained }) => wasRetained === true,
  hazard: '',
  rule: 'MQ-15',
};

/** The special case of the row `published_again`. */
function narrowToMqtt(row: RepeatRow): RepeatRow {
  return {
    ...row,
    kind: 'resent_by_mqtt',
    identity: ['queue'],
    when: (message) => isMqtt(message.publisherProtocol) && row.when(message),
    rule: 'MQ-7',
    variant: undefined,
    narrows: row.variant ?? row.kind,
  };
}

/** Puts `retainedAgain` first, and each MQTT row before the general row of which it is a special case. */
export function addProtocolRows(table: readonly RepeatRow[]): readonly RepeatRow[] {
  return [
    retainedAgain,
    ...table.flatMap((row) => (row.kind === 'published_again' ? [narrowToMqtt(row), row] : row)),
  ];
}
