/** RabbitMQ's error texts for invalid frames and messages, in the words that clients know, with Erlang's terms. */
import type { Version } from '../../../catalog/versions/versions.ts';
import type { ContentHeader } from '../protocol/content.ts';
import type { Frame } from '../protocol/frames.ts';

/** The longest time to live of a message: ten years. */
const EXPIRATION_MAX_MS = 315_360_000_000;

/** The number of bytes of a frame that an error text shows. */
const SNIPPET_BYTES = 16;

export function describeFrame({ type, payload }: Frame): string {
  const isWhole = payload.length <= SNIPPET_BYTES;
  const octets = isWhole ? 'all octets' : `first ${SNIPPET_BYTES} octets`;
  return `type ${type}, ${octets} = ${formatErlangBinary(payload.subarray(0, SNIPPET_BYTES))}`;
}

/** A binary as Erlang prints it: text as text, anything else as numbers. */
export function formatErlangBinary(bytes: Uint8Array): string {
  const isText = bytes.length > 0 && bytes.every((byte) => byte >= 32 && byte < 127);
  return isText ? `<<"${Buffer.from(bytes).toString('latin1')}">>` : `<<${[...bytes].join(',')}>>`;
}

/** The error in a message's properties that closes the channel; null if the properties are valid. */
export function checkProperties(
  header: ContentHeader,
  publisher: { readonly user: string; readonly tags: readonly string[]; readonly model: Version },
): string | null {
  const { userId } = header;
  const { user } = publisher;
  const isForged = userId !== undefined && userId !== user && !publisher.tags.includes('impersonator');
  if (!isForged) return checkContent(header);
  const earlier = publisher.model.checksUserIdLast ? checkContent(header) : null;
  return earlier ?? `user_id property set to '${userId}' but authenticated user was '${user}'`;
}

function checkContent({ expiration, broker }: ContentHeader): string | null {
  if (expiration !== undefined) {
    const why = checkInteger(expiration);
    if (why !== null) return `invalid expiration '${expiration}': ${why}`;
  }
  for (const header of ['CC', 'BCC']) {
    const value = broker.headers?.[header];
    if (value !== undefined && !Array.isArray(value))
      return `invalid message: {unacceptable_type_in_header,"${header}",${typeof value === 'string' ? 'longstr' : typeof value}}`;
  }
  return null;
}

function checkInteger(text: string): string | null {
  const [, number, rest = ''] = /^([+-]?\d+)(.*)$/s.exec(text) ?? [];
  if (number === undefined) return 'no_integer';
  if (rest !== '') return `{leftover_string,"${rest}"}`;
  if (Number(number) < 0) return `{value_negative,${number}}`;
  return Number(number) > EXPIRATION_MAX_MS ? `{value_too_large,${number}}` : null;
}
