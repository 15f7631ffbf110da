/** Schema of proxies, in HAProxy's words, so that lines of a real configuration can be pasted. */
import * as z from 'zod';
import { type Data, toList } from '../text/document.ts';
import { listProxyOptions, listServers } from '../settings/alternatives.ts';
import { fact, setting, IN_HAPROXY } from '../settings/setting.ts';
import { name, nodeName, positiveTime, rows, formatValue } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import { PROXY_KEYWORDS, readKeyword } from './haproxy-keywords.ts';

const defaults = { inter: 2_000_000, rise: 2, fall: 3 } as const;

/** A time in HAProxy's notation: milliseconds if there is no unit. */
const time = String.raw`\d{1,9}(?:us|ms|s|m|h|d)?`;
export const CHECK_WORDS = [
  'port',
  'inter',
  'fastinter',
  'downinter',
  'rise',
  'fall',
  'on-marked-down',
] as const;
const checkPattern = new RegExp(
  String.raw`^none$|^\s*(?:(?:(?:inter|fastinter|downinter)\s+${time}|(?:rise|fall)\s+[1-9]\d{0,3}|port\s+\d{1,5}|on-marked-down\s+shutdown-sessions)(?:\s+|$))+$`,
);

const unitsUs: Readonly<Record<string, number>> = {
  us: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
  d: 86_400_000_000,
};

/** Converts a time in HAProxy's notation to microseconds. */
export function parseHaproxyTimeUs(text: string): number {
  const [, digits = '0', unit = ''] = /^(\d+)([a-z]*)$/.exec(text) ?? [];
  return Number(digits) * (unitsUs[unit === '' ? 'ms' : unit] ?? 0);
}

/** Health checks: the words after `check` in a `server` line, or the same settings as a map. */
const check = z.union([
  z
    .string()
    .regex(checkPattern, { error: 'expected HAProxy check options, such as "inter 5000 rise 2 fall 3"' })
    .transform(parseCheck)
    .refine(({ inter }) => inter > 0, { error: 'inter must be greater than zero' }),
  z
    .strictObject({
      port: z
        .int()
        .min(1)
        .optional()
        .describe('the port to check, such as `15672`; defaults to that of AMQP'),
      inter: positiveTime.default(defaults.inter).describe('the interval between health checks'),
      fastinter: positiveTime
        .optional()
        .describe('the interval while a server is going up or down; defaults to `inter`'),
      downinter: positiveTime.optional().describe('the interval while a server is down; defaults to `inter`'),
      rise: z
        .int()
        .min(1)
        .default(defaults.rise)
        .describe('the number of consecutive successful checks that mark a server up'),
      fall: z
        .int()
        .min(1)
        .default(defaults.fall)
        .describe('the number of consecutive failed checks that mark a server down'),
      'on-marked-down': z
        .literal('shutdown-sessions')
        .optional()
        .describe('`shutdown-sessions` resets the connections to a server when it is marked down'),
    })
    .transform((given) => ({ ...given, shutdownSessions: given['on-marked-down'] !== undefined })),
]);

export interface HealthCheck {
  readonly port?: number | undefined;
  readonly inter: number;
  readonly fastinter?: number | undefined;
  readonly downinter?: number | undefined;
  readonly rise: number;
  readonly fall: number;
  readonly shutdownSessions: boolean;
  readonly isOff?: true;
}

function parseCheck(text: string): HealthCheck {
  const words = text.trim().split(/\s+/);
  const after = (word: (typeof CHECK_WORDS)[number]): string | undefined =>
    words[words.lastIndexOf(word) + 1];
  const timeAfter = (word: (typeof CHECK_WORDS)[number]): number | undefined =>
    words.includes(word) ? parseHaproxyTimeUs(after(word) ?? '') : undefined;
  const countAfter = (word: 'rise' | 'fall' | 'port'): number | undefined =>
    words.includes(word) ? Number(after(word)) : undefined;
  return {
    port: countAfter('port'),
    inter: timeAfter('inter') ?? defaults.inter,
    fastinter: timeAfter('fastinter'),
    downinter: timeAfter('downinter'),
    rise: countAfter('rise') ?? defaults.rise,
    fall: countAfter('fall') ?? defaults.fall,
    shutdownSessions: words.includes('on-marked-down'),
    ...(text === 'none' && { isOff: true }),
  };
}

const SHUTDOWN = 'on-marked-down shutdown-sessions';
/** A check that marks a server down within this time needs no other intervals. */
const QUICK_CHECK_US = 10_000_000;

/** The words of a check that is quick enough; empty for HAProxy's defaults. */
function readQuickCheck(value: Data = ''): string | undefined {
  if (typeof value !== 'string') return undefined;
  const { inter, fall, isOff } = parseCheck(value);
  return isOff === true || inter * fall > QUICK_CHECK_US ? undefined : value.trim().split(/\s+/).join(' ');
}

/** The port of a check as its first words, so that a fix that replaces the check keeps it. */
function readPortWords(value: Data | undefined): string {
  const { port } = check.safeParse(value).data ?? {};
  return port === undefined ? '' : `port ${port} `;
}

const LEFT_OUT = [...PROXY_KEYWORDS.harmless, ...PROXY_KEYWORDS.ignored]
  .join('|')
  .replaceAll(' ', String.raw`\s+`);

const optionPattern = new RegExp(
  String.raw`^\s*(?:timeout\s+(?:connect|client|server|tunnel|check)\s+${time}|retries\s+\d{1,4}|option\s+redispatch|mode\s+tcp|timeout\s+http-\S+\s+\S+|(?:option\s+httpchk|http-check|${LEFT_OUT})(?:\s.*)?)\s*$`,
);

const option = z.string().regex(optionPattern, { error: ({ input }) => describeOtherLine(String(input)) });

function describeOtherLine(line: string): string {
  const [keyword = '', value = ''] = line.trim().split(/\s+/);
  const paste = 'paste the whole "listen" section, as in proxies: |';
  if (keyword === 'balance') return `"balance" is a key of the proxy: write balance: ${value}, or ${paste}`;
  if (keyword === 'listen') return `"listen" is not an option: ${paste}`;
  if (keyword === 'server' || keyword === 'default-server')
    return `"${keyword}" lines become the keys "servers" and "check": write those, or ${paste}`;
  const known = Object.values(PROXY_KEYWORDS).flat();
  const written = readKeyword([keyword, value]);
  const guess = known.includes(written) ? undefined : didYouMean(written, known);
  if (guess !== undefined) return `unknown keyword ${formatValue(written)}: ${guess}`;
  return `${formatValue(line)} is not modelled; supported lines look like "timeout connect 5s", "timeout client 3h", "timeout server 3h", "retries 3" and "option redispatch"`;
}

function listLines(lines: Data): readonly string[] {
  return toList(lines).filter((line) => typeof line === 'string');
}

const proxy = z.strictObject({
  name: fact(
    name
      .max(100)
      .regex(/^[A-Za-z0-9_][A-Za-z0-9_.-]*$/, {
        error: ({ input }) => `${formatValue(input)} is not a valid host name`,
      })
      .describe('the proxy name, used in `via` and `chaos`'),
  ),
  zone: fact(name.optional().describe('the zone with which this proxy fails; none by default')),
  balance: setting(
    z
      .enum(['roundrobin', 'leastconn', 'first'])
      .default('roundrobin')
      .describe('the load balancing algorithm'),
    { ...IN_HAPROXY, values: ['roundrobin'], write: () => 'balance roundrobin' },
  ),
  servers: setting(
    z
      .array(nodeName)
      .min(1, { error: 'a proxy needs at least one server' })
      .optional()
      .describe('the nodes behind the proxy; all nodes by default'),
    {
      ...IN_HAPROXY,
      values: listServers,
      advice: 'put every node behind {name}',
      write: (nodes) =>
        listLines(nodes)
          .map((node) => `server ${node} ${node}:5672 check`)
          .join('\n'),
    },
  ),
  // These are HAProxy's own defaults, for settings that the file leaves out.
  check: setting(
    check
      .default({ ...defaults, shutdownSessions: false })
      .describe('the health check: the options that follow `check` in HAProxy, a map, or `none`'),
    {
      ...IN_HAPROXY,
      values: ({ value }) => {
        const written = readQuickCheck(value);
        if (written?.includes(SHUTDOWN)) return [];
        return [`${written ?? `${readPortWords(value)}inter 2s rise 2 fall 2`} ${SHUTDOWN}`.trim()];
      },
      advice: ({ value }) =>
        readQuickCheck(value) === undefined
          ? 'let {name} check the servers every 2 s and close the connections to one that is down'
          : `set ${SHUTDOWN} on {name}`,
      write: (words) => `default-server check ${listLines([words]).join('')}`,
    },
  ),
  options: setting(
    rows(
      option,
      'lines of a `listen` section: `timeout connect 5s`, `timeout client 3h`, `timeout server 3h`, `retries 3`, `option redispatch`, `option httpchk GET PATH`, `http-check`, `timeout check 5s`',
    ),
    {
      ...IN_HAPROXY,
      values: listProxyOptions,
      advice: 'configure {name} with {value}',
      write: (lines, { value }) =>
        listLines(lines)
          .filter((line) => !toList(value).includes(line))
          .join('\n'),
    },
  ),
});

export const proxyKeys = { proxies: rows(proxy, 'HAProxy load balancers in TCP mode, each on its own host') };
