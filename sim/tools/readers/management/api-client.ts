/** Sends GET requests to one management API. It has no other method, and contacts no other address. */
import http from 'node:http';
import https from 'node:https';
import { setTimeout } from 'node:timers/promises';
import type { Data } from '../../../scenario/text/document.ts';
import { tryParseJson } from '../../../scenario/text/json.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { formatNumber, formatSeconds } from '../../../text/phrases.ts';
import { toConnectionError } from './connection-errors.ts';

export interface ApiOptions {
  readonly base: URL;
  readonly user: string;
  readonly password: string;
  /** PEM certificates that replace the built-in authorities. */
  readonly ca?: string | undefined;
  /** For each request, including its reply. */
  readonly timeoutMs?: number | undefined;
  readonly replyBytesMax?: number;
  readonly signal?: AbortSignal | undefined;
  /** Waits before a request is repeated. */
  readonly pause?: (ms: number) => Promise<void>;
}

export interface Reply {
  readonly status: number;
  /** Null if the body is not JSON. */
  readonly body: Data;
  readonly retryAfterMs?: number | undefined;
}

const TIMEOUT_MS = 30_000;
const REPLY_BYTES_MAX = 256_000_000;
const REDIRECTS = new Set([301, 302, 303, 307, 308]);
const REDIRECTS_MAX = 3;

/** Proxies and overloaded brokers answer with these for a moment. */
const PASSING = new Set([429, 500, 502, 503, 504]);
const ATTEMPTS = 3;
const PAUSE_MS = 250;
const PAUSE_MAX_MS = 10_000;

/**
 * `path` is relative to `/api/`. A passing failure is retried, and the last reply is returned. Rejects with UsageError,
 * or with the reason of the signal.
 */
export async function get(options: ApiOptions, path: string): Promise<Reply> {
  const { signal, pause = (ms) => setTimeout(ms, undefined, { signal }) } = options;
  for (let attempt = 1; ; attempt++) {
    const reply = await getOnce(options, path).catch((error: unknown) => {
      if (error instanceof ResetError && attempt < ATTEMPTS) return null;
      throw error instanceof ResetError ? error.cause : error;
    });
    if (reply !== null && (!PASSING.has(reply.status) || attempt === ATTEMPTS)) return reply;
    const pauseMs = Math.min(reply?.retryAfterMs ?? PAUSE_MS * attempt, PAUSE_MAX_MS);
    await pause(pauseMs).catch(() => signal?.throwIfAborted());
  }
}

/** The server closed the connection. The cause is the error for the user. */
class ResetError extends Error {}

/** A date instead of a number of seconds gets the usual pause. */
function parseRetryAfter(header = ''): number | undefined {
  return /^\d+$/.test(header) ? Number(header) * 1_000 : undefined;
}

async function getOnce(options: ApiOptions, path: string): Promise<Reply> {
  const { base } = options;
  const follow = async (url: URL, redirectsLeft: number): Promise<Reply> => {
    const { location, ...reply } = await send(options, url);
    if (!REDIRECTS.has(reply.status) || location === undefined) return reply;
    const next = URL.canParse(location, url.href) ? new URL(location, url) : null;
    if (next?.origin !== base.origin)
      throw new UsageError(
        `the server at ${base.host} redirects to ${next?.origin ?? 'an invalid address'}, and Watership contacts only the address that you give`,
        'if that is the management API, pass its address instead',
      );
    if (redirectsLeft === 0) throw new UsageError(`the server at ${base.host} redirects too many times`);
    return follow(next, redirectsLeft - 1);
  };
  return follow(new URL(`api/${path}`, base), REDIRECTS_MAX);
}

async function send(
  options: ApiOptions,
  url: URL,
): Promise<Reply & { readonly location?: string | undefined }> {
  const { signal, timeoutMs = TIMEOUT_MS, replyBytesMax = REPLY_BYTES_MAX } = options;
  const timeout = AbortSignal.timeout(Math.ceil(timeoutMs));
  try {
    const response = await requestResponse(
      options,
      url,
      AbortSignal.any([timeout, ...(signal ? [signal] : [])]),
    );
    const chunks: Buffer[] = [];
    let bytes = 0;
    for await (const chunk of response as AsyncIterable<Buffer>) {
      bytes += chunk.length;
      if (bytes > replyBytesMax)
        throw new UsageError(
          `the reply to GET ${url.pathname} is larger than ${formatNumber(replyBytesMax)} bytes`,
        );
      chunks.push(chunk);
    }
    const body = tryParseJson(Buffer.concat(chunks).toString()) as Data;
    return {
      status: response.statusCode ?? 0,
      body,
      location: response.headers.location,
      retryAfterMs: parseRetryAfter(response.headers['retry-after']),
    };
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof UsageError) throw error;
    if (!timeout.aborted) {
      const cause = toConnectionError(error as Error, url);
      throw (error as NodeJS.ErrnoException).code === 'ECONNRESET'
        ? new ResetError(cause.message, { cause })
        : cause;
    }
    throw new UsageError(
      `the server at ${url.host} did not answer GET ${url.pathname} within ${formatSeconds(timeoutMs / 1_000)}`,
      'check the address, or allow more time with --timeout',
    );
  }
}

function requestResponse(
  { user, password, ca }: ApiOptions,
  url: URL,
  signal: AbortSignal,
): Promise<http.IncomingMessage> {
  const isTls = url.protocol === 'https:';
  // Node's global agent can take a proxy from the environment, which would receive the password.
  const agent = isTls ? new https.Agent({ ca, rejectUnauthorized: true }) : new http.Agent();
  const headers = {
    authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`,
    accept: 'application/json',
    'user-agent': 'watership',
  };
  return new Promise((resolve, reject) => {
    (isTls ? https : http).get(url, { agent, headers, signal }, resolve).on('error', reject);
  });
}
