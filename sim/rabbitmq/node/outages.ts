/**
 * Writes the outages of one node into the journal. The record of an outage comes before the records of everything that
 * ends with the outage, so that these can refer to it. An outage lasts until the application runs again.
 */
import type { Journal } from '../../kernel/journal.ts';
import { NO_RECORD, type RecordNumber } from '../../kernel/record-values.ts';
import { outageBegan, type OutageKind } from '../../world/records/cluster.ts';
import type { Circumstances } from '../../world/records/circumstances.ts';
import type { NodeName } from '../../world/records/names.ts';

export class NodeOutages {
  private beforeFreeze = NO_RECORD;

  constructor(
    private readonly journal: Journal,
    private readonly node: NodeName,
    private readonly circumstances: Circumstances,
  ) {}

  /**
   * Begins an outage and returns its record. `because` is the scenario step that causes it; `NO_RECORD` if the node
   * acts by itself.
   */
  begin(kind: OutageKind, because = NO_RECORD): RecordNumber {
    const { circumstances } = this;
    circumstances.forcedBoot = NO_RECORD;
    const cause = because || this.ownReasonFor(kind);
    circumstances.outage = this.journal.record(outageBegan, {
      node: this.node,
      kind,
      within: circumstances.outage,
      because: cause,
    });
    return circumstances.outage;
  }

  /** The record that explains why a node stops itself: a lost peer for a pause, a partition for autoheal. */
  private ownReasonFor(kind: OutageKind): RecordNumber {
    if (kind === 'paused') return this.circumstances.lostPeer;
    return kind === 'autoheal' ? this.circumstances.partition : NO_RECORD;
  }

  /** Ends the outage, because the node serves clients again. */
  end(): void {
    this.circumstances.outage = NO_RECORD;
  }

  freeze(because: RecordNumber): void {
    this.beforeFreeze = this.circumstances.outage;
    this.begin('frozen', because);
  }

  unfreeze(): void {
    this.circumstances.outage = this.beforeFreeze;
  }
}
