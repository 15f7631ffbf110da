/**
 * What each protocol calls the same things. A sentence about clients takes these words from their vocabulary. The names
 * of metrics and JSON fields are the same for all protocols, and so is "confirmed" for a message that the broker took.
 */
import type { ProtocolName } from '../../world/records/protocols.ts';
import {
  type Dialect,
  findDialect,
  type StoredVocabulary,
  storeDialect,
  readDialect,
  type WordedResult,
  findPublisherDialect,
  NACKED,
} from '../../analysis/result/dialects.ts';

export interface Vocabulary {
  /** Stands for the vocabulary in keys and in stored data. Empty for AMQP 0-9-1. */
  readonly name: Dialect;
  /** The broker's answer to a publish: alone, with its article, and in the plural. */
  readonly confirm: string;
  readonly aConfirm: string;
  readonly confirms: string;
  /** The same for a good answer only, if the protocol also refuses a message with it. */
  readonly aSuccess: string;
  readonly successes: string;
  readonly confirmed: string;
  readonly unconfirmed: string;
  readonly nacks: string;
  readonly nacked: string;
  readonly aNack: string;
  /** What a publisher got while a queue refused its messages. */
  readonly gotNacks: string;
  readonly returned: string;
  /** The broker's answers to a publish, as they are called on the wire. */
  readonly answers: Readonly<Record<'confirmed' | 'nacked' | 'returned', string>>;
  /** What carries a client's messages, and ends with an error. */
  readonly channel: string;
  readonly heartbeats: string;
  /** What a publisher without answers and a consumer without acknowledgements do, for one client and for several. */
  readonly lacksConfirms: readonly [one: string, many: string];
  readonly autoAcks: readonly [one: string, many: string];
}

export const AMQP_091_WORDS: Vocabulary = {
  name: '',
  confirm: 'confirm',
  aConfirm: 'a confirm',
  confirms: 'confirms',
  aSuccess: 'a confirm',
  successes: 'confirms',
  confirmed: 'confirmed',
  unconfirmed: 'unconfirmed',
  nacks: 'nacks',
  nacked: NACKED[''],
  aNack: 'a nack',
  gotNacks: 'got nacks instead of confirms',
  returned: 'returned',
  answers: { confirmed: 'basic.ack', nacked: 'basic.nack', returned: 'basic.return' },
  channel: 'channel',
  heartbeats: 'heartbeats',
  lacksConfirms: ['does not use confirms', 'do not use confirms'],
  autoAcks: ['uses automatic acknowledgements', 'use automatic acknowledgements'],
};

/** For a sentence about clients of several protocols. */
const COMMON_WORDS: Vocabulary = {
  ...AMQP_091_WORDS,
  name: 'common',
  nacks: 'refuses',
  nacked: NACKED.common,
  aNack: 'an answer to the publisher',
  gotNacks: 'had messages refused',
  channel: 'connection',
};

const MQTT_WORDS: Vocabulary = {
  ...COMMON_WORDS,
  name: 'mqtt',
  confirm: 'PUBACK',
  aConfirm: 'a PUBACK',
  confirms: 'PUBACKs',
  aSuccess: 'a successful PUBACK',
  successes: 'successful PUBACKs',
  confirmed: 'acknowledged',
  unconfirmed: 'unacknowledged',
  gotNacks: 'got error codes in PUBACK',
  returned: 'reported',
  answers: { confirmed: 'PUBACK', nacked: 'PUBACK with an error', returned: 'no matching subscribers' },
  heartbeats: 'keep-alives',
  lacksConfirms: ['uses QoS 0', 'use QoS 0'],
  autoAcks: ['uses QoS 0', 'use QoS 0'],
};

const VOCABULARIES: Readonly<Record<Dialect, Vocabulary>> = {
  '': AMQP_091_WORDS,
  common: COMMON_WORDS,
  mqtt: MQTT_WORDS,
  stomp: {
    ...COMMON_WORDS,
    name: 'stomp',
    confirm: 'receipt',
    aConfirm: 'a receipt',
    confirms: 'receipts',
    aSuccess: 'a receipt',
    successes: 'receipts',
    answers: { confirmed: 'RECEIPT', nacked: 'ERROR', returned: 'ERROR' },
    lacksConfirms: ['asks for no receipts', 'ask for no receipts'],
    autoAcks: ['subscribes with ack:auto', 'subscribe with ack:auto'],
  },
  amqp10: {
    ...COMMON_WORDS,
    name: 'amqp10',
    confirm: 'outcome',
    aConfirm: 'an outcome',
    confirms: 'outcomes',
    aSuccess: 'an accepted outcome',
    successes: 'accepted outcomes',
    confirmed: 'accepted',
    nacks: 'rejects',
    nacked: NACKED.amqp10,
    gotNacks: 'had messages rejected',
    returned: 'released',
    answers: { confirmed: 'accepted', nacked: 'rejected', returned: 'released' },
    channel: 'link',
    heartbeats: 'idle timeouts',
    lacksConfirms: ['sends settled messages', 'send settled messages'],
    autoAcks: ['receives settled messages', 'receive settled messages'],
  },
};

/** The words for clients of these protocols. Undefined stands for AMQP 0-9-1. */
export function chooseVocabulary(protocols: readonly (ProtocolName | undefined)[]): Vocabulary {
  return getVocabulary(findDialect(protocols));
}

export function getVocabulary(dialect: Dialect): Vocabulary {
  return VOCABULARIES[dialect];
}

export function storeVocabulary({ name }: Vocabulary): StoredVocabulary {
  return storeDialect(name);
}

/** The words that suit all of these. */
export function readVocabulary(all: readonly StoredVocabulary[]): Vocabulary {
  return getVocabulary(readDialect(all));
}

/** The words for these publishers of a run, or for all of them. */
export function findPublisherWords(result: WordedResult, publishers?: readonly string[]): Vocabulary {
  return getVocabulary(findPublisherDialect(result, publishers));
}

/** The name of a column, a lane or a tile. Outcomes are named for AMQP 0-9-1, and other protocols have no nack. */
export function nameOutcome(outcome: string, { nacked }: Vocabulary): string {
  return outcome === 'nacked' ? nacked : outcome;
}

/** The words for these workloads. */
export function findVocabulary(
  workloads: readonly { readonly protocol?: { readonly name: ProtocolName } | undefined }[],
): Vocabulary {
  return chooseVocabulary(workloads.map(({ protocol }) => protocol?.name));
}
