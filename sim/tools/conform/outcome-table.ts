/** The shares of outcomes, real beside simulated. */
import { type Blocks, column, group, table } from '../../output/document/blocks.ts';
import { isUnreached, isWithinInterval, type ComparedShare } from './conformance/outcome.ts';

const HEADINGS = ['outcome', 'real', '95% interval', 'simulated', 'verdict'];

export function describeOutcomeShares(shares: readonly ComparedShare[]): Blocks {
  const cells = shares.map((share) => {
    const { outcome, realRuns, repeats, interval, simulatedRuns, seeds } = share;
    return [
      outcome,
      `${realRuns} of ${repeats}`,
      `${toPercent(interval.from)}..${toPercent(interval.to)}%`,
      `${simulatedRuns} of ${seeds} (${toPercent(simulatedRuns / seeds)}%)`,
      formatShareVerdict(share),
    ];
  });
  const columns = HEADINGS.map((heading) => column('text', heading));
  return [group(table(columns, cells))];
}

function formatShareVerdict(share: ComparedShare): string {
  if (isUnreached(share)) return 'UNREACHED';
  return isWithinInterval(share) ? 'within the interval' : 'outside the interval';
}

function toPercent(share: number): number {
  return Math.round(share * 100);
}
