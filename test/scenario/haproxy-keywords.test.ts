// Each keyword of haproxy.cfg takes effect, is known to have none, or is reported.
import { expect, test } from 'vitest';
import {
  FORMER_KEYWORDS,
  OTHER_SECTIONS,
  PROXY_KEYWORDS,
  SERVER_OPTIONS,
} from '../../sim/scenario/schema/haproxy-keywords.ts';
import { loadText } from '../simulation.ts';
import { reported } from './a-file.ts';

const LISTEN = 'listen mq; server a a:5672 check';
const BACKEND = 'backend mq; server a a:5672';
const write = (lines: string): string =>
  `name: t\nnodes: [a, b]\nproxies: |\n  ${lines.replaceAll('; ', '\n  ')}\n`;

/** Adds `timeout connect` to the section, which would otherwise get a warning. */
const limit = (lines: string): string =>
  lines.replace(/(?:listen|backend) mq[^;]*(?=; server)/, '$&; timeout connect 5s');

function load(lines: string, edit = limit) {
  const { proxies, warnings = [] } = loadText('t.yaml', write(edit(lines)))[0]!;
  return { ...proxies[0]!, warnings: warnings.map(({ message }) => message) };
}

const PLAIN = load(LISTEN);

test('each keyword does what its part of the table says', () => {
  const { modelled, harmless, ignored, refused } = PROXY_KEYWORDS;
  for (const keyword of modelled.filter((each) => /^timeout|^retries/.test(each)))
    expect(load(`${LISTEN}; ${keyword} 7`)).not.toEqual(PLAIN);
  for (const keyword of harmless) expect(load(`${LISTEN}; ${keyword} 7`)).toEqual(PLAIN);
  for (const keyword of ignored)
    expect(load(`${LISTEN}; ${keyword} 7`)).toEqual({
      ...PLAIN,
      warnings: [expect.stringContaining(keyword)],
    });
  for (const keyword of refused)
    expect(reported(write(`${LISTEN}; ${keyword}`)).join()).toContain(`"${keyword}" is not modelled`);
  expect(reported(write(`${LISTEN}; timeout clinet 5s`)).join()).toContain('did you mean "timeout client"');
});

test('a section without "timeout connect" has no such limit, and a warning says so', () => {
  expect(load(LISTEN, String)).toMatchObject({
    connectUs: Infinity,
    warnings: [expect.stringContaining('no "timeout connect"')],
  });
  expect(load(`defaults; timeout connect 5s; ${LISTEN}`, String)).toEqual(PLAIN);
});

test('the lines of other sections stay out of a proxy', () => {
  for (const kind of OTHER_SECTIONS)
    expect(load(`${LISTEN}; ${kind} x; timeout server 1s; server b b:514`)).toEqual(PLAIN);
});

test('a former keyword means the same as its successor', () => {
  for (const [former, present] of FORMER_KEYWORDS) {
    const value = present.startsWith('timeout') ? 7 : '';
    expect(load(`${LISTEN}; ${former} ${value}`)).toEqual(load(`${LISTEN}; ${present} ${value}`));
  }
});

test('a harmless server option leaves the next one alone', () => {
  for (const { name, takesValue } of SERVER_OPTIONS.filter(({ support }) => support === 'harmless'))
    expect(load(`${LISTEN} ${name} ${takesValue ? 'x' : ''} fall 7`).check.fall).toBe(7);
});

const DEFAULTS =
  'defaults one; timeout client 1s; defaults two from one; retries 2; defaults; timeout client 9s';

test.each([
  [`${DEFAULTS}; ${LISTEN}`, { clientUs: 9e6, retries: 3 }],
  [`${DEFAULTS}; listen mq from two; server a a:5672`, { clientUs: 1e6, retries: 2 }],
  [
    `${DEFAULTS}; listen mq from ten; server a a:5672`,
    { warnings: [expect.stringContaining('defaults ten')] },
  ],
  [`${DEFAULTS}; frontend f from two; use_backend mq; ${BACKEND}`, { clientUs: 1e6, retries: 3 }],
  [`frontend f; default_backend mq; ${DEFAULTS}; ${BACKEND}`, { clientUs: PLAIN.clientUs }],
  [
    `frontend f; timeout client 4s; acl x dst_port 1; use_backend mq if x; ${BACKEND}`,
    { clientUs: 4e6, warnings: [expect.stringContaining('if x')] },
  ],
  [
    `${DEFAULTS}; frontend f; use_backend mq; frontend g from one; use_backend mq; ${BACKEND}`,
    { clientUs: 1e6, warnings: [expect.stringContaining('shortest')] },
  ],
  [`${LISTEN}; timeout tunnel 5s; timeout client 1s`, { clientUs: 5e6, serverUs: 5e6 }],
  [`${LISTEN}; timeout client 0`, { clientUs: Infinity }],
  [`defaults; option redispatch; ${LISTEN}`, { redispatch: true }],
  [`defaults; option redispatch; ${LISTEN}; no option redispatch`, { redispatch: false }],
  [`${BACKEND}; server b b:5672`, { warnings: [expect.stringContaining('no "balance"')] }],
  [`defaults; balance first; ${BACKEND}; server b b:5672`, { balance: 'first' }],
  [`${LISTEN} guid x sni-auto; timeout client-hs 1s`, { clientUs: PLAIN.clientUs }],
  [`${LISTEN}; balance static-rr`, { balance: 'roundrobin' }],
  [`${LISTEN}; balance random(2)`, { balance: 'roundrobin', warnings: [expect.stringContaining('random')] }],
  [`${LISTEN} no-check`, { check: { isOff: true } }],
])('%s', (lines, proxy) => {
  expect(load(lines)).toMatchObject({ warnings: [], ...proxy });
});
