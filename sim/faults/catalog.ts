/**
 * The usual faults of hosts, links and clients. `selections/` says which of them each command tries, and for how long.
 */
import { SECOND_US } from '../time.ts';
import { formatSeconds, list } from '../text/phrases.ts';
import type { Tried } from '../scenario/chaos/verb.ts';
import { verbs } from '../scenario/chaos/verbs.ts';
import type { Scenario } from '../scenario/model.ts';
import type { Data } from '../scenario/text/document.ts';
import { formatTime } from '../scenario/units.ts';
import {
  appendDuration,
  type Fault,
  type UsualFaultKind,
  type FaultNames,
  type FaultStep,
  lasting,
  planned,
  stepAt,
  sudden,
} from './fault.ts';

/** Time after which an operator or a supervisor starts a node again. */
export const DOWNTIME_US = 10 * SECOND_US;
/** A silence too short for the net tick to take a node for dead. */
export const BLIP_US = 5 * SECOND_US;
/** From one start to the next stop of a rolling restart, with a check of the cluster in between. */
const PAUSE_US = 30 * SECOND_US;

type TickSettings = Pick<Scenario, 'netTicktimeUs'>;

/** A silence that every node notices, which takes up to 1.25 times `net_ticktime` (NET-1), and has reacted to. */
export function computeDetectionUs({ netTicktimeUs }: TickSettings, reactionUs = DOWNTIME_US): number {
  return Math.ceil((netTicktimeUs * 1.25) / SECOND_US) * SECOND_US + reactionUs;
}

/** A partition that no node notices: that takes 0.75 times `net_ticktime`, and TCP's backoff can double a silence. */
export function computeUndetectedUs({ netTicktimeUs }: TickSettings): number {
  return Math.floor((netTicktimeUs * 0.75) / 2 / SECOND_US) * SECOND_US;
}

/** Hosts that `row` takes down, and that are started again after `forUs`. */
export function takeDown(
  kind: UsualFaultKind,
  [id, words]: FaultNames,
  likelihood: number,
  row: FaultStep['row'],
  hosts: Data,
  forUs = DOWNTIME_US,
): Fault {
  const names = appendDuration([`${id} back after`, words], forUs);
  return sudden(kind, names, likelihood, forUs, [stepAt(0, row), stepAt(forUs, { start: hosts })]);
}

export function stopNode(name: string): Fault {
  const names: FaultNames = [
    `${name} is stopped in order and`,
    `${name} is shut down gracefully and restarted after`,
  ];
  return { ...takeDown('other', names, 20, { rabbitmqctl: 'stop', on: name }, name), isSudden: false };
}

export function killNode(name: string, forUs?: number): Fault {
  const names: FaultNames = [`${name} is killed and`, `${name} is killed and restarted after`];
  return takeDown('kill', names, 10, { kill: name }, name, forUs);
}

export function powerOffNode(name: string, forUs?: number): Fault {
  const names: FaultNames = [`${name} loses its power and is`, `${name} loses power for`];
  return takeDown('power_off', names, 4, { power_off: name }, name, forUs);
}

export function losePermanently(
  [id, words]: FaultNames,
  likelihood: number,
  nodes: string | readonly string[],
): Fault {
  const names: FaultNames = [`${id} loses its power and never comes back`, `${words} is lost permanently`];
  const steps = [stepAt(0, { power_off: nodes })];
  return { ...sudden('lost_disk', names, likelihood, DOWNTIME_US, steps), gone: [nodes].flat() };
}

export function wipeDisk(name: string): Fault {
  const words = `${name} is lost with its data directory`;
  return { ...sudden('lost_disk', [words, words], 1, 0, [stepAt(0, { wipe_disk: name })]), gone: [name] };
}

/** The fault that a verb describes for a node or a link. */
export function applyVerb<Subject>(
  kind: UsualFaultKind,
  verb: string,
  tried: Tried<Subject>,
  subject: Subject,
  forUs: number,
): Fault {
  const names = appendDuration([`${tried.words(subject)} for`, `${tried.label(subject)} for`], forUs);
  const likelihood = tried.likelihoods[forUs === BLIP_US ? 0 : 1];
  return sudden(kind, names, likelihood, forUs, lasting(verb, tried.value(subject), forUs));
}

export function freezeNode(name: string, forUs: number): Fault {
  return applyVerb('freeze', 'freeze', verbs.freeze.onNode!, name, forUs);
}

export function isolateNode(name: string, all: readonly string[], forUs: number): Fault {
  const names = appendDuration(
    [`${name} is cut off from the other nodes for`, `${name} is partitioned from the other nodes for`],
    forUs,
  );
  const steps = lasting('partition', [[name], all.filter((each) => each !== name)], forUs);
  return { ...sudden('partition', names, forUs === BLIP_US ? 6 : 3, forUs, steps), cuts: true };
}

export function cutOneWay(from: string, to: string, forUs: number): Fault {
  const way = `from ${from} to ${to} for`;
  const names = appendDuration([`nothing passes ${way}`, `a one-way partition drops traffic ${way}`], forUs);
  const steps = lasting('cut_one_way', [from, to], forUs);
  return { ...sudden('partial_partition', names, 1, forUs, steps), cuts: true };
}

export function cutOffZone(zone: string, forUs: number): Fault {
  const names = appendDuration([`zone ${zone} is cut off for`, `zone ${zone} is partitioned for`], forUs);
  return { ...sudden('zone_outage', names, 3, forUs, lasting('cut_off', { zone }, forUs)), cuts: true };
}

export function powerOffZone(zone: string, forUs: number): Fault {
  const names = appendDuration([`zone ${zone} loses power for`, `zone ${zone} loses power for`], forUs);
  return sudden('zone_outage', names, 2, forUs, lasting('power_off', { zone }, forUs));
}

export function takeDownProxy(proxy: string, verb: 'kill' | 'power_off', forUs: number): Fault {
  const words = `proxy ${proxy} ${verb === 'kill' ? 'is killed and restarted after' : 'loses power for'}`;
  return sudden('proxy_outage', appendDuration([words, words], forUs), 2, forUs, lasting(verb, proxy, forUs));
}

/** Its operator does not wait for a node that is slow to start. */
export function restartHastily(order: readonly string[], pauseUs: number): Fault {
  const fault = restartInTurn(order, pauseUs);
  const steps = fault.steps.map(({ afterUs, row }) =>
    stepAt(afterUs, { ...row, give_up: formatTime(pauseUs) }),
  );
  return { ...fault, steps };
}

export function restartInTurn(order: readonly string[], pauseUs = PAUSE_US, downtimeUs?: number): Fault {
  const names: FaultNames = [
    `rolling restart of ${order.join(', ')} with ${formatTime(pauseUs)} between`,
    `${list(order)} are restarted in turn, ${formatSeconds(pauseUs / SECOND_US)} apart`,
  ];
  const downtime = downtimeUs !== undefined && { downtime: formatTime(downtimeUs) };
  const lastsUs = order.length * (pauseUs + DOWNTIME_US);
  return planned('rolling_restart', names, pauseUs === PAUSE_US ? 20 : 8, lastsUs, [
    stepAt(0, { rolling_restart: order, ...downtime, pause: formatTime(pauseUs) }),
  ]);
}

/**
 * An upgrade as in RabbitMQ's upgrade guide: each node is drained, stopped and started in the next series, and feature
 * flags come last. Without a next series, the nodes start in the same version again, as for a new patch.
 */
export function upgradeInTurn(order: readonly string[], to: string | undefined): Fault {
  const eachUs = 45 * SECOND_US;
  const id = `rolling upgrade of ${order.join(', ')}`;
  if (to !== undefined) {
    // oxlint-disable-next-line unicorn/no-thenable -- the key of a row, which nobody awaits
    const row = { upgrade: order, to, drain: true, pause: '30s', then: 'enable_feature_flag all', in: '30s' };
    return planned(
      'other',
      [`${id} to ${to}`, `${list(order)} are upgraded to ${to} in turn`],
      5,
      order.length * eachUs + 30 * SECOND_US,
      [{ afterUs: 0, row }],
    );
  }
  const steps = order.flatMap((name, nth): readonly FaultStep[] => {
    const at = nth * eachUs;
    return [
      { afterUs: at, row: { 'rabbitmq-upgrade': 'drain', on: name } },
      { afterUs: at + 5 * SECOND_US, row: { rabbitmqctl: 'stop', on: name } },
      { afterUs: at + 15 * SECOND_US, row: { start: name } },
    ];
  });
  return planned(
    'other',
    [id, `${list(order)} are drained and restarted in turn`],
    5,
    order.length * eachUs,
    steps,
  );
}

/** `starter` says which of the stopped nodes starts first. */
export function restartCluster(nodes: readonly string[], starter: 'first' | 'last'): Fault {
  const stoppedUs = nodes.length * 3 * SECOND_US + DOWNTIME_US;
  const [order, how] = starter === 'last' ? [nodes.toReversed(), 'reverse'] : [nodes, 'the same'];
  const names: FaultNames = [
    `all nodes are stopped in order, and started again the ${starter} one first`,
    `the whole cluster is shut down gracefully and restarted in ${how} order`,
  ];
  return planned('cluster_restart', names, 3, stoppedUs + 5 * SECOND_US, [
    ...nodes.map((name, nth) => stepAt(nth * 3 * SECOND_US, { rabbitmqctl: 'stop', on: name })),
    ...order.map((name, nth) => stepAt(stoppedUs + nth * SECOND_US, { start: name })),
  ]);
}

export function powerOffCluster(nodes: readonly string[]): Fault {
  const names: FaultNames = ['all nodes lose their power and come back', 'all nodes lose power at once'];
  const steps = [stepAt(0, { power_off: nodes }), stepAt(DOWNTIME_US, { start: nodes })];
  return sudden('cluster_restart', names, 2, DOWNTIME_US, steps);
}

export function killCluster(nodes: readonly string[], forUs: number): Fault {
  const names: FaultNames = ['all nodes are killed and', 'all nodes are killed and restart after'];
  return takeDown('cluster_restart', names, 1, { kill: nodes }, nodes, forUs);
}

/** The consumers stop for a while, so that messages pile up. */
export function hangConsumers(consumers: Data, forUs: number): Fault {
  const names = appendDuration(['no consumer works for', 'all consumers hang for'], forUs);
  return planned('other', names, 10, forUs, lasting('freeze_client', consumers, forUs));
}

/** The same, only to put messages at stake for another fault. It is no outage, and is never blamed. */
export function stageBacklog(consumers: Data, forUs: number): Fault {
  const hang = hangConsumers(consumers, forUs);
  return { ...hang, steps: hang.steps.map(({ afterUs, row }) => stepAt(afterUs, { ...row, staging: true })) };
}

/** The consumers crash, and connect again. */
export function crashConsumers(consumers: Data, lastsUs = DOWNTIME_US): Fault {
  const steps = [stepAt(0, { kill_client: consumers })];
  return sudden('consumer_crash', ['all consumers crash', 'the consumers crash'], 10, lastsUs, steps);
}
