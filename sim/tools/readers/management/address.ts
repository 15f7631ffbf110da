/** Reads the address of a management API. No error repeats the operand, because it may contain a password. */
import { existsSync } from 'node:fs';
import { UsageError } from '../../../inputs/usage-error.ts';

export interface ManagementAddress {
  /** Ends with the path prefix and a slash, and has no credentials. */
  readonly base: URL;
  /** The user name in the URL, if any. */
  readonly user: string | null;
}

const EXAMPLE = 'for example https://mq.example.com:15671';
const SCHEME = /^[a-z][a-z0-9+.-]+:\/\//i;
/** `host:15672` or `user:password@host`. */
const WITHOUT_SCHEME = /^(?:[\w.-]{2,}:\d{2,5}(?:\/|$)|[^\s/:]{2,}:\S*@)/;

export function isAddress(operand: string): boolean {
  return SCHEME.test(operand) || (WITHOUT_SCHEME.test(operand) && !existsSync(operand));
}

/** Throws UsageError. */
export function parseAddress(operand: string): ManagementAddress {
  if (/^amqps?:\/\//i.test(operand))
    throw new UsageError('expected the URL of the management API, not an AMQP URI', EXAMPLE);
  if (!/^https?:\/\//i.test(operand))
    throw new UsageError('the address of the management API must begin with http:// or https://', EXAMPLE);
  // An unescaped password may contain characters that end the host part, so the parsed URL is not enough.
  if (/^\w+:\/\/[^@]*:[^@]*@/.test(operand))
    throw new UsageError(
      'the URL contains a password, which would end up in your shell history and in reports',
      'remove it, and set RABBITMQ_PASSWORD or enter it at the prompt',
    );
  if (!URL.canParse(operand)) throw new UsageError('the address is not a valid URL', EXAMPLE);
  const url = new URL(operand);
  // Also accepts the API's own URL, or one that was copied from the management UI.
  const prefix = url.pathname.replace(/\/(?:api(?:\/overview)?\/?|index\.html)?$/, '');
  const base = new URL(url.origin);
  base.pathname = `${prefix}/`;
  return { base, user: url.username === '' ? null : tryDecode(url.username) };
}

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

export function formatAddress({ href }: URL): string {
  return href.replace(/\/$/, '');
}
