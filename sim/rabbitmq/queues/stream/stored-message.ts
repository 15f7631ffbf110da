/** A stream stores a message in the format of AMQP 1.0, so a consumer does not get quite what was published (S4-22). */
import type { BasicMessage, BasicProperties, FieldTable } from '../../broker/amqp/basic-message.ts';
import { selectTables } from '../../broker/routing/federation-upstream.ts';
import type { NodeContext } from '../../broker/node-context.ts';

/** The message as a consumer gets it, with its offset in a header (S4-11). */
export function readStored({ config }: NodeContext, message: BasicMessage, offset: number): BasicMessage {
  const { properties, flow: isFromClient } = message;
  const ignoresDeaths = isFromClient && config.countsOwnDeaths;
  const hasContainers = config.hasMessageContainers;
  const headers: Record<string, FieldTable[string]> = { 'x-stream-offset': offset };
  for (const [name, value] of Object.entries(properties.headers ?? {})) {
    // Only the broker's own record of deaths is stored, and not a header of that name from a client.
    if (name === 'x-death' && hasContainers && (ignoresDeaths || !Array.isArray(value))) continue;
    const isAnnotation = hasContainers && (name.startsWith('x-') || name === 'CC');
    if (name !== 'x-stream-offset' && (isAnnotation || typeof value !== 'object' || value === null))
      headers[name] = value;
  }
  // On Node.js 20, adding properties to a spread would take a tenth of a stream's run.
  if (!hasContainers) return message.replaceProperties(Object.assign({}, properties, { headers }));
  const expirationMs =
    properties.expirationMs ?? (isFromClient ? undefined : findPublishedExpiration(properties));
  return message.replaceProperties(
    Object.assign({}, properties, { headers, expirationMs, statesDeliveryMode: true }),
  );
}

/** Dead-lettering only hides the expiration behind an annotation, which a stream does not store. */
function findPublishedExpiration({ headers }: BasicProperties): number | undefined {
  const expirations = selectTables(headers?.['x-death']).flatMap(
    (death) => death['original-expiration'] ?? [],
  );
  return expirations.length === 0 ? undefined : Number(expirations.at(-1));
}
