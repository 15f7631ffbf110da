/**
 * Classifies the edits since a baseline. Some only add, remove or scale clients, and the others can change how a client
 * recovers.
 */
import type { ChangedSetting } from './report.ts';
import { listChangedSettings, type StoredSettings } from './settings.ts';

/** Matches the settings that only choose the seeds or judge the result, and so do not affect a run. */
const OF_THE_CHECK = /^(?:expect|seeds?)(?:[.:]|$)/;
/** Matches the path of a whole workload, or of a whole queue, exchange or binding, which a new workload may need. */
const WHOLE_ITEM = /^(?:workloads|queues|exchanges|bindings)\.(?:[^."]+|"[^"]+")$|^bindings: /;
/** The name of a workload, plain or quoted, and the rest of the path. */
const OF_WORKLOAD = /^workloads\.(?:([^."*]+)|"([^"]+)")(.*)$/s;
const OF_TRAFFIC = /\.(?:count|rate|routing_keys?)(?:[.:]|$)/;

export class ClientEdits {
  private readonly added = new Set<string>();
  private readonly edited = new Set<string>();
  private affectsAll: boolean;

  constructor(before: StoredSettings | undefined, after: StoredSettings | undefined) {
    this.affectsAll = before === undefined || after === undefined;
    for (const change of before && after ? listChangedSettings(before, after) : [])
      if (!OF_THE_CHECK.test(change.path)) this.add(change);
  }

  /**
   * True if an edit can have changed how the service with these workloads recovers. That includes a service whose
   * workloads all have new names, because a rename can hide any edit.
   */
  affects(workloads: readonly string[]): boolean {
    return (
      this.affectsAll ||
      workloads.some((name) => this.edited.has(name)) ||
      workloads.every((name) => this.added.has(name))
    );
  }

  private add({ path, was, is }: ChangedSetting): void {
    const [, plain, quoted, rest = ''] = OF_WORKLOAD.exec(path) ?? [];
    const workload = plain ?? quoted;
    if (WHOLE_ITEM.test(path) && (was === null || is === null)) {
      if (is !== null && workload !== undefined) this.added.add(workload);
    } else if (workload === undefined) this.affectsAll = true;
    else if (!OF_TRAFFIC.test(rest)) this.edited.add(workload);
  }
}
