/** Translates pasted sections of `haproxy.cfg` into entries of `proxies`. Other lines become their `options`. */
import {
  FORMER_KEYWORDS,
  OTHER_SECTIONS,
  PROXY_KEYWORDS,
  readKeyword,
  SERVER_OPTIONS,
} from '../schema/haproxy-keywords.ts';
import { CHECK_WORDS, parseHaproxyTimeUs } from '../schema/proxies.ts';
import type { DataMap } from '../text/document.ts';

type ConfigLine = readonly string[];

interface HaproxySection {
  readonly kind: string;
  readonly name: string;
  /** With those of its `defaults` section first. */
  lines: ConfigLine[];
}

export interface HaproxyContext {
  readonly nodes: readonly string[];
  /** Reports what cannot be simulated. `line` has the words of the line at fault, if there is one. */
  refuse(line: ConfigLine, message: string, hint: string): void;
  warn(line: ConfigLine, message: string, hint: string): void;
}

const SECTION_KINDS = ['defaults', 'listen', 'frontend', 'backend', ...OTHER_SECTIONS];
/** The lines that have keys of their own in a proxy. */
const TRANSLATED = ['balance', 'server', 'default-server', 'mode'];
const CLIENT_TIMEOUT = 'timeout client';
const CONNECT_TIMEOUT = 'timeout connect';
/** HAProxy does not apply these in a frontend, which can still inherit them. */
const OF_BACKENDS = [...PROXY_KEYWORDS.modelled, ...PROXY_KEYWORDS.refused].filter(
  (keyword) => keyword !== 'disabled',
);
/** The ports of the management UI and of Prometheus metrics. */
const HTTP_PORT = /:156[79][12]$/;

export function isHaproxyText(value: unknown): value is string {
  return typeof value === 'string' && /^[ \t]*(?:listen|backend)[ \t]+\S/m.test(value);
}

/** One proxy for each `listen` or `backend` section that carries messages. */
export function readHaproxyText(text: string, context: HaproxyContext): readonly DataMap[] {
  const sections = splitSections(text, context);
  const proxies = sections
    .filter(carriesMessages)
    .map((section) => buildProxy(section.name, joinFrontends(section, sections, context), context));
  if (proxies.length === 0)
    context.refuse(
      [],
      'no section passes TCP connections on to RabbitMQ',
      'paste the one with "mode tcp" and its "server" lines',
    );
  return proxies;
}

const WORD_OR_COMMENT = /(?:"[^"]*"|'[^']*'|\\.|[^\s#])+|#.*/g;

/** The words of a line, without its comment. HAProxy removes quotes, and the backslash before a space or a `#`. */
export function splitHaproxyWords(line: string): ConfigLine {
  return (line.match(WORD_OR_COMMENT) ?? [])
    .filter((word) => !word.startsWith('#'))
    .map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'|\\([ #"'])/g, '$1$2$3'));
}

function splitSections(text: string, context: HaproxyContext): readonly HaproxySection[] {
  const sections: HaproxySection[] = [];
  for (const written of text.split('\n')) {
    const line = splitHaproxyWords(written);
    const [first, ...rest] = line;
    if (first === undefined) continue;
    const section = sections.at(-1);
    if (SECTION_KINDS.includes(first))
      sections.push({ kind: first, name: rest[0] ?? '', lines: [...inheritLines(line, sections, context)] });
    else if (section === undefined)
      context.refuse(line, 'this line belongs to no section', 'move it below "listen" or "defaults"');
    else if (first === 'no' && Object.values(PROXY_KEYWORDS).flat().includes(readKeyword(rest)))
      section.lines = omitLines(section.lines, [readKeyword(rest)]);
    else section.lines.push([...(FORMER_KEYWORDS.get(first) ?? first).split(' '), ...rest]);
  }
  return sections;
}

/** A section inherits from the `defaults` that it names, and a proxy otherwise from the last ones. */
function inheritLines(
  heading: ConfigLine,
  before: readonly HaproxySection[],
  context: HaproxyContext,
): readonly ConfigLine[] {
  const all = before.filter(({ kind }) => kind === 'defaults');
  if (heading.at(-2) !== 'from') return heading[0] === 'defaults' ? [] : (all.at(-1)?.lines ?? []);
  const named = all.findLast(({ name }) => name === heading.at(-1));
  if (named === undefined)
    context.warn(
      heading,
      `the run lacks the settings of "defaults ${heading.at(-1)}"`,
      'paste that section above this one',
    );
  return named?.lines ?? [];
}

/** HAProxy takes the client's side from the frontend, and all else from the backend. */
function joinFrontends(
  backend: HaproxySection,
  sections: readonly HaproxySection[],
  context: HaproxyContext,
): readonly ConfigLine[] {
  const leadsHere = ([keyword, target]: ConfigLine): boolean =>
    (keyword === 'default_backend' || keyword === 'use_backend') && target === backend.name;
  const frontends = sections.filter(
    ({ kind, lines }) => (kind === 'frontend' || kind === 'listen') && lines.some(leadsHere),
  );
  if (frontends.length === 0) return backend.lines;
  if (backend.kind === 'listen') frontends.push(backend);
  const toUs = (line?: ConfigLine): number => parseHaproxyTimeUs(line?.[2] ?? '') || Number.MAX_VALUE;
  const timeouts = frontends
    .map(({ lines }) => findLine(lines, CLIENT_TIMEOUT))
    .toSorted((a, b) => toUs(a) - toUs(b));
  const [shortest] = timeouts;
  if (toUs(shortest) !== toUs(timeouts.at(-1)))
    context.warn(
      shortest!,
      `the frontends of "${backend.name}" have different timeouts, and the run takes the shortest`,
      'paste only the frontend that the clients use',
    );
  const joined = new Set([
    ...omitLines(backend.lines, [CLIENT_TIMEOUT]),
    ...frontends.flatMap(({ lines }) => omitLines(lines, OF_BACKENDS)),
    ...(shortest === undefined ? [] : [shortest]),
  ]);
  // A route with a condition stays, and so gets its warning.
  return [...joined].filter((line) => !leadsHere(line) || line.length > 2);
}

function findLine(lines: readonly ConfigLine[], keyword: string): ConfigLine | undefined {
  return lines.findLast((line) => readKeyword(line) === keyword);
}

function omitLines(lines: readonly ConfigLine[], keywords: readonly string[]): ConfigLine[] {
  return lines.filter((line) => !keywords.includes(readKeyword(line)));
}

function carriesMessages({ kind, lines }: HaproxySection): boolean {
  return (
    (kind === 'listen' || kind === 'backend') &&
    findLine(lines, 'mode')?.[1] !== 'http' &&
    lines.some(([first, , address = '']) => first === 'server' && !HTTP_PORT.test(address))
  );
}

function buildProxy(name: string, lines: readonly ConfigLine[], context: HaproxyContext): DataMap {
  const servers = lines.flatMap((line, index) =>
    line[0] === 'server' ? readServer(line, lines.slice(0, index), context) : [],
  );
  const { check, weight, maxconn } = servers[0]!;
  const odd = servers.find((each) => each.check !== check || each.weight !== weight);
  if (odd !== undefined)
    context.refuse(
      odd.line,
      'servers with different health checks or weights are not modelled',
      'give all servers the same options',
    );
  const balancing = findLine(lines, 'balance');
  const balance = balancing?.[1]?.replace(/^(?:static-rr|random(?:\(\d+\))?)$/, 'roundrobin');
  if (balancing?.[1]?.startsWith('random'))
    context.warn(
      balancing,
      '"balance random" is not modelled: the run uses roundrobin',
      'real clients may reach other nodes',
    );
  if (balance === undefined && servers.length > 1)
    context.warn(
      servers[0]!.line,
      `"${name}" has no "balance": the run uses roundrobin, but since HAProxy 3.3 the default is random`,
      'add "balance roundrobin" or "balance leastconn" to haproxy.cfg',
    );
  const options = omitLines(lines, TRANSLATED).map((line) => line.join(' '));
  if (findLine(lines, CONNECT_TIMEOUT) === undefined) {
    context.warn(
      servers[0]!.line,
      `"${name}" has no "${CONNECT_TIMEOUT}", so it waits for a silent server until the kernel gives up`,
      `paste the "defaults" section too, or add "${CONNECT_TIMEOUT} 5s" to haproxy.cfg`,
    );
    options.push(`${CONNECT_TIMEOUT} 0`);
  }
  return {
    name,
    balance: balance ?? 'roundrobin',
    servers: servers.map(({ node }) => node),
    ...(check !== '' && { check }),
    options: maxconn === undefined ? options : [...options, `maxconn ${maxconn}`],
  };
}

function readServer(line: ConfigLine, before: readonly ConfigLine[], context: HaproxyContext) {
  const [, name = '', address = '', ...own] = line;
  const [host = '', port] = address.split(':');
  const words = [...before.flatMap(([first, ...rest]) => (first === 'default-server' ? rest : [])), ...own];
  const values = new Map<string, string>();
  for (let at = 0; at < words.length; at += 1) {
    const word = words[at]!;
    const option = SERVER_OPTIONS.find((each) => each.name === word);
    if (option === undefined) {
      const hint =
        word === 'backup'
          ? 'remove it, and write "balance first", which uses the first server that is up'
          : 'remove it';
      context.refuse(line, `the server option "${word}" is not modelled`, hint);
      break;
    }
    if (option.takesValue) values.set(word, words[++at] ?? '');
  }
  // A check of the server's own port is the default, whatever number the deployment gives that port.
  if (values.get('port') === port) values.delete('port');
  return {
    line,
    node: [host, host.split('.')[0]!].find((each) => context.nodes.includes(each)) ?? name,
    check:
      words.lastIndexOf('check') > words.lastIndexOf('no-check')
        ? CHECK_WORDS.flatMap((word) => (values.has(word) ? `${word} ${values.get(word)}` : [])).join(' ')
        : 'none',
    weight: values.get('weight') ?? '1',
    maxconn: values.get('maxconn'),
  };
}
