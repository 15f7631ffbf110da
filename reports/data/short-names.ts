/** Removes the domain that all nodes share from the page's texts, for which lanes and cards have no room. */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';

/** Fields that keep the full names of the scenario. */
const WRITTEN: readonly (keyof RunReport)[] = [
  'scenarioPath',
  'scenarioSource',
  'source',
  'configuration',
  'replayCommand',
  'description',
];

/** Keys inside of other fields that keep the full names, because people copy them into a command or a file. */
const TO_COPY: readonly string[] = [
  'command',
  'commands',
  'check_commands',
  'set',
  'diff',
  'changes',
  'lines',
];

export interface ShortNames {
  readonly report: RunReport;
  /** The domain that was removed, such as `prod.example.com`; empty if nothing was removed. */
  readonly domain: string;
}

export function shortenNames(report: RunReport): ShortNames {
  const domain = findSharedDomain(report.nodes);
  if (domain === '') return { report, domain };
  const shorten = createShortener(report.nodes, domain);
  const entries = Object.entries(report).map(([key, value]: [string, unknown]) => [
    key,
    WRITTEN.includes(key as keyof RunReport) ? value : mapTexts(value, shorten),
  ]);
  return { report: Object.fromEntries(entries) as RunReport, domain };
}

/** The same texts with short names of these nodes, for other data than a report. Commands keep the full names. */
export function shortenTexts<Data>(data: Data, nodes: readonly string[]): Data {
  const domain = findSharedDomain(nodes);
  return domain === '' ? data : (mapTexts(data, createShortener(nodes, domain)) as Data);
}

function createShortener(nodes: readonly string[], domain: string): (text: string) => string {
  const hosts = nodes.map((node) => node.slice(0, -domain.length - 1));
  const written = new RegExp(
    `(?<![\\w.-])(${hosts.map(escapeRegExp).join('|')})\\.${escapeRegExp(domain)}(?![\\w-]|\\.\\w)`,
    'g',
  );
  return (text) => text.replace(written, '$1');
}

/** The labels at the end that all names share. At least one label of each name remains. */
function findSharedDomain(nodes: readonly string[]): string {
  // A run that reached a limit early has no nodes.
  if (nodes.length < 2) return '';
  const names = nodes.map((node) => node.split('.'));
  const [first = []] = names;
  let shared = 0;
  while (
    names.every((labels) => shared + 1 < labels.length && labels.at(-shared - 1) === first.at(-shared - 1))
  )
    shared += 1;
  const isAddress = /^\d+$/.test(first.at(-1) ?? '');
  return isAddress || shared === 0 ? '' : first.slice(-shared).join('.');
}

function escapeRegExp(text: string): string {
  return text.replaceAll(/[^\w]/g, String.raw`\$&`);
}

/** Changes each text and each key of plain data. Bytes stay as they are. */
function mapTexts(value: unknown, change: (text: string) => string): unknown {
  if (typeof value === 'string') return change(value);
  if (Array.isArray(value)) return value.map((each) => mapTexts(each, change));
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      change(key),
      TO_COPY.includes(key) ? each : mapTexts(each, change),
    ]),
  );
}
