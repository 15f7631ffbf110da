/** The file of accepted risks: findings that a team has decided to live with, each with its reason. */
import { isSeq } from 'yaml';
import { readText } from '../../../inputs/text-file.ts';
import type { Part } from '../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../inputs/manifests/documents.ts';
import { createOrigin, locateOffset } from '../../../scenario/text/document.ts';
import type { Place } from '../../../scenario/problem.ts';
import { APPLICATION } from '../../readers/audit-sources.ts';
import type { AuditFinding } from '../audit-finding.ts';
import { migrateAcceptedRisk } from './migrate.ts';
import { refuse, refuseUnknownKeys } from '../../readers/refuse.ts';

const NAME_LISTS = ['queues', 'clients', 'nodes'] as const;
const KEYS = ['kind', 'reason', 'key', 'cluster', 'vhost', ...NAME_LISTS];
const BYTES_MAX = 4_000_000;
const EXAMPLE =
  'for example: accepted: [{ kind: auto_ack, clients: [mailer], reason: Mails can be resent. }]';

export interface AcceptedRisk {
  readonly kind: string;
  readonly reason: string;
  readonly key: string | null;
  readonly cluster: string | null;
  readonly vhost: string | null;
  /** Null accepts the finding for every name. A trailing `*` in a name matches any ending. */
  readonly only: { readonly list: (typeof NAME_LISTS)[number]; readonly names: readonly string[] } | null;
  readonly place: Place;
}

/** Throws UsageError and ScenarioError. */
export function readAcceptedRisks(file: string): readonly AcceptedRisk[] {
  const text = readText(file, BYTES_MAX);
  const documents = readDocuments(file, text);
  if (documents.length === 0 && /^\s*[^\s#]/m.test(text))
    refuse(locateOffset(createOrigin(file, text), 0), 'expected a list under the key "accepted"', EXAMPLE);
  return documents.flatMap((document) => {
    refuseUnknownKeys(document, ['accepted']);
    const entries = document.get('accepted');
    if (entries !== null && !isSeq(entries.node)) refuse(entries.place, '"accepted" must be a list', EXAMPLE);
    return entries?.items.map(parseRisk).map(migrateAcceptedRisk) ?? [];
  });
}

function parseRisk(entry: Part): AcceptedRisk {
  refuseUnknownKeys(entry, KEYS);
  if (!entry.has('kind'))
    refuse(entry.place, 'an accepted risk needs a "kind"', 'audit --details prints the kind of each finding');
  if (!entry.has('reason')) refuse(entry.place, 'an accepted risk needs a "reason"');
  const [list, second] = NAME_LISTS.filter((key) => entry.has(key));
  if (second !== undefined)
    refuse(entry.place, `an accepted risk has both "${list}" and "${second}"`, 'keep one of them');
  return {
    kind: requireText(entry, 'kind'),
    reason: requireText(entry, 'reason'),
    key: entry.has('key') ? requireText(entry, 'key') : null,
    cluster: entry.has('cluster') ? requireText(entry, 'cluster') : null,
    vhost: entry.has('vhost') ? requireText(entry, 'vhost') : null,
    only: list === undefined ? null : { list, names: readNames(entry, list) },
    place: entry.place,
  };
}

function requireText(entry: Part, key: string): string {
  const text = entry.get(key)?.spelling.trim() ?? '';
  if (text === '') refuse((entry.get(key) ?? entry).place, `"${key}" must be a string that is not empty`);
  return text;
}

function readNames(entry: Part, key: string): readonly string[] {
  const value = entry.get(key);
  const names = (value?.isList ? value.items : [value]).map((each) => each?.spelling ?? '');
  if (names.length === 0 || names.includes(''))
    refuse((value ?? entry).place, `"${key}" must be a name or a list of names`);
  return names;
}

/** The entries that apply to at least one name of the finding. */
export function findConcernedRisks(
  finding: AuditFinding,
  risks: readonly AcceptedRisk[],
): readonly AcceptedRisk[] {
  return risks.filter(
    ({ kind, key, cluster, vhost, only }) =>
      kind === finding.kind &&
      (key === null || key === finding.key) &&
      (cluster === null ||
        cluster === finding.cluster ||
        (cluster === APPLICATION && finding.in_code === true)) &&
      (vhost === null || vhost === finding.vhost) &&
      (only === null || finding[only.list].some((name) => isListed(name, only.names))),
  );
}

/** True if the entries together cover all queues of the finding, all of its clients or all of its nodes. */
export function isCovered(finding: AuditFinding, concerning: readonly AcceptedRisk[]): boolean {
  if (concerning.some(({ only }) => only === null)) return true;
  return NAME_LISTS.some((list) => {
    const listed = concerning.flatMap(({ only }) => (only?.list === list ? only.names : []));
    return listed.length > 0 && finding[list].every((name) => isListed(name, listed));
  });
}

function isListed(name: string, patterns: readonly string[]): boolean {
  return patterns.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
}
