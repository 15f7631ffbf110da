/** The history of pods: their states, the pod for which the StatefulSet controller waits, and what probes did. */
import type { Journal } from '../../../kernel/journal.ts';
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { NO_RECORD, type RecordNumber } from '../../../kernel/record-values.ts';
import { podsWithheld } from '../../../world/records/announcements.ts';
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
  /** When a startup or liveness probe first ended a container since the pod was last ready. */
  killedUs: { startup?: number; liveness?: number };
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
  /** The controller left another pod uncreated meanwhile. */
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
        pod.killedUs = {};
      } else pod.troubledSinceUs ??= timeUs;
    });
    journal.on(records.volumeAwaited, ({ timeUs, node, machine, why }) => {
      getPod(node).periods.enter({ state: 'volume', fromUs: timeUs, untilUs: Infinity });
      getPod(node).volume = { machine: journal.text(machine), isInUse: journal.text(why) === 'in use' };
    });
    journal.on(records.probeFailed, ({ timeUs, node, probe }) => {
      getPod(node).killedUs[journal.text(probe) as 'startup' | 'liveness'] ??= timeUs;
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
      const awaitsTables = this.byName.get(this.awaited)?.awaitsTables === true;
      const flags = { withholdsPods: false, awaitsTables };
      this.waits.begin({ node: this.awaited, because, ...flags, fromUs: timeUs, untilUs: Infinity });
    });
    journal.on(podsWithheld, ({ timeUs, pods }) => {
      if (this.waits.latest?.untilUs === Infinity) this.waits.latest.withholdsPods = true;
      for (const pod of journal
        .text(pods)
        .split(' ')
        .map((name) => this.get(name))) {
        // A pod that was scaled down is wanted again, and one that never existed is wanted from now on.
        pod.isSurplus = false;
        pod.state = 'gone';
        pod.troubledSinceUs ??= timeUs;
      }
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
      const wait = this.waits.latest;
      if (wait?.untilUs === Infinity && wait.node === pod?.name) wait.awaitsTables = true;
    });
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
      killedUs: {},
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
