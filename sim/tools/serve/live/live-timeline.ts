/** The timelines of a live cluster so far. Counts are sampled, because the ledger dates messages only at the end. */
import type { Downtime } from '../../adapters/broker/recent-history.ts';
import type { BrokerCluster } from '../../adapters/broker/broker-cluster.ts';
import type { TimelineSketch } from '../../../../reports/sketch/counted-timeline.ts';
import type { SeriesKind } from '../../../analysis/result/result.ts';
import { capitalise, quote } from '../../../text/phrases.ts';
import { CLOSED_BY_APPLICATION } from '../gateway/client-gateway.ts';

/** The page shows this much of the past. */
const WINDOW_US = 600_000_000;
const FAULTS_MAX = 50;
const STALLS_MAX = 50;

type Totals = Readonly<Partial<Record<SeriesKind, number>>>;

export class LiveTimeline {
  private readonly counts: { readonly kind: SeriesKind; readonly atUs: number; count: number }[] = [];
  private totals: Totals = {};

  constructor(private readonly broker: BrokerCluster) {}

  /** Dates the change since the previous sample. A total falls when missing messages turn up again. */
  sample(atUs: number, totals: Totals): void {
    for (const kind of Object.keys(totals) as SeriesKind[]) {
      let change = (totals[kind] ?? 0) - (this.totals[kind] ?? 0);
      if (change > 0) this.counts.push({ kind, atUs, count: change });
      for (let nth = this.counts.length - 1; change < 0 && nth >= 0; nth -= 1) {
        const earlier = this.counts[nth]!;
        const returned = earlier.kind === kind ? Math.min(earlier.count, -change) : 0;
        earlier.count -= returned;
        change += returned;
      }
    }
    this.totals = totals;
    while ((this.counts[0]?.atUs ?? atUs) < atUs - WINDOW_US) this.counts.shift();
  }

  sketch(): TimelineSketch {
    const endUs = this.broker.nowUs;
    const fromUs = Math.max(0, endUs - WINDOW_US);
    const { nodeLanes, faults, downtimes } = this.broker.readHistorySince(fromUs);
    return {
      fromUs,
      endUs,
      counts: this.counts.filter(({ count }) => count > 0),
      nodeLanes,
      faults: faults.slice(-FAULTS_MAX).map((fault) => ({ ...fault, line: null })),
      waitBars: downtimes
        .filter(({ reason }) => reason !== CLOSED_BY_APPLICATION)
        .toSorted((a, b) => a.fromUs - b.fromUs)
        .slice(-STALLS_MAX)
        .map(buildBar),
    };
  }
}

function buildBar({ fromUs, toUs, subject, name, state }: Downtime): TimelineSketch['waitBars'][number] {
  return {
    fromUs,
    toUs,
    labels: [`${quote(name)} ${state}`, state],
    sentence: `${capitalise(subject)} ${quote(name)} was ${state}.`,
    cause: '',
    queues: [],
    clients: [],
  };
}
