/** The built-in handlers. Each takes `processing_time`, and fails only where the scenario says so. */
import type { Handler, Publication } from './handler.ts';
import type { ServicePublish } from './workload-options.ts';

export function createPlainHandler(drawDurationUs: () => number): Handler {
  return () => ({ durationUs: drawDurationUs() });
}

/**
 * A service in a chain. It publishes one message for each that it has handled, with the input's headers and its own,
 * the same trace and a new span. If an acknowledgement is lost, it publishes another message of the same trace, unless
 * it has `dedupe`.
 */
export function createServiceHandler(drawDurationUs: () => number, target: ServicePublish): Handler {
  const { exchange, routingKeys, persistent, mandatory, bodyBytes, queueDeclaration } = target;
  return ({ message }) => {
    const { headers } = message.properties;
    const output: Publication = {
      role: 'traced_output',
      exchange,
      routingKeys,
      properties: { persistent, ...(headers !== undefined && { headers }) },
      addedHeaders: target.headers,
      mandatory,
      bodyBytes,
      queueDeclaration,
    };
    return { durationUs: drawDurationUs(), publish: [output] };
  };
}

/**
 * The server of a request queue. It replies to the request's `reply_to` with the same correlation id. The reply
 * precedes the acknowledgement, so a request may be answered twice but never remains without an answer.
 */
export function createRpcHandler(drawDurationUs: () => number, bodyBytes: number): Handler {
  return ({ message }) => {
    const { replyTo, correlationId, headers } = message.properties;
    if (replyTo === undefined) return { durationUs: drawDurationUs() };
    const reply: Publication = {
      role: headers === undefined ? 'output' : 'traced_output',
      exchange: '',
      routingKeys: [replyTo],
      properties: {
        persistent: false,
        ...(correlationId !== undefined && { correlationId }),
        ...(headers !== undefined && { headers }),
      },
      mandatory: false,
      bodyBytes,
    };
    return { durationUs: drawDurationUs(), publish: [reply] };
  };
}
