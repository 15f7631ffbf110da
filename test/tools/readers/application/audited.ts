/** Audits small repositories without simulating anything. */
import path from 'node:path';
import { audit, type AuditRequest } from '../../../../sim/tools/audit/audit.ts';
import { type Files, repository } from '../project/repository.ts';

export function auditStatically(sources: string, request: Partial<AuditRequest> = {}) {
  return audit({ sources, budget: { experiments: 0 }, diffs: false, ...request }, { jobs: 1 });
}

/** Each place of each finding as `kind file:line`, sorted. */
export async function listMistakes(files: Files): Promise<readonly string[]> {
  const root = repository(files);
  const { findings } = await auditStatically(root);
  return findings
    .flatMap(({ kind, locations }) =>
      locations.map(({ file, line }) => `${kind} ${path.relative(root, file)}:${line}`),
    )
    .toSorted();
}

/** An audit without runs is incomplete and never passes, so this asks only whether a finding fails it. */
export async function hasFailingFinding(
  sources: string,
  request: Partial<AuditRequest> = {},
): Promise<boolean> {
  return (await auditStatically(sources, request)).findings.some(({ fails }) => fails);
}
