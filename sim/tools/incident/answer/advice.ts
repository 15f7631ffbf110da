/** What to do about an incident now. It is given facts only: a guess must never lead anyone to restart a node. */
import { REHEARSE_RESTART } from '../../../core/public/rabbitmq.ts';
import { chooseTerm } from '../../../core/public/versions.ts';
import { list } from '../../../core/public/wording.ts';
import { findBriefVisits } from '../evidence/brief-visits.ts';
import { type Absence, type LoggedFact, ownEnds } from '../evidence/evidence.ts';
import type { NameShortener } from '../faults/fault-words.ts';

/** A split-brain that Mnesia reported and no restart has ended. */
export interface OpenSplitBrain {
  /** Empty if there is none. */
  readonly sides: readonly (readonly string[])[];
  readonly hasAutoheal: boolean;
}

/** What has not come back to normal when the logs end. Nodes have their short names. */
export interface OpenMatters {
  readonly missing: readonly { readonly node: string; readonly state: LastNodeState }[];
  readonly split: OpenSplitBrain;
  readonly alarms: readonly { readonly node: string; readonly resource: string }[];
}

export function findOpenMatters(
  facts: readonly LoggedFact[],
  all: readonly LoggedFact[],
  absences: readonly Absence[],
  split: OpenSplitBrain,
  short: NameShortener,
): OpenMatters {
  const isRemoved = (node: string): boolean =>
    all.some(({ kind, peer }) => kind === 'member_removed' && peer === node);
  const looping = findBriefVisits(absences, all).map(({ node }) => node);
  return {
    missing: absences
      .filter(({ node, back }) => back === null && !isRemoved(node))
      .map(({ node }) => ({
        node: short(node),
        state: looping.includes(node) ? 'looping' : findFinalState(node, all),
      })),
    split: { ...split, sides: split.sides.map((side) => side.map(short)) },
    alarms: listOpenAlarms(facts, absences).map(({ peer, detail }) => ({
      node: short(peer),
      resource: detail,
    })),
  };
}

export function isOver({ missing, split, alarms }: OpenMatters): boolean {
  return missing.length === 0 && split.sides.length < 2 && alarms.length === 0;
}

/** Empty if all is well again. */
export function advise({ missing, split, alarms }: OpenMatters, release: string | undefined): string {
  const names = (...states: LastNodeState[]): string =>
    list(missing.flatMap(({ node, state }) => (states.includes(state) ? node : [])).toSorted());
  const failed = names('failed');
  const ended = names('ended', 'failed');
  const waiting = names('waiting');
  const lost = names('unknown');
  const vanishing = names('looping');
  return [
    vanishing &&
      `Look for "BOOT FAILED" or a kill in the logs of ${vanishing}; on Kubernetes, use "kubectl logs --previous".`,
    ended &&
      `Start ${ended}, unless "${chooseTerm(release, 'rabbitmq-diagnostics check_running')}" shows that this has been done.`,
    failed && `The last start of ${failed} failed, so fix that error first.`,
    (waiting || lost) && 'Check "rabbitmqctl cluster_status".',
    waiting && `The partition handling starts ${waiting} again by itself once the other nodes are reachable.`,
    lost &&
      `If it does not list ${lost} as running, read the log and check the host there, and test port 25672 in both directions.`,
    split.sides.length > 1 && adviseOnSplit(split),
    ...alarms.map(({ node, resource }) =>
      resource === 'memory'
        ? `If the alarm is still on, let consumers drain the queues on ${node}, or add memory.`
        : `If the alarm is still on, free disk space on ${node}, but not in its data directory.`,
    ),
  ]
    .filter(Boolean)
    .join(' ');
}

/** `waiting`: the partition handling has stopped RabbitMQ, and will start it again. */
type LastNodeState = 'waiting' | 'ended' | 'failed' | 'looping' | 'unknown';

function findFinalState(node: string, facts: readonly LoggedFact[]): LastNodeState {
  let state: LastNodeState = 'unknown';
  for (const { kind, detail } of facts.filter((fact) => fact.node === node)) {
    // The partition handling asks RabbitMQ to stop, too, but leaves the VM running.
    const isOwnStop: boolean = state === 'waiting' && kind === 'stop_requested' && detail === '';
    if (kind === 'started') state = 'unknown';
    else if (kind === 'boot_failed') state = 'failed';
    else if (kind === 'paused' || kind === 'autoheal_restart') state = 'waiting';
    else if (ownEnds.includes(kind) && !isOwnStop && state !== 'failed') state = 'ended';
  }
  return state;
}

/** Where to look for the cause of an incident that is over; empty if the logs leave no question. */
export function suggestFollowUp(facts: readonly LoggedFact[]): string {
  const has = (...kinds: LoggedFact['kind'][]): boolean => facts.some(({ kind }) => kinds.includes(kind));
  if (has('unclean_end', 'killed'))
    return 'Look for the cause in "dmesg -T", the journal and "erl_crash.dump" on the host, or in "kubectl describe pod".';
  return has('timed_out', 'disconnected', 'partition_reported') && !has('stop_requested')
    ? 'Check "rabbitmqctl cluster_status", and the network and host metrics of these nodes for that time.'
    : '';
}

function adviseOnSplit({ sides, hasAutoheal }: OpenSplitBrain): string {
  const named = sides.map((side) => list(side)).join(' | ');
  const next = hasAutoheal
    ? 'Autoheal is on, and restarts the losing side by itself once every member is reachable. If the partitions remain, look for a member that is down, and for later "Autoheal" lines in the logs of all nodes.'
    : REHEARSE_RESTART;
  return `Check whether "rabbitmqctl cluster_status" still lists partitions (${named}). ${next}`;
}

function listOpenAlarms(facts: readonly LoggedFact[], absences: readonly Absence[]): readonly LoggedFact[] {
  const latest = new Map<string, LoggedFact>();
  for (const fact of facts)
    if (fact.kind.startsWith('alarm')) latest.set(`${fact.peer} ${fact.detail}`, fact);
  return [...latest.values()].filter(
    ({ kind, peer, fromMs }) =>
      kind === 'alarm_set' && !absences.some(({ node, since }) => node === peer && since.toMs > fromMs),
  );
}
