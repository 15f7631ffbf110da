/**
 * Compares simulated runs with the figures of real ones. Each scenario of this folder ran twice on three real nodes,
 * with MQTT.js, stompit and rhea as its clients.
 */
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';

export interface ProtocolCounts {
  readonly confirmed_lost: number;
  readonly unconfirmed_lost: number;
  readonly duplicated: number;
  readonly drained: number;
  /** In seconds. */
  readonly longest_without_confirm: number;
  readonly partitioned: number;
}

export function measureCounts({ workloads }: Scenario, result: RunResult): ProtocolCounts {
  const { messages, work, nodes, by_workload: byWorkload } = result;
  // MQTT.js accepts every message, so the recordings count those that it never sent as lost.
  const buffering = workloads.filter((each) => 'buffersWhileDisconnected' in each).map(({ name }) => name);
  const held = work.groups.filter(
    ({ reason, publishers }) => reason === 'unsent' && publishers.every((name) => buffering.includes(name)),
  );
  return {
    confirmed_lost: messages.confirmed_lost,
    unconfirmed_lost: held.reduce((sum, group) => sum + group.messages, messages.unconfirmed_lost),
    duplicated: messages.duplicated,
    drained: messages.drained,
    longest_without_confirm: Math.max(
      ...Object.values(byWorkload).map((each) => each.longest_without_confirm ?? 0),
    ),
    partitioned: Number(Object.values(nodes).some(({ partitions }) => partitions.length > 0)),
  };
}

/** The figures that are not within 25 %, 5 s or 25 messages. Whether anything was lost must agree exactly. */
export function listMisses(real: ProtocolCounts, simulated: ProtocolCounts): readonly string[] {
  return (Object.keys(real) as (keyof ProtocolCounts)[]).filter((name) => {
    const [one, other] = [real[name], simulated[name]];
    const isExact = name === 'partitioned' || name.endsWith('_lost');
    if (isExact && one > 0 !== other > 0) return true;
    return Math.abs(one - other) > Math.max(one / 4, name === 'longest_without_confirm' ? 5 : 25);
  });
}
