/** An audit as SARIF 2.1.0, for GitHub code scanning and other viewers. */
import { createHash } from 'node:crypto';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { FindingLocation } from '../../../../../analysis/result/finding.ts';
import { capitalise } from '../../../../../text/phrases.ts';
import type { AuditData } from '../../../../../tools/audit/audit-data.ts';
import type { Remark } from '../../../../../tools/audit/audit-finding.ts';
import type { JudgedFinding } from '../../../../../tools/audit/gate/gate.ts';
import { buildFindingRows, formatTitle } from '../../../../../tools/audit/words.ts';

export function formatAuditSarif(data: AuditData): string {
  const { findings, assumed, skipped, clusters, version } = data;
  const rules = [...new Set(findings.map(({ kind }) => kind))].map((kind) => ({
    id: kind,
    shortDescription: { text: capitalise(kind.replaceAll('_', ' ')) },
  }));
  const run = {
    tool: { driver: { name: 'Watership', version, rules } },
    invocations: [
      {
        executionSuccessful: clusters.length > 0,
        toolExecutionNotifications: [
          ...skipped.map((remark) => toNotification('warning', 'Not checked', remark)),
          ...assumed.map((remark) => toNotification('note', 'Assumed', remark)),
        ],
      },
    ],
    // GitHub ignores suppressions, and closes an alert only if its result is absent.
    results: findings
      .filter(({ state }) => state !== 'accepted')
      .map((finding) => toSarifResult(finding, data)),
  };
  const log = { $schema: 'https://json.schemastore.org/sarif-2.1.0.json', version: '2.1.0', runs: [run] };
  return `${JSON.stringify(log, null, 1)}\n`;
}

function toNotification(level: string, label: string, { message }: Remark) {
  return { level, message: { text: escapeSarif(`${label}: ${message}`) } };
}

function hashIdentity(identity: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(identity)).digest('hex').slice(0, 32);
}

function toSarifResult(finding: JudgedFinding, data: AuditData) {
  const { cluster, kind, key, severity, proven, state, vhost, queues, clients, nodes } = finding;
  // SARIF has fields of its own for the locations.
  const rows = buildFindingRows({ ...finding, locations: [] });
  const subject = [cluster, kind, vhost, queues.toSorted(), clients.toSorted()];
  // GitHub refuses a result without a file, and a running cluster has none.
  const file = data.clusters.find(({ name }) => name === cluster)?.files[0] ?? cluster;
  return {
    ruleId: kind,
    level: toSarifLevel(finding),
    message: {
      text: escapeSarif(
        [formatTitle(data, finding), ...rows.map(([label, text]) => `${label}: ${text}`)].join('\n'),
      ),
    },
    locations: [{ physicalLocation: toPhysicalLocation(finding.location ?? { file, line: 1 }) }],
    relatedLocations: finding.locations
      .slice(1)
      .map((place, id) => ({ id, physicalLocation: toPhysicalLocation(place) })),
    // GitHub reads only the second of these.
    partialFingerprints: {
      'watership/v1': hashIdentity(subject),
      primaryLocationLineHash: `${hashIdentity([...subject, key]).slice(0, 16)}:1`,
    },
    // SARIF wants this on all results or on none.
    ...(data.findings.some((each) => each.state === 'known') && {
      baselineState: state === 'known' ? 'unchanged' : 'new',
    }),
    properties: { cluster, severity, proven, vhost, queues, clients, nodes },
  };
}

function toSarifLevel({ severity, fails }: JudgedFinding): string {
  if (fails) return 'error';
  return severity === 'info' ? 'note' : 'warning';
}

function toPhysicalLocation({ file, line, column }: FindingLocation) {
  const relative = path.relative('.', file);
  const isInside = relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
  const uri = isInside
    ? relative.split(path.sep).map(encodeURIComponent).join('/')
    : pathToFileURL(file).href;
  return {
    artifactLocation: { uri },
    region: { startLine: line, ...(column !== undefined && { startColumn: column }) },
  };
}

/** SARIF reads `[text](target)` as a link, and `{0}` as a placeholder. Names from the cluster must stay text. */
function escapeSarif(text: string): string {
  return text.replaceAll(/[[\]]/g, String.raw`\$&`).replaceAll(/[{}]/g, '$&$&');
}
