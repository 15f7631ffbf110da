/** Which differences between runs are large enough to change a setup for. Mere noise is the scorecard's business. */
import { compareScorecards } from '../analysis/scorecard/compare-scorecards.ts';
import { countColumns, type Scorecard, type ScorecardColumn } from '../analysis/scorecard/scorecard.ts';

/** In the columns that this does not name, one message is worth a change. */
const WORTH = {
  share: 0.25,
  outageS: 10,
  halvedOutageS: 4,
  refusedShare: 0.01,
  duplicatesShare: 0.05,
  messages: 25,
  /** Of a run with few messages. */
  messagesShare: 0.15,
};

/** The columns in which one run is better than another by enough to change a setup for it. */
export function listGains(
  before: Scorecard,
  after: Scorecard,
  messages: number,
  leastHalvedS = WORTH.halvedOutageS,
): readonly ScorecardColumn[] {
  const isWorthwhile = (from: number, to: number, least = 1): boolean =>
    from - to >= Math.max(least, WORTH.share * from);
  return compareScorecards([before], [after]).better.filter((column) => {
    switch (column) {
      case 'ends':
        return true;
      // Only their author knows who should get these messages.
      case 'unroutable':
        return false;
      case 'outage':
        return (
          before.outage.end === 'never' ||
          isHalved(before.outage.seconds, after.outage.seconds, leastHalvedS) ||
          isWorthwhile(before.outage.seconds, after.outage.seconds, WORTH.outageS)
        );
      case 'refused':
      case 'duplicates': {
        const few = Math.min(WORTH.messages, WORTH.messagesShare * messages);
        return isWorthwhile(before[column], after[column], Math.max(few, WORTH[`${column}Share`] * messages));
      }
      default:
        return isWorthwhile(before[column], after[column]);
    }
  });
}

/** The columns in which a run has enough impact to change a setup for it. */
export function listImpacts(run: Scorecard, messages: number): readonly ScorecardColumn[] {
  const none = Object.fromEntries(countColumns.map((column) => [column, 0]));
  return listGains(run, { ...run, ...none, outage: { seconds: 0, end: 'recovered' }, ends: [] }, messages);
}

/** `least` is the smallest gain that counts; by default that for a wait in seconds. */
export function isHalved(from: number, to: number, least = WORTH.outageS): boolean {
  return from - to >= Math.max(least, to);
}
