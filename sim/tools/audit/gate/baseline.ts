/** The baseline of an audit: the findings that were known when it was written, one per line for code review. */
import * as z from 'zod';
import { APPLICATION } from '../../readers/audit-sources.ts';
import { parseJsonFile } from '../../../inputs/json-file.ts';
import { toApplicationName } from '../../readers/management/client-identity.ts';
import type { AuditExamination, AuditFinding } from '../audit-finding.ts';
import { RULE_SET } from '../../rules/index.ts';
import { readQualifier } from '../../readers/project/qualified-name.ts';
import { migrateBaseline } from './migrate.ts';

const names = z.array(z.string()).readonly();
const known = z.strictObject({
  cluster: z.string(),
  kind: z.string(),
  key: z.string().nullable().optional(),
  severity: z.enum(['critical', 'warning', 'info']),
  proven: z.boolean(),
  vhost: z.string().nullable(),
  queues: names.optional(),
  clients: names,
  nodes: names,
});
const content = z.strictObject({
  watership_audit_baseline: z.literal([1, 2]),
  rule_set: z.int().optional(),
  findings: z.array(known),
});

export type StoredAuditBaseline = z.infer<typeof content>;

export interface KnownFinding extends Omit<z.infer<typeof known>, 'key' | 'queues' | 'clients'> {
  /** Each is undefined if the baseline does not record it. */
  readonly key: string | null | undefined;
  readonly queues: readonly string[] | undefined;
  readonly clients: readonly string[] | undefined;
}

export interface AuditBaseline {
  /** The newest rule set that it could record. */
  readonly ruleSet: number;
  readonly findings: readonly KnownFinding[];
}

/** Throws UsageError. */
export function readAuditBaseline(file: string): AuditBaseline {
  return migrateBaseline(parseJsonFile(file, 'audit baseline', content));
}

/**
 * Costs and titles are left out, because they change with the traffic. So is what a deployment adds without having a
 * fault: its effect on a mistake in code, and the note that it is a single node.
 */
export function formatAuditBaseline(
  findings: readonly (KnownFinding & Pick<AuditFinding, 'in_code'>)[],
): string {
  const lines = findings
    .filter(({ kind, severity }) => kind !== 'single_node' || severity !== 'info')
    .map((each) =>
      each.in_code ? { ...each, cluster: APPLICATION, severity: 'warning', proven: false } : each,
    )
    .map(({ cluster, kind, key, severity, proven, vhost, queues, clients = [], nodes }) =>
      JSON.stringify({
        cluster,
        kind,
        key,
        severity,
        proven,
        vhost,
        // An entry that is carried over may not record its queues, which is different from having none.
        queues: queues?.toSorted(),
        clients: clients.toSorted(),
        nodes: nodes.toSorted(),
      }),
    );
  const body = [...new Set(lines)].toSorted().map((line) => `\n  ${line}`);
  return `{\n "watership_audit_baseline": 2,\n "rule_set": ${RULE_SET},\n "findings": [${body.join(',')}\n ]\n}\n`;
}

/**
 * Gives a stored entry the present name of its deployment, which gains ` in FILE` while another one has the same name.
 * If namesakes have the mistake in different places, the entry could mean either, and so covers neither.
 */
export function followRenaming<Entry extends { readonly kind: string; readonly cluster: string | null }>(
  entry: Entry,
  { clusters, findings }: AuditExamination,
): Entry {
  const { cluster: stored, kind } = entry;
  if (stored === null || clusters.some(({ name }) => name === stored)) return entry;
  const remaining = clusters.find(({ name, files }) => {
    const part = readQualifier(stored, name);
    return part !== null && files.some((file) => hasPart(file, part));
  });
  const rivals = findings.filter(
    (each) => each.kind === kind && readQualifier(each.cluster, stored) !== null,
  );
  const isAt = ({ location }: AuditFinding, cluster: string): boolean =>
    rivals.some((each) => each.cluster === cluster && each.location?.file === location?.file);
  const only = rivals.find(({ cluster }) => rivals.every((each) => isAt(each, cluster)));
  return { ...entry, cluster: remaining?.name ?? only?.cluster ?? stored };
}

/** True if a path has this file or folder, which is relative to an unknown root. */
function hasPart(file: string, part: string): boolean {
  return `/${file.replaceAll('\\', '/')}/`.includes(`/${part}/`);
}

/**
 * A finding is new again if it concerns another name or setting, or if it has become critical. `sourceFiles` are the
 * names of all clients in the code.
 */
export function isKnown(
  finding: AuditFinding,
  baseline: readonly KnownFinding[],
  all: readonly AuditFinding[],
  sourceFiles: ReadonlySet<string>,
): boolean {
  const isInCode = finding.in_code === true;
  const isOfKind = ({ kind, vhost }: KnownFinding): boolean =>
    kind === finding.kind && vhost === finding.vhost;
  const isAlike = (other: KnownFinding): boolean => isOfKind(other) && other.cluster === finding.cluster;
  const alike = baseline.filter(isInCode ? isOfKind : isAlike);
  // Entries without a key name no setting, so they cover only as many findings as there were.
  const coversUnnamed =
    finding.key === null || all.filter(isAlike).length <= alike.filter(({ key }) => key === undefined).length;
  const earlier = alike.filter(({ key, severity }) => {
    // Only deployments decide the severity of code.
    const isNoWorse = isInCode || severity === 'critical' || finding.severity !== 'critical';
    return isNoWorse && (key === undefined ? coversUnnamed : key === finding.key);
  });
  const listNew = (list: 'queues' | 'clients' | 'nodes', simplify = (name: string): string => name) => {
    if (earlier.every((each) => each[list] === undefined)) return [];
    const seen = new Set(earlier.flatMap((each) => each[list] ?? []).map(simplify));
    return finding[list].filter((name) => !seen.has(simplify(name)));
  };
  if (earlier.length === 0) return false;
  // Leaders and connections move between nodes, so nodes only identify a finding that has no other names.
  if (finding.queues.length + finding.clients.length === 0)
    return earlier.some(({ nodes }) => nodes.length === 0) || listNew('nodes').length === 0;
  // A source file that is gone may have been renamed.
  const gone = new Set(
    earlier.flatMap(({ clients = [] }) => clients).filter((name) => !sourceFiles.has(name)),
  );
  // The name of a pod changes with each rollout.
  const hasNewClient = listNew('clients', toApplicationName).length > (isInCode ? gone.size : 0);
  // An entry without a record of its queues covers all queues of its clients, whatever the entries beside it record.
  const coversQueues = earlier.some(
    ({ queues, clients = [] }) =>
      queues === undefined && clients.some((name) => finding.clients.includes(name)),
  );
  return (coversQueues || listNew('queues').length === 0) && !hasNewClient;
}
