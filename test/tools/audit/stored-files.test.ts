// Promise: the baselines and accepted risks of earlier releases open whole.
import { appendFileSync, cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { AuditFinding } from '../../../sim/tools/audit/audit-finding.ts';
import { readAcceptedRisks } from '../../../sim/tools/audit/gate/accepted-risks.ts';
import { formatAuditBaseline, isKnown, readAuditBaseline } from '../../../sim/tools/audit/gate/baseline.ts';
import { auditStatically, hasFailingFinding } from '../readers/application/audited.ts';
import { repository } from '../readers/project/repository.ts';

const STORED = 'test/app/cli/released/2.8.0/wrappers';
const baseline = `${STORED}-baseline.json`;

const store = (text: string): string => path.join(repository({ stored: text }), 'stored');

test('a baseline of 2.8.0 keeps its entries and its rule set', () => {
  const { findings } = JSON.parse(readFileSync(baseline, 'utf8')) as { findings: object[] };
  expect(readAuditBaseline(baseline)).toEqual({ ruleSet: 4, findings });
});

test('what 2.8.0 could not read fails its baseline until an update, and so does a later edit', async () => {
  const root = repository({});
  cpSync(STORED, root, { recursive: true });
  const first = await auditStatically(root, { baseline });
  expect(first.findings.some(({ fails }) => fails)).toBe(true);
  const updated = store(first.baseline);
  expect(await hasFailingFinding(root, { baseline: updated })).toBe(false);
  appendFileSync(path.join(root, 'play/site.yml'), '        persistence: { storage: 0 }\n');
  expect(await hasFailingFinding(root, { baseline: updated })).toBe(true);
});

test('what version 1 did not record stays unknown, also after its entries were written again', () => {
  const entry = { cluster: 'mq', severity: 'warning', proven: false, vhost: null, queues: [], nodes: ['a'] };
  const findings = [{ ...entry, kind: 'replicas', clients: [] }];
  const read = readAuditBaseline(store(JSON.stringify({ watership_audit_baseline: 1, findings })));
  expect(read).toStrictEqual({
    ruleSet: 1,
    findings: [{ ...entry, kind: 'two_nodes', key: undefined, clients: undefined }],
  });
  expect(readAuditBaseline(store(formatAuditBaseline(read.findings))).findings).toStrictEqual(read.findings);
});

test('a mistake whose queues rule set 1 did not record stays known after an incomplete update', () => {
  const entry = {
    cluster: 'mq',
    kind: 'auto_ack',
    key: null,
    severity: 'warning',
    proven: false,
    vhost: '/',
    nodes: [],
  } as const;
  const findings = [{ ...entry, queues: [], clients: ['mail.js'] }];
  const carried = readAuditBaseline(
    store(JSON.stringify({ watership_audit_baseline: 2, findings })),
  ).findings;
  const examined = { ...entry, queues: ['bills'], clients: ['billing.js'] };
  const updated = readAuditBaseline(store(formatAuditBaseline([examined, ...carried]))).findings;
  const isKnownIn = (client: string): boolean => {
    const finding = { ...entry, queues: ['letters'], clients: [client] } as unknown as AuditFinding;
    return isKnown(finding, updated, [finding], new Set(['mail.js', 'billing.js']));
  };
  expect(isKnownIn('mail.js')).toBe(true);
  expect(isKnownIn('billing.js')).toBe(false);
});

test('an accepted risk gets the present name of its kind', () => {
  const file = store('accepted: [{ kind: replicas, reason: Known. }, { kind: auto_ack, reason: Known. }]');
  expect(readAcceptedRisks(file).map(({ kind }) => kind)).toEqual(['two_nodes', 'auto_ack']);
});
