/** Turns the subjects of a diagnosis into the phrases that signatures use. */
import { chooseTerm, noteLacking } from '../../../catalog/versions/old-releases/needs.ts';
import { capitalise, formatNumber, formatSeconds, list, quote } from '../../../text/phrases.ts';
import type { DiagnosisFacts, Prose, LogSubjectKind } from './signature.ts';
import { VALUES_MAX } from './tally.ts';

const namedMax = 3;
const formats: Partial<Record<LogSubjectKind, (value: number) => string>> = {
  amount: formatNumber,
  timeout_ms: (ms) => formatSeconds(ms / 1_000),
  duration_ms: (ms) => formatSeconds(Math.round(ms / 1_000)),
};

function formatShortList(values: readonly string[]): string {
  if (values.length <= namedMax) return list(values);
  const more = values.length >= VALUES_MAX ? 'many' : values.length - namedMax;
  return `${values.slice(0, namedMax).join(', ')} and ${more} more`;
}

/** `nodes` and the peers among the subjects are short names. */
export function buildFacts(
  nodes: readonly string[],
  subjects: ReadonlyMap<LogSubjectKind, readonly string[]>,
  count: number,
  release: string | undefined,
): DiagnosisFacts {
  const formatValues = (kind: LogSubjectKind): readonly string[] =>
    (subjects.get(kind) ?? []).map(
      (each) => formats[kind]?.(Number(each)) ?? (kind === 'reason' ? each.replace(/^http_/, 'HTTP ') : each),
    );
  const value = (kind: LogSubjectKind, otherwise: string): string =>
    formatShortList(formatValues(kind)) || otherwise;
  const inQuotes = (kind: LogSubjectKind, otherwise: string): string =>
    formatShortList(formatValues(kind).map(quote)) || otherwise;
  const named = (kind: LogSubjectKind, otherwise: string): string => {
    const { length } = formatValues(kind);
    return length === 0 ? otherwise : `${kind}${length > 1 ? 's' : ''} ${inQuotes(kind, '')}`;
  };
  const [vhost = '/', otherVhost] = formatValues('vhost');
  const inVhost = vhost === '/' || otherVhost !== undefined ? '' : ` in vhost ${quote(vhost)}`;
  // A name with other characters would need shell quoting, and commands are there to be pasted.
  const first = (kind: LogSubjectKind, placeholder: string): string =>
    formatValues(kind)
      .slice(0, 1)
      .find((each) => /^[\w./][\w./:@-]*$/.test(each)) ?? placeholder;
  // With several vhosts, nothing says which queue is in which.
  const vhostOption = `--vhost ${otherVhost === undefined ? first('vhost', 'VHOST') : 'VHOST'}`;
  return {
    node: formatShortList(nodes) || 'the node',
    peer: value('peer', 'another node'),
    queue: named('queue', 'a queue') + inVhost,
    exchange: named('exchange', 'an exchange') + inVhost,
    queueOrExchange:
      list([named('queue', ''), named('exchange', '')].filter((each) => each !== '')) + inVhost,
    vhost: named('vhost', 'a vhost'),
    member: subjects.has('queue')
      ? named('queue', '') + inVhost
      : value('group', 'a quorum queue or other Raft group'),
    shovel: subjects.has('link') ? `shovel ${inQuotes('link', '')}` : 'a shovel',
    vhostOption,
    queueOperands: `${vhostOption} ${otherVhost === undefined ? first('queue', 'QUEUE') : 'QUEUE'}`,
    user: named('user', 'a user'),
    from: subjects.has('client') ? ` from ${value('client', '')}` : '',
    times: ['', '', ' twice'][count] ?? ` ${formatNumber(count)} times`,
    count,
    value,
    quoted: inQuotes,
    aside: (kind, prefix = '', suffix = '') =>
      subjects.has(kind) ? ` (${prefix}${value(kind, '')}${suffix})` : '',
    term: (name) => chooseTerm(release, name),
    needs: (...names) => noteLacking(release, ...names),
    numbers: (kind) => (subjects.get(kind) ?? []).map(Number).toSorted((a, b) => a - b),
    first,
  };
}

export function renderProse(prose: Prose, facts: DiagnosisFacts): string {
  return typeof prose === 'string' ? prose : prose(facts);
}

/** Node names keep their case at the start of a sentence. */
export function toSentence(clause: string, nodes: readonly string[]): string {
  const text = clause.replaceAll(/ {2,}/g, ' ').trim();
  return `${nodes.some((node) => text.startsWith(`${node} `) || text.startsWith(`${node},`)) ? text : capitalise(text)}.`;
}
