/**
 * Trace headers in messages as Spring Cloud Sleuth writes them (B3). The trace id stays the same from the first message
 * to the last. Each hop has a new span id and the id of the span before. Ids have 16 hex digits. They are not random,
 * but made from the message that begins the trace or the span, so that a trace id identifies its first message. Not
 * modelled: sampling, baggage and clocks.
 */
import type { FieldTable } from '../rabbitmq/broker/amqp/basic-message.ts';

const TRACE = 'X-B3-TraceId';
const SPAN = 'X-B3-SpanId';
const PARENT = 'X-B3-ParentSpanId';
const SAMPLED = 'X-B3-Sampled';
const HALF = 8;

/** The headers of a message that begins a trace. The first span has the same id as the trace. */
export function beginTrace(publisher: number, sequence: number): FieldTable {
  const id = formatId(publisher, sequence);
  return { [TRACE]: id, [SPAN]: id, [SAMPLED]: '1' };
}

/** The headers of a message that results from another: the same trace with a new span, or a new trace. */
export function continueTrace(
  headers: FieldTable | undefined,
  publisher: number,
  sequence: number,
): FieldTable {
  const trace = headers?.[TRACE];
  if (trace === undefined) return { ...headers, ...beginTrace(publisher, sequence) };
  return { ...headers, [PARENT]: headers?.[SPAN] ?? trace, [SPAN]: formatId(publisher, sequence) };
}

/** The message that began this trace. Null: there is no trace, or no simulated client began it. */
export function findTraceRoot(
  headers: FieldTable | undefined,
): { readonly publisher: number; readonly sequence: number } | null {
  const id = headers?.[TRACE];
  if (typeof id !== 'string' || !/^[0-9a-f]{16}$/.test(id)) return null;
  return { publisher: Number.parseInt(id.slice(0, HALF), 16), sequence: Number.parseInt(id.slice(HALF), 16) };
}

function formatId(publisher: number, sequence: number): string {
  return publisher.toString(16).padStart(HALF, '0') + sequence.toString(16).padStart(HALF, '0');
}
