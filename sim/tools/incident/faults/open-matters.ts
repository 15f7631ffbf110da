/** What has not come back to normal when the logs end. */
import { findBriefVisits } from '../evidence/brief-visits.ts';
import { type Absence, type LoggedFact, ownEnds } from '../evidence/evidence.ts';
import type { NameShortener } from './fault-words.ts';

/** A split-brain that Mnesia reported and no restart has ended. */
export interface OpenSplitBrain {
  /** Empty if there is none. */
  readonly sides: readonly (readonly string[])[];
  readonly hasAutoheal: boolean;
}

/** Nodes have their short names. */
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

/** `waiting`: the partition handling has stopped RabbitMQ, and will start it again. */
export type LastNodeState = 'waiting' | 'ended' | 'failed' | 'looping' | 'unknown';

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

function listOpenAlarms(facts: readonly LoggedFact[], absences: readonly Absence[]): readonly LoggedFact[] {
  const latest = new Map<string, LoggedFact>();
  for (const fact of facts)
    if (fact.kind.startsWith('alarm')) latest.set(`${fact.peer} ${fact.detail}`, fact);
  return [...latest.values()].filter(
    ({ kind, peer, fromMs }) =>
      kind === 'alarm_set' && !absences.some(({ node, since }) => node === peer && since.toMs > fromMs),
  );
}
