/** Findings and results of an audit for tests that need no simulation. */
import { buildAuditAnswer } from '../../../sim/tools/audit/answer.ts';
import type { AuditData } from '../../../sim/tools/audit/audit-data.ts';
import type {
  AuditedCluster,
  AuditFinding,
  AuditExamination,
} from '../../../sim/tools/audit/audit-finding.ts';
import { type Gate, judge } from '../../../sim/tools/audit/gate/gate.ts';

export const openGate: Gate = { failOn: 'warning', accepted: [], baseline: null };

export const bakery: AuditedCluster = {
  name: 'bakery',
  source: 'snapshot',
  version: '4.2.5',
  nodes: ['oven1', 'oven2', 'oven3'],
  queues: 4,
  clients: 5,
  files: [],
  location: null,
  production: null,
  tried: [
    { failure: 'a node is killed', harmful: false, outage_s: 0 },
    { failure: 'a client crashes', harmful: true, outage_s: 0 },
  ],
};

export function observed(fields: Partial<AuditFinding> = {}): AuditFinding {
  return {
    feature: 'audit',
    kind: 'growing_queue',
    status: 'failed',
    key: null,
    locations: [],
    severity: 'warning',
    cluster: 'bakery',
    title: 'Nobody consumes from "crumbs"',
    message: 'It grows by 9 messages/s.',
    proven: false,
    proof: null,
    vhost: '/',
    queues: ['crumbs'],
    clients: [],
    nodes: [],
    location: null,
    hazard: null,
    evidence: [],
    fix: null,
    ...fields,
  };
}

export function proven(fields: Partial<AuditFinding> = {}, lost = 35): AuditFinding {
  return observed({
    kind: 'auto_ack',
    severity: 'critical',
    title: 'Consumer "baker" acknowledges automatically',
    message: 'The broker forgets a message as soon as it is sent.',
    proven: true,
    proof: {
      trigger: 'it crashes',
      cost: { text: `${lost} confirmed messages lost`, amount: lost, unit: 'confirmed_messages' },
      cost_with_fix: { text: 'none lost', amount: 0, unit: 'confirmed_messages' },
      scenario: 'name: bakery\n',
      alerting: { noticed: false, alerts: [] },
    },
    queues: ['loaves'],
    clients: ['baker'],
    location: { file: 'deploy/my queues.yaml', line: 12 },
    locations: [{ file: 'deploy/my queues.yaml', line: 12 }],
    fix: {
      summary: 'Acknowledge after the work.',
      lines: [{ place: 'clients', text: 'noAck: false' }],
      tested: true,
    },
    ...fields,
  });
}

export function sampleAudit(fields: Partial<AuditExamination> = {}, gate: Partial<Gate> = {}): AuditData {
  const examination: AuditExamination = {
    clusters: [bakery],
    findings: [observed(), proven()],
    assumed: [{ cluster: 'bakery', kind: 'failover', message: 'Clients fail over.', location: null }],
    skipped: [{ cluster: 'bakery', kind: 'alerts', message: 'No alert rules were given.', location: null }],
    runs: 12,
    cut_short: false,
    ...fields,
  };
  const findings = judge(examination.findings, { ...openGate, ...gate }, examination.clusters);
  const passed = !findings.some(({ fails }) => fails);
  return {
    ...examination,
    version: '1.0.0',
    passed,
    undecided: false,
    incomplete: false,
    questions: [],
    answer: buildAuditAnswer(examination, findings),
    findings,
  };
}
