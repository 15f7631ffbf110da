/** Converts the baselines and accepted risks of earlier releases. No other code of the audit knows their forms. */
import type { AcceptedRisk } from './accepted-risks.ts';
import type { AuditBaseline, StoredAuditBaseline } from './baseline.ts';

const RENAMED_KINDS: ReadonlyMap<string, string> = new Map([['replicas', 'two_nodes']]);

export function migrateBaseline({ rule_set: ruleSet = 1, findings }: StoredAuditBaseline): AuditBaseline {
  return {
    ruleSet,
    findings: findings.map(({ kind, key, queues, clients, ...entry }) => ({
      ...entry,
      kind: RENAMED_KINDS.get(kind) ?? kind,
      key,
      // The first rule set named only the client of a mistake in code, unless its queue was declared in full.
      queues: ruleSet === 1 && queues?.length === 0 && clients.length > 0 ? undefined : queues,
      // Version 1 stored no key, and no clients from files. An incomplete update carries its entries into version 2.
      clients: key === undefined && clients.length === 0 ? undefined : clients,
    })),
  };
}

export function migrateAcceptedRisk(risk: AcceptedRisk): AcceptedRisk {
  return { ...risk, kind: RENAMED_KINDS.get(risk.kind) ?? risk.kind };
}
