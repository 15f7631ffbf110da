/** Maps protocols to dialects. A dialect is a set of terms for confirms, channels and so on, which sentences use. */
import type { ProtocolName } from '../../world/records/protocols.ts';
import type { AnalysedResult } from './result.ts';

/** Selects a protocol's terms. It is empty for AMQP 0-9-1, and `common` for clients of several protocols. */
export type Dialect = '' | 'common' | 'mqtt' | 'stomp' | 'amqp10';

/** The outcome `nacked` as the `refusals` of a scorecard have it. Only AMQP 0-9-1 has a nack. */
export const NACKED: Readonly<Record<Dialect, string>> = {
  '': 'nacked',
  common: 'refused',
  mqtt: 'refused',
  stomp: 'refused',
  amqp10: 'rejected',
};

/** Returns the dialect that fits all these protocols. An undefined entry stands for AMQP 0-9-1. */
export function findDialect(protocols: readonly (ProtocolName | undefined)[]): Dialect {
  return mergeDialects(protocols.map((protocol) => (protocol === 'mqtt5' ? 'mqtt' : (protocol ?? ''))));
}

function mergeDialects(all: readonly Dialect[]): Dialect {
  const [only = '', other] = new Set(all);
  return other === undefined ? only : 'common';
}

/** Data that outlives its run, and has the name of its publishers' vocabulary. Absent for AMQP 0-9-1. */
export interface StoredVocabulary {
  readonly vocabulary?: string;
}

export type WordedResult = Partial<Pick<AnalysedResult, 'publisher_protocols'>>;

export function storeDialect(dialect: Dialect): StoredVocabulary {
  return dialect === '' ? {} : { vocabulary: dialect };
}

/** The dialect that suits all of these. */
export function readDialect(all: readonly StoredVocabulary[]): Dialect {
  return mergeDialects(
    all.map(({ vocabulary = '' }) => (Object.hasOwn(NACKED, vocabulary) ? (vocabulary as Dialect) : '')),
  );
}

/** The dialect of these publishers of a run, or of all of them. */
export function findPublisherDialect(
  { publisher_protocols: protocols = {} }: WordedResult,
  publishers: readonly string[] = Object.keys(protocols),
): Dialect {
  const named = publishers.map((name) => (Object.hasOwn(protocols, name) ? protocols[name] : undefined));
  return findDialect(named.map((protocol) => (protocol === 'amqp091' ? undefined : protocol)));
}
