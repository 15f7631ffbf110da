/**
 * Finds why Kubernetes and a RabbitMQ cluster hold each other up, by picking the worst problem of the pods at a moment.
 */
import { NO_RECORD } from '../../../kernel/record-values.ts';
import type { DecisionMoment } from '../../facts/cluster/fact.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { PodHistory } from '../../facts/cluster/pod-history.ts';
import { measureOverlapUs, type Span } from '../../facts/cluster/spans.ts';
import { LONG_WAIT_US } from '../../facts/messages/accounts.ts';
import { findCrashCause } from './causes-of-shortages.ts';
import { type Cause, type CauseTraits, createCause, indexByKind } from './cause.ts';

const traits = indexByKind({
  pods_never_created: {
    identity: ['node'],
    hazard: 'KB-HAZ-1',
    rule: 'KB-2',
  },
  pod_is_no_majority: {
    identity: ['node'],
    hazard: 'KB-HAZ-2',
    rule: 'KB-2',
  },
  paused_pod_blocks: {
    identity: ['node'],
    hazard: 'KB-HAZ-3',
    rule: 'KB-2',
  },
  unready_pod_blocks: {
    identity: ['node', 'other'],
    hazard: '',
    rule: 'KB-2',
  },
  pods_without_names: {
    identity: [],
    hazard: 'KB-HAZ-4',
    rule: 'KB-9',
  },
  machine_not_given_up: {
    identity: ['node'],
    hazard: 'KB-HAZ-9',
    rule: 'KB-28',
  },
  hook_awaits_others: {
    identity: ['node'],
    hazard: 'KB-HAZ-8',
    rule: 'KB-23',
  },
  startup_probe_in_vain: {
    identity: ['node'],
    hazard: 'KB-HAZ-6',
    rule: 'KB-44',
    covers: 'failed_startup_probe',
  },
  no_room_for_pod: {
    identity: ['node'],
    hazard: 'KB-HAZ-7',
    rule: 'KB-44',
  },
  volume_in_use: {
    identity: ['node', 'other'],
    hazard: '',
    rule: 'KB-8',
  },
  volume_on_machine: {
    identity: ['node', 'other'],
    hazard: '',
    rule: 'KB-8',
  },
  liveness_probe_in_vain: {
    identity: ['node'],
    hazard: 'KB-HAZ-5',
    rule: 'KB-20',
    covers: 'failed_liveness_probe',
  },
  alarm_closes_service: {
    identity: ['node'],
    hazard: 'KB-HAZ-10',
    rule: 'KB-20',
  },
  readiness_probe_in_vain: {
    identity: ['node'],
    hazard: '',
    rule: 'KB-20',
  },
});

/** A pod whose broker no longer runs is past its hook. */
const stillTerminating: CauseTraits = {
  ...traits.hook_awaits_others,
  variant: 'still_terminating',
};

/** A pod that starts or stops for less than this is not a problem yet. */
const USUAL_US = 60_000_000;
/** States of pods that do not exist, or have no container. */
const ABSENT = ['gone', 'waiting'];

/** Pods that have not been ready for long, the longest first. */
export function listUnreadyPods({ pods }: History, untilUs: number): readonly PodHistory[] {
  return pods.all
    .filter(
      ({ troubledSinceUs: unreadySinceUs, isSurplus }) =>
        !isSurplus && unreadySinceUs !== null && untilUs - unreadySinceUs >= USUAL_US,
    )
    .toSorted((a, b) => a.troubledSinceUs! - b.troubledSinceUs!);
}

/** The periods in which a pod waited for others that Kubernetes would only create once it was ready. */
export function listPodDeadlocks(
  history: History,
): readonly { readonly span: Span; readonly cause: Cause }[] {
  return history.pods.waits.all.flatMap((wait) => {
    const { node, because, withholdsPods, awaitsTables } = wait;
    const stuck = history
      .node(node)
      .states.all.find(
        (each) => ['booting', 'paused'].includes(each.state) && measureOverlapUs(each, wait) >= LONG_WAIT_US,
      );
    if (!withholdsPods || stuck === undefined) return [];
    const ofBoot = awaitsTables ? traits.pods_never_created : traits.pod_is_no_majority;
    const why: CauseTraits = {
      ...(stuck.state === 'paused' ? traits.paused_pod_blocks : ofBoot),
      variant: 'past_pod_deadlock',
    };
    const timeUs = Math.max(stuck.fromUs, wait.fromUs);
    const cause = createCause(history, 'stuck', why, { node }, { timeUs, because });
    return { span: { fromUs: timeUs, untilUs: wait.untilUs }, cause };
  });
}

/** The reason why pods are not ready; null if all are. */
export function findPodCause(history: History, untilUs: number): Cause | null {
  const unreadyPods = listUnreadyPods(history, untilUs);
  if (unreadyPods.length === 0) return null;
  const crashed = findCrashCause(
    history,
    unreadyPods.map(({ name }) => name),
  );
  if (crashed !== null) return crashed;
  const { awaited, areNameless } = history.pods;
  const causeFor = (why: CauseTraits, pod: PodHistory, other = '', because = pod.because): Cause => {
    const { name, troubledSinceUs: unreadySinceUs } = pod;
    const moment: DecisionMoment = {
      timeUs: unreadySinceUs!,
      because: because || (history.node(name).lastOutage?.number ?? NO_RECORD),
    };
    return createCause(history, 'stuck', why, { node: name, other }, moment);
  };
  if (areNameless && unreadyPods.every(({ state }) => !ABSENT.includes(state)))
    return causeFor(traits.pods_without_names, unreadyPods[0]!);
  const lost = unreadyPods.find(({ deletion }) => deletion === 'its machine is unreachable');
  if (lost !== undefined) return causeFor(traits.machine_not_given_up, lost);
  // A pod on a machine without power runs no hook and passes no probe, whoever has deleted it since.
  for (const pod of unreadyPods.filter(({ state }) => state === 'terminating' || state === 'unready')) {
    const { outage, states } = history.node(pod.name);
    if (outage?.how === 'powered_off' && states.latest?.state === 'down')
      return causeFor(traits.machine_not_given_up, pod, '', outage.number);
  }
  const leaving = unreadyPods.find(({ state }) => state === 'terminating');
  if (leaving !== undefined)
    return causeFor(history.node(leaving.name).runs ? traits.hook_awaits_others : stillTerminating, leaving);
  const homeless = unreadyPods.find(({ state }) => state === 'waiting');
  const holder = history.pods.all.find(({ name }) => name === awaited);
  const missing = unreadyPods.find(({ state, name }) => state === 'gone' && name !== holder?.name);
  if (missing !== undefined && holder !== undefined) {
    const node = history.node(holder.name).states.latest?.state;
    if (node === 'paused') return causeFor(traits.paused_pod_blocks, holder);
    if (node === 'running') return causeFor(traits.unready_pod_blocks, holder, missing.name);
    const cause = causeFor(
      holder.awaitsTables ? traits.pods_never_created : traits.pod_is_no_majority,
      holder,
    );
    // The pod has been unready since it went down, but it waits only once it boots again.
    const downUs = Math.max(cause.timeUs, cause.fault?.timeUs ?? 0);
    const boot = history
      .node(holder.name)
      .states.all.find(({ state, fromUs }) => state === 'booting' && fromUs >= downUs);
    return { ...cause, timeUs: boot?.fromUs ?? cause.timeUs };
  }
  const killed = unreadyPods.find(({ killedUs }) => killedUs.startup !== undefined);
  if (killed !== undefined)
    return { ...causeFor(traits.startup_probe_in_vain, killed), timeUs: killed.killedUs.startup! };
  if (homeless !== undefined) {
    const { volume } = homeless;
    const ofVolume = volume?.isInUse ? traits.volume_in_use : traits.volume_on_machine;
    const cause = causeFor(volume === null ? traits.no_room_for_pod : ofVolume, homeless, volume?.machine);
    return { ...cause, timeUs: homeless.periods.latest!.fromUs };
  }
  const shot = unreadyPods.find(({ killedUs }) => killedUs.liveness !== undefined);
  if (shot !== undefined)
    return { ...causeFor(traits.liveness_probe_in_vain, shot), timeUs: shot.killedUs.liveness! };
  const unready = unreadyPods.find(({ name }) => history.node(name).runs);
  if (unready === undefined) return null;
  const alarm = history.alarms.all.find(
    ({ node, untilUs: endUs }) => node === unready.name && endUs >= untilUs,
  );
  if (alarm === undefined) return causeFor(traits.readiness_probe_in_vain, unready);
  const shortage = history.behind(alarm.because, 'shortage');
  return causeFor(traits.alarm_closes_service, unready, '', shortage?.number ?? alarm.because);
}
