/** Builds the health check of a proxy from its `check`, and from the lines of its `options` that concern checks. */
import { AMQP_PORTS, PLUGIN_PORTS, VM_PORTS } from '../../catalog/versions/ports.ts';
import { dependsOnQueues, HTTP_STATUS } from '../../catalog/versions/probe-effects.ts';
import type { CheckSpec, HttpCheck } from '../../clients/haproxy-check.ts';
import type { Checker } from '../checks/checker.ts';
import { readKeyword } from '../schema/haproxy-keywords.ts';
import { type HealthCheck, parseHaproxyTimeUs } from '../schema/proxies.ts';

type OptionWords = readonly string[];

const STATUSES: readonly number[] = Object.values(HTTP_STATUS);
const METHODS = ['OPTIONS', 'GET', 'HEAD'];
/** The other rules of `http-check` change what is checked, or when a server counts as up. */
const MODELLED_RULES = ['connect', 'send', 'expect', 'comment', 'send-state'];

/** `at` is the proxy. Messages never quote a line, which can hold credentials. */
export function buildProxyCheck(at: Checker, written: HealthCheck, options: readonly string[]): CheckSpec {
  const { inter, fastinter, downinter, rise, fall, shutdownSessions, isOff } = written;
  const lines = options.map((line) => line.replaceAll(/["']/g, '').trim().split(/\s+/));
  const findLast = (keyword: string): OptionWords | undefined =>
    lines.findLast((line) => readKeyword(line) === keyword);
  const option = isOff ? undefined : findLast('option httpchk');
  const rules = option === undefined ? [] : lines.filter(([first]) => first === 'http-check');
  const port = Number(findValue(findRule(rules, 'connect'), 'port') ?? written.port ?? 0);
  if (port !== 0 && ![...AMQP_PORTS, ...PLUGIN_PORTS, ...VM_PORTS].includes(port))
    at.in('check').problem(
      `the health check uses port ${port}, on which a simulated node does not listen`,
      'write the default port of the same listener, such as 15672 for the management API',
    );
  const answerUs = parseHaproxyTimeUs(findLast('timeout check')?.[2] ?? '');
  return {
    interUs: inter,
    fastInterUs: fastinter ?? null,
    downInterUs: downinter ?? null,
    rise,
    fall,
    shutdownSessions,
    ...(isOff && { isOff }),
    ...(port !== 0 && { port }),
    ...(answerUs > 0 && { answerUs }),
    ...(option !== undefined && { http: buildHttpCheck(at.in('options'), option.slice(2), rules) }),
  };
}

function findRule(rules: readonly OptionWords[], name: string): OptionWords {
  return rules.find(([, second]) => second === name) ?? [];
}

function findValue(words: OptionWords, key: string): string | undefined {
  return words.includes(key) ? words[words.indexOf(key) + 1] : undefined;
}

/** `words` follow `option httpchk`: nothing, a path, or a method, a path and perhaps a version with headers. */
function buildHttpCheck(at: Checker, words: OptionWords, rules: readonly OptionWords[]): HttpCheck {
  const names = rules.map(([, name = '']) => name);
  const other = names.find((name) => !MODELLED_RULES.includes(name));
  if (other !== undefined) at.problem(`"http-check ${other.slice(0, 40)}" is not modelled`, 'remove it');
  if (['connect', 'send', 'expect'].some((name) => names.indexOf(name) !== names.lastIndexOf(name)))
    at.problem('a health check of several steps is not modelled', 'keep one request and one "expect"');
  const send = findRule(rules, 'send');
  const method = findValue(send, 'meth') ?? (words.length > 1 ? words[0]! : 'OPTIONS');
  const path = findValue(send, 'uri') ?? words[words.length > 1 ? 1 : 0] ?? '/';
  if (!METHODS.includes(method) || !path.startsWith('/'))
    at.problem(
      'the health check needs GET, HEAD or OPTIONS, and a path',
      'write it like "option httpchk GET /api/health/checks/local-alarms"',
    );
  if (method !== 'OPTIONS' && dependsOnQueues(path, at.file.version.name))
    at.problem(
      'this health check depends on the state of queues, which is not modelled for it',
      'request /api/health/checks/virtual-hosts instead',
    );
  return {
    method,
    path,
    hasCredentials: [...words, ...send].some((word) => /authorization/i.test(word)),
    passesWith: listPassingStatuses(at, findRule(rules, 'expect').slice(2)),
  };
}

/** Of the statuses that a node can answer, those that satisfy `http-check expect`. */
function listPassingStatuses(at: Checker, expectation: OptionWords): readonly number[] {
  if (expectation.length === 0) return [HTTP_STATUS.ok];
  const isNegated = expectation[0] === '!';
  const [match, pattern = ''] = expectation.slice(isNegated ? 1 : 0);
  const matches = createMatcher(match, pattern);
  if (matches !== undefined) return STATUSES.filter((status) => matches(status) !== isNegated);
  at.problem('this form of "http-check expect" is not modelled', 'write "http-check expect status 200"');
  return [];
}

function createMatcher(
  match: string | undefined,
  pattern: string,
): ((status: number) => boolean) | undefined {
  if (match === 'status' && /^\d{3}(?:[-,]\d{3})*$/.test(pattern)) {
    const ranges = pattern.split(',').map((range) => range.split('-').map(Number));
    return (status) => ranges.some(([from = 0, to = from]) => from <= status && status <= to);
  }
  // Only the first digit of a status, as in `^2` or `^[23]`, so that no pattern of a user is ever compiled.
  const [, digits] = /^\^(\d|\[\d+\])(?:\.\.\$?)?$/.exec(pattern) ?? [];
  if (match === 'rstatus' && digits !== undefined) return (status) => digits.includes(String(status)[0]!);
  // A health check that passes answers {"status":"ok"}.
  return match === 'string' && /\bok\b/.test(pattern) ? (status) => status === HTTP_STATUS.ok : undefined;
}
