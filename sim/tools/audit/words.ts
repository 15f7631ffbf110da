/** The wording and the sections that the terminal, Markdown, JUnit, SARIF and the page of an audit share. */
import type { FindingLocation } from '../../analysis/result/finding.ts';
import { capitalise, formatCounted, list, quote, quoteFew } from '../../text/phrases.ts';
import type { AuditData } from './audit-data.ts';
import type { AuditedCluster, AuditFinding, AuditExamination, Proof, Remark } from './audit-finding.ts';
import type { JudgedFinding } from './gate/gate.ts';

export interface AuditSection {
  readonly key: 'risks' | 'notes' | 'known' | 'accepted';
  readonly heading: string;
  /** Each finding with its number in the whole audit. */
  readonly entries: readonly { readonly number: number; readonly finding: JudgedFinding }[];
}

const HEADINGS: Readonly<Record<AuditSection['key'], string>> = {
  risks: 'Risks',
  notes: 'Worth knowing',
  known: 'Known from the baseline',
  accepted: 'Accepted',
};

export function chooseSectionKey({ state, severity }: JudgedFinding): AuditSection['key'] {
  if (state !== 'open') return state;

  return severity === 'info' ? 'notes' : 'risks';
}

/** The sections that have findings. */
export function groupSections({ findings }: Pick<AuditData, 'findings'>): readonly AuditSection[] {
  const numbered = findings.map((finding, index) => ({ number: index + 1, finding }));
  return [...new Set(findings.map(chooseSectionKey))].map((key) => ({
    key,
    heading: HEADINGS[key],
    entries: numbered.filter(({ finding }) => chooseSectionKey(finding) === key),
  }));
}

/** `RabbitMQ 4.2.5, 3 nodes, 8 queues, 12 clients`. */
export function describeClusterFacts({
  version,
  nodes,
  queues,
  clients,
  production,
}: AuditedCluster): string {
  return [
    version === null ? 'RabbitMQ of unknown version' : `RabbitMQ ${version}`,
    ...(nodes.length === 0 ? [] : [formatCounted(nodes.length, 'node')]),
    ...(queues === null ? [] : [formatCounted(queues, 'queue')]),
    ...(clients === null ? [] : [formatCounted(clients, 'client')]),
    ...(production === true ? ['production'] : []),
  ].join(', ');
}

export function describeAuditSubject({ clusters }: AuditExamination): string {
  if (clusters.length === 0) return 'RabbitMQ';
  return clusters.length === 1 ? clusters[0]!.name : formatCounted(clusters.length, 'cluster');
}

/** The title, with its cluster and its virtual host if there is a choice. */
export function formatTitle(
  { clusters, findings }: AuditExamination,
  { cluster, vhost, title, clusters: affected, in_code: isInCode }: JudgedFinding,
): string {
  const hasRivals = findings.some((each) => each.cluster === cluster && (each.vhost ?? vhost) !== vhost);
  const isNamed = vhost !== null && (vhost !== '/' || hasRivals);
  const where = affected.length > 1 ? formatCounted(affected.length, 'deployment') : cluster;
  const isEverywhere = clusters.length === 1 || (isInCode === true && affected.length === clusters.length);
  return `${isEverywhere ? '' : `${where}: `}${title}${isNamed ? ` (vhost ${quote(vhost)})` : ''}`;
}

export function formatLocation({ file, line }: FindingLocation): string {
  return `${file}:${line}`;
}

/** Remarks as sentences. One that several clusters share appears once. */
export function formatRemarks({ clusters }: AuditExamination, remarks: readonly Remark[]): readonly string[] {
  const clustersOf = new Map<string, Set<string>>();
  const inOrder = remarks.toSorted((a, b) => Number(b.essential ?? false) - Number(a.essential ?? false));
  for (const { cluster, message, location } of inOrder) {
    const isPlaced = location === null || message.includes(location.file);
    const text = isPlaced ? message : `${formatLocation(location)}: ${message}`;
    const names = clustersOf.get(text) ?? new Set();
    clustersOf.set(text, cluster === null ? names : names.add(cluster));
  }
  return [...clustersOf].map(([text, names]) =>
    names.size === 0 || names.size >= clusters.length ? text : `${list([...names])}: ${text}`,
  );
}

export function describeCost({ trigger, cost }: Proof): string {
  return `When ${trigger}: ${cost.text}.`;
}

/** What the fix achieved in the same failure; empty if it was not tested. */
export function describeGain({ proof }: AuditFinding): string {
  return proof?.cost_with_fix ? `Tested against this failure only: ${proof.cost_with_fix.text}.` : '';
}

function describeAlerting({ alerting }: Proof): string {
  if (alerting === null) return '';
  if (alerting.noticed === null)
    return alerting.alerts.length > 0
      ? `${quoteFew(alerting.alerts, 'alerts')} fired, but on less history than required, so the result may differ in production.`
      : 'Whether an alert fires is unknown: at least one rule reads more history than the run has.';
  return alerting.noticed
    ? `Noticed by ${quoteFew(alerting.alerts, 'alerts')}.`
    : 'None of your alert rules fires.';
}

export type LabelledRow = readonly [label: string, text: string];

/** The body of a finding. Rows without text are left out. */
export function buildFindingRows(finding: JudgedFinding, placesMax = Infinity): readonly LabelledRow[] {
  const { proof, message, fix, locations } = finding;
  const hidden = locations.length - placesMax;
  const rows: readonly LabelledRow[] = [
    ['Cost', proof === null ? '' : describeCost(proof)],
    ['Why', message],
    ['Fix', fix === null ? '' : `${fix.summary} ${describeGain(finding)}`.trim()],
    ['Alerts', proof === null ? '' : describeAlerting(proof)],
    [
      'Where',
      locations.slice(0, placesMax).map(formatLocation).join(', ') +
        (hidden > 0 ? ` and ${hidden} more` : ''),
    ],
    ['Reason', finding.accepted_because ?? ''],
  ];
  return rows.filter(([, text]) => text !== '');
}

/** Every name concerned, since a title may abbreviate them. */
export function buildNameRows({
  vhost,
  queues,
  clients,
  nodes,
  clusters,
}: JudgedFinding): readonly LabelledRow[] {
  const inVhost = vhost === null || vhost === '/' ? '' : ` in vhost ${quote(vhost)}`;
  const rows: readonly LabelledRow[] = [
    ['Clusters', clusters.length > 1 ? clusters.join(', ') : ''],
    ['Queues', queues.length === 0 ? '' : queues.map(quote).join(', ') + inVhost],
    ['Clients', clients.map(quote).join(', ')],
    ['Nodes', nodes.join(', ')],
  ];
  return rows.filter(([, text]) => text !== '');
}

export function formatSeverity({ severity }: AuditFinding): string {
  return capitalise(severity);
}

/** The name of the scenario file that reproduces the finding with this number. */
export function chooseScenarioFileName(number: number, { kind }: AuditFinding): string {
  return `${number}-${kind.replaceAll(/[^a-z\d]+/gi, '-')}.yaml`;
}
