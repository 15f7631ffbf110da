/** Compares the outages of each workload under the added faults with those of a baseline. */
import { SECOND_US } from '../../time.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import { formatSeconds, quote } from '../../text/phrases.ts';
import { type AddedFaultKind, addedFaultKinds, findFaultScope } from '../../scenario/results.ts';
import { addedFaultNames, formatFaultId } from '../survival/index.ts';
import type { BaselineShortfall, Resilience, SurvivalReport } from './report.ts';

/** Timing alone can add two thirds to a wait: a silent node is noticed after 0.75 to 1.25 times `net_ticktime`. */
const GROWTH_MAX = 0.75;

interface LongerOutage {
  readonly name: string;
  readonly kind: AddedFaultKind;
  readonly was: number;
  readonly is: number;
  /** False if `was` is only an upper bound. */
  readonly isOwn: boolean;
}

function compareOutages(
  { outages: before = {}, deduplicates: consumers, latencies }: Resilience,
  { resilience: { outages: after = {} } }: SurvivalReport,
  rename: (workload: string) => string,
): readonly LongerOutage[] {
  return Object.entries(before).flatMap(([old, own]) => {
    const name = rename(old);
    // Chance decides which of its clients a proxy sends to the faulty node, and whether a message is due during a fault
    // for a consumer without regular traffic, such as that of a dead-letter queue.
    const isQuiet = Object.hasOwn(consumers, old) && !Object.hasOwn(latencies, old);
    const sharesProxy = ({ proxies }: typeof own): boolean =>
      proxies.some((proxy) => own.proxies.includes(proxy));
    return addedFaultKinds.flatMap((kind) => {
      // The outage is compared with the longest in this group. Sharing a proxy does not count if the proxy itself
      // fails, because that hits all of its clients.
      const group = Object.values(before).filter(
        (other) => other === own || isQuiet || (findFaultScope(kind) !== 'any_proxy' && sharesProxy(other)),
      );
      const is = after[name]?.seconds[kind];
      if (is === undefined || own.seconds[kind] === undefined) return [];
      const was = Math.max(...group.map(({ seconds }) => seconds[kind] ?? 0));
      const noise = GROWTH_MAX * Math.max(was, LONG_DELAY_US / SECOND_US);
      return is > was + noise ? { name, kind, was, is, isOwn: was === own.seconds[kind] } : [];
    });
  });
}

/** Only the longest of those that grew: the clients behind a publisher wait with it, and a cell explains no other. */
export function listLongerOutages(
  before: Resilience,
  survival: SurvivalReport,
  rename: (workload: string) => string,
): readonly BaselineShortfall[] {
  return compareOutages(before, survival, rename)
    .toSorted((a, b) => b.is - a.is)
    .slice(0, 1)
    .map(({ name, kind, was, is, isOwn }) => {
      const cell = survival.cells.find(({ fault, outages }) => fault === kind && outages?.[name] === is);
      const former = isOwn ? formatSeconds(was) : `at most ${formatSeconds(was)}`;
      return {
        kind: 'resilience',
        was,
        is,
        text: `Under the fault "${addedFaultNames[kind]}", client ${quote(name)} waits ${formatSeconds(is)} (was ${former})`,
        ...(cell && { cell: citeCell(cell, is) }),
      };
    });
}

/** A cell has only the cause of its longest outage, which may be that of another client. */
function citeCell(cell: SurvivalReport['cells'][number], seconds: number): BaselineShortfall['cell'] {
  const { fault: kind, node, replay, outage_cause: why, scorecard } = cell;
  const isExplained = why !== undefined && scorecard?.outage.seconds === seconds;
  return { fault: formatFaultId({ kind, node }), replay, ...(isExplained && { why }) };
}
