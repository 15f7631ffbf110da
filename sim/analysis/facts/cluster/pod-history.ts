/** The history of pods: their states, the pod for which the StatefulSet controller waits, and what probes did. */
import type { Journal } from '../../../kernel/journal.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { waitingForTables } from '../../../world/records/cluster.ts';
import * as records from '../../../world/records/pods.ts';
import { type Span, Spans, StateSpans } from './spans.ts';

export interface PodPeriod extends Span {
  readonly state: records.PodState | 'volume';
}

export interface PodHistory {
  readonly name: string;
  state: records.PodState;
  /** Its states since the first change. `volume`: it is `waiting` for its volume. */
  readonly periods: StateSpans<PodPeriod>;
  /** The reason for which the pod is `terminating`; null in other states. */
  deletion: records.PodDeletion | null;
  /** True: the set has become smaller, and wants no such pod anymore. */
  isSurplus: boolean;
  /** Time since which the pod has not been ready; null while it is ready. */
  troubledSinceUs: number | null;
  /** The number of the record behind the pod's latest change of state that had a recorded cause. */
  because: RecordNumber;
  /** Number of containers that a startup or liveness probe has ended since the pod was last ready. */
  readonly killedBy: { startup: number; liveness: number };
  /** The machine with the volume for which the pod waits; null if the pod waits for none. */
  volume: { readonly machine: string; readonly isInUse: boolean } | null;
  /** True if its node has waited for Mnesia tables since the pod was last ready. A restart does not end that. */
  awaitsTables: boolean;
}

/** A pod's zone was partitioned from the others. `because` is the step, whose span this is. */
export interface ZonePartition {
  readonly node: string;
  readonly zone: string;
  readonly because: RecordNumber;
}

/** The controller waited for this pod to become ready. */
interface PodWait extends Span {
  readonly node: string;
  /** The `because` of the awaited pod when the wait began. */
  readonly because: RecordNumber;
  /** Another pod did not exist meanwhile. */
  withholdsPods: boolean;
  awaitsTables: boolean;
}

const ZONE_PARTITIONS_MAX = 1_000;

export class PodHistories {
  readonly zonePartitions: ZonePartition[] = [];
  private readonly byName = new Map<string, PodHistory>();
  /** The pod for which the controller waits; null if it waits for none. */
  awaited: string | null = null;
  readonly waits = new Spans<PodWait>();
  /** True: no pod is ready, and so none has a name that others could look up (KB-9). */
  areNameless = false;
  /** The records of the steps whose rolling update has replaced a pod. */
  readonly rollouts = new Set<RecordNumber>();

  constructor(journal: Journal) {
    const getPod = (name: number): PodHistory => this.get(journal.text(name));
    journal.on(records.podState, ({ timeUs, node, state, why, because }) => {
      const pod = getPod(node);
      pod.state = journal.text(state) as records.PodState;
      pod.periods.enter({ state: pod.state, fromUs: timeUs, untilUs: Infinity });
      pod.deletion = pod.state === 'terminating' ? (journal.text(why) as records.PodDeletion) : null;
      pod.because = because || pod.because;
      if (pod.deletion === 'rolling update') this.rollouts.add(pod.because);
      if (pod.state !== 'unready') pod.volume = null;
      if (pod.state === 'ready') pod.awaitsTables = false;
      if (pod.state === 'terminating') pod.isSurplus = pod.deletion === 'scaled down';
      if (pod.state === 'waiting') pod.isSurplus = false;
      if (pod.state === 'ready') {
        pod.troubledSinceUs = null;
        pod.killedBy.startup = 0;
        pod.killedBy.liveness = 0;
      } else pod.troubledSinceUs ??= timeUs;
      this.updateWait();
    });
    journal.on(records.volumeAwaited, ({ timeUs, node, machine, why }) => {
      getPod(node).periods.enter({ state: 'volume', fromUs: timeUs, untilUs: Infinity });
      getPod(node).volume = { machine: journal.text(machine), isInUse: journal.text(why) === 'in use' };
    });
    journal.on(records.probeFailed, ({ node, probe }) => {
      getPod(node).killedBy[journal.text(probe) as 'startup' | 'liveness'] += 1;
    });
    journal.on(records.zonePartitioned, ({ node, zone, because }) => {
      if (this.zonePartitions.length >= ZONE_PARTITIONS_MAX) this.zonePartitions.shift();
      this.zonePartitions.push({ node: journal.text(node), zone: journal.text(zone), because });
    });
    journal.on(records.podAwaited, ({ timeUs, node, until }) => {
      this.endWait(timeUs);
      this.awaited = journal.text(node);
      if (journal.text(until) === 'gone') return;
      const because = this.byName.get(this.awaited)?.because ?? NO_RECORD;
      const flags = { withholdsPods: false, awaitsTables: false };
      this.waits.begin({ node: this.awaited, because, ...flags, fromUs: timeUs, untilUs: Infinity });
      this.updateWait();
    });
    journal.on(records.podsComplete, ({ timeUs }) => {
      this.endWait(timeUs);
      this.awaited = null;
    });
    journal.on(records.podsNameless, ({ ready }) => {
      this.areNameless = ready === 0;
    });
    journal.on(waitingForTables, ({ node }) => {
      const pod = this.byName.get(journal.text(node));
      if (pod !== undefined) pod.awaitsTables = true;
      this.updateWait();
    });
  }

  private updateWait(): void {
    const wait = this.waits.latest;
    if (wait?.untilUs !== Infinity) return;
    wait.withholdsPods ||= this.all.some(
      (pod) => pod.state === 'gone' && !pod.isSurplus && pod.name !== wait.node,
    );
    wait.awaitsTables ||= this.byName.get(wait.node)?.awaitsTables === true;
  }

  private endWait(timeUs: number): void {
    if (this.waits.latest?.untilUs === Infinity) this.waits.latest.untilUs = timeUs;
  }

  private get(name: string): PodHistory {
    return getOrInsert(this.byName, name, () => ({
      name,
      state: 'ready',
      periods: new StateSpans(),
      deletion: null,
      isSurplus: false,
      troubledSinceUs: null,
      because: NO_RECORD,
      killedBy: { startup: 0, liveness: 0 },
      volume: null,
      awaitsTables: false,
    }));
  }

  listPeriods(name: string): readonly PodPeriod[] {
    return this.byName.get(name)?.periods.all ?? [];
  }

  /** Pods that have changed their state at least once. */
  get all(): readonly PodHistory[] {
    return [...this.byName.values()];
  }
}
