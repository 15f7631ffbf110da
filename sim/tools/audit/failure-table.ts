/** The table of simulated failures. A row is green only if nothing that the audit knows speaks against it. */
import { type Blocks, column, paragraph, section, table, tint } from '../../output/document/blocks.ts';
import { formatOutage } from '../../output/words/outages.ts';
import { isNoticeable } from '../../analysis/result/key-metrics.ts';
import type { ScorecardColumn } from '../../analysis/scorecard/scorecard.ts';
import { capitalise, list } from '../../text/phrases.ts';
import type { AuditData } from './audit-data.ts';
import type { TriedFailure } from './audit-finding.ts';
import { groupSections } from './words.ts';

const LEGEND =
  '✓: in one run for each node, no message was lost and nothing stayed stuck. Publishers were taken to republish, unless a scenario describes them. Other clients, timing or a longer failure may end worse; "watership test --seeds 10" tries more.';

const DAMAGE_NAMES: Partial<Record<ScorecardColumn, string>> = {
  outage: 'no failover',
  not_recovered: 'clients not recovered',
  ends: 'cluster not recovered',
};

export function isSurvived({
  harmful,
  no_failover: lacksFailover,
  risks,
  damage = [],
}: TriedFailure): boolean {
  return !harmful && lacksFailover !== true && risks === undefined && damage.length === 0;
}

/** `survived, with an outage of 20 s`. `references` name its risks. */
export function describeOutcome(tried: TriedFailure, references = tried.risks ?? []): string {
  const basis = tried.assumed_queue === undefined ? '' : ` (assumed ${tried.assumed_queue} queue)`;
  return `${nameOutcome(tried)}${basis}${references.length === 0 ? '' : `: see ${list(references)}`}`;
}

function nameOutcome(tried: TriedFailure): string {
  if (tried.harmful) return 'at risk';
  const { outage, damage = [] } = tried;
  const columns = new Set([...(tried.no_failover ? (['outage'] as const) : []), ...damage]);
  const undamaged = isSurvived(tried) ? 'survived' : 'not shown to be safe';
  const name =
    columns.size === 0
      ? undamaged
      : list([...columns].map((each) => DAMAGE_NAMES[each] ?? `${each} messages`));
  const hasLength = outage !== undefined && outage.end !== 'never' && isNoticeable(outage);
  return hasLength ? `${name}, with an outage of ${formatOutage(outage)}` : name;
}

export function describeSimulatedFailures(data: AuditData): Blocks {
  return data.clusters.map(({ name, tried }) => {
    const rows = tried.map((each) => {
      const outcome = describeOutcome(each, listReferences(data, name, each));
      const unharmed = isSurvived(each) ? tint('good', `✓ ${outcome}`) : tint('unsure', `! ${outcome}`);
      return [capitalise(each.failure), [each.harmful ? tint('bad', `✗ ${outcome}`) : unharmed]];
    });
    return section(
      `Failures simulated on ${name}`,
      table([column('text'), column('text')], rows),
      tried.some(isSurvived) && paragraph([tint('muted', LEGEND)]),
    );
  });
}

/** Findings by their number. "Not checked" has the other risks, by their name. */
function listReferences(data: AuditData, cluster: string, { risks = [] }: TriedFailure): readonly string[] {
  const entries = groupSections(data)
    .flatMap((each) => each.entries)
    .filter(({ finding }) => finding.clusters.includes(cluster) && risks.includes(finding.kind));
  const numbers = entries.map(({ number }) => number).join(', ');
  return [
    ...(entries.length === 0 ? [] : [`${entries.length === 1 ? 'finding' : 'findings'} ${numbers}`]),
    ...risks.filter((kind) => !entries.some(({ finding }) => finding.kind === kind)),
  ];
}
