/** Reads the nodes of a snapshot, and gives them the short names that scenarios use. */
import { type DataMap, readField, toList } from '../../../scenario/text/document.ts';
import type { NodeFacts, ReportedUsage } from './facts.ts';
import {
  sortDistinct,
  readNumber,
  readRows,
  type ManagementSnapshot,
  readText,
  readTexts,
} from './snapshot.ts';

/** Gives the short name for an Erlang node name. */
export type ShortName = (fullName: string) => string;

export function readNodes(snapshot: ManagementSnapshot): {
  nodes: readonly NodeFacts[];
  shortName: ShortName;
} {
  const listed = (readRows(snapshot.nodes) ?? []).filter((row) => readText(row, 'name') !== null);
  const rows: readonly DataMap[] =
    listed.length > 0 ? listed : listMentionedNodes(snapshot).map((name) => ({ name }));
  const byName = new Map(rows.map((row) => [readText(row, 'name') ?? '', row]));
  const fullNames = sortDistinct(byName.keys());
  const shortName = createNameShortener(fullNames);
  return {
    nodes: fullNames.map((name) => readNodeFacts(name, byName.get(name) ?? {}, shortName)),
    shortName,
  };
}

/** The nodes that other replies name, for a snapshot without a list of nodes. */
function listMentionedNodes({ overview, queues }: ManagementSnapshot): readonly string[] {
  const rows = [overview, ...toList(readField(overview, 'listeners')), ...(readRows(queues) ?? [])];
  return sortDistinct(
    rows.flatMap((row) => [
      ...readTexts(row, 'members'),
      ...readTexts(row, 'slave_nodes'),
      ...[readText(row, 'node') ?? []].flat(),
    ]),
  );
}

const extractHost = (name: string): string => name.slice(name.indexOf('@') + 1);

/** From the shortest to the longest: the first spelling that tells all nodes apart is used. */
const SPELLINGS: readonly ShortName[] = [
  (name) => (/^[\d.]+$/.test(extractHost(name)) ? extractHost(name) : extractHost(name).replace(/\..*/, '')),
  extractHost,
  (name) => name.replace(/@.*/, ''),
  (name) => name.replace('@', '.'),
];

function createNameShortener(fullNames: readonly string[]): ShortName {
  const valid = (name: string): string => name.replaceAll(/^\W|[^\w.-]/g, '_').slice(0, 100) || 'node';
  const spell = SPELLINGS.find(
    (spelling) => new Set(fullNames.map((name) => valid(spelling(name)))).size === fullNames.length,
  );
  return (name) => (spell === undefined ? `node${fullNames.indexOf(name) + 1}` : valid(spell(name)));
}

function readNodeFacts(fullName: string, row: DataMap, shortName: ShortName): NodeFacts {
  const usage = (usedKey: string, limitKey: string): ReportedUsage | null => {
    const used = readNumber(row, usedKey);
    const limit = readNumber(row, limitKey) ?? 0;
    return used === null || limit <= 0 ? null : { used, limit };
  };
  const free = readNumber(row, 'disk_free');
  const diskLimit = readNumber(row, 'disk_free_limit');
  const application = toList(row['applications']).find((each) => readText(each, 'name') === 'rabbit');
  return {
    name: shortName(fullName),
    fullName,
    running: row['running'] !== false,
    version: readText(row, 'rabbitmq_version') ?? readText(application, 'version'),
    isRam: row['type'] === 'ram',
    inMaintenance: row['being_drained'] === true,
    partitions: readTexts(row, 'partitions').map(shortName),
    alarms: [
      ...(row['mem_alarm'] === true ? ['memory' as const] : []),
      ...(row['disk_free_alarm'] === true ? ['disk' as const] : []),
    ],
    memoryBytes: usage('mem_used', 'mem_limit'),
    diskBytes: free === null || diskLimit === null ? null : { free, limit: diskLimit },
    fileDescriptors: usage('fd_used', 'fd_total'),
    sockets: usage('sockets_used', 'sockets_total'),
    processes: usage('proc_used', 'proc_total'),
    netTicktimeSeconds: readNumber(row, 'net_ticktime'),
    plugins: readTexts(row, 'enabled_plugins'),
  };
}
