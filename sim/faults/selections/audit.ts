/** The faults with which the rules of `audit` prove their findings. */
import { SECOND_US } from '../../time.ts';
import { formatSeconds } from '../../text/phrases.ts';
import type { Data } from '../../scenario/text/document.ts';
import {
  computeDetectionUs,
  crashConsumers,
  cutOffZone,
  hangConsumers,
  isolateNode,
  killCluster,
  killNode,
  powerOffNode,
  wipeDisk,
} from '../catalog.ts';
import { chainFaults, type Fault } from '../fault.ts';
import { REBOOT_US } from '../pod-catalog.ts';

export interface TrialFailure extends Fault {
  /** The kind of failure, without names, under which an audit lists what it tried. */
  readonly label: string;
}

/** A node, and what to call it in a finding: files do not say where a queue lives. */
export interface Target {
  readonly node: string;
  readonly words: string;
}

interface AuditedNodes {
  readonly nodes: readonly string[];
  readonly netTicktimeSeconds: number;
}

/** The time that a supervisor or an operator takes to bring a node back. */
const DOWNTIME_S = 15;
/** How far consumers are behind when a failure needs messages in the queue. */
export const LAG_S = 10;

/** The names of the faults that `survives` has too. */
export const LABELS = {
  kill: 'a node is killed and restarts',
  power_off: 'a node loses power',
  freeze: 'a node freezes',
  isolate: 'a network partition isolates a node',
  rolling_restart: 'a rolling restart',
  consumer_crash: 'a consumer crashes',
  zone_cut_off: 'a zone is unreachable',
} as const;

function addLabel(fault: Fault, label: string, words: string): TrialFailure {
  return { ...fault, label, words };
}

/** The words end with the duration. */
function addTimedLabel(fault: Fault, label: string, words: string): TrialFailure {
  return addLabel(fault, label, `${words} ${formatSeconds(fault.lastsUs / SECOND_US)}`);
}

export function killed({ node, words }: Target, downS = DOWNTIME_S): TrialFailure {
  const fault = killNode(node, downS * SECOND_US);
  return addTimedLabel(fault, LABELS.kill, `${words} is killed and restarts after`);
}

export function powerLoss({ node, words }: Target): TrialFailure {
  const fault = powerOffNode(node, DOWNTIME_S * SECOND_US);
  return addTimedLabel(fault, LABELS.power_off, `${words} loses power for`);
}

export function nodeLost({ node, words }: Target): TrialFailure {
  const what = 'is lost with its data directory';
  return addLabel(wipeDisk(node), `a node ${what}`, `${words} ${what}`);
}

export function clusterRestart(nodes: readonly string[]): TrialFailure {
  return { ...killCluster(nodes, DOWNTIME_S * SECOND_US), label: 'the whole cluster restarts' };
}

function computeSilenceUs({ netTicktimeSeconds }: AuditedNodes): number {
  return computeDetectionUs({ netTicktimeUs: netTicktimeSeconds * SECOND_US }, DOWNTIME_S * SECOND_US);
}

export function partitioned(cluster: AuditedNodes, { node, words }: Target): TrialFailure {
  const fault = isolateNode(node, cluster.nodes, computeSilenceUs(cluster));
  return addTimedLabel(fault, LABELS.isolate, `a network partition isolates ${words} for`);
}

export function zoneUnreachable(zone: string, forUs = REBOOT_US): TrialFailure {
  return addTimedLabel(cutOffZone(zone, forUs), LABELS.zone_cut_off, `zone "${zone}" is unreachable for`);
}

/** The consumers hang from `beforeS` before the failure until just after its start. */
function hangBefore(consumers: Data, beforeS: number, then: TrialFailure): TrialFailure {
  const beforeUs = beforeS * SECOND_US;
  return chainFaults(hangConsumers(consumers, beforeUs + SECOND_US), beforeUs, then, then.words);
}

/** A crash rarely comes out of the blue: the process first runs out of memory or waits for a dependency. */
export function consumerCrashes(consumers: Data, who = 'a consumer', waitS = LAG_S): TrialFailure {
  const words = `${who} stalls for ${formatSeconds(waitS)} and then crashes`;
  return hangBefore(consumers, waitS, addLabel(crashConsumers(consumers, 0), LABELS.consumer_crash, words));
}

/** The same failure while the queue holds the messages of the last seconds. */
export function whileBehind(consumers: Data, then: TrialFailure): TrialFailure {
  const words = `${then.words}, while consumers are ${formatSeconds(LAG_S)} behind`;
  return hangBefore(consumers, LAG_S, { ...then, words });
}
