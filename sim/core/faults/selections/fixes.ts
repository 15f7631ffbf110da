/** The other faults in which a fix is run. They are short, because hardening and JSON run them for each answer. */
import { SECOND_US } from '../../../model/time.ts';
import type { AdviceSafetyCheck } from '../../analysis/result/answer.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { Data } from '../../scenario/text/document.ts';
import {
  computeDetectionUs,
  computeUndetectedUs,
  cutLink,
  freezeNode,
  restartInTurn,
  wipeDisk,
  crashConsumers,
  hangConsumers,
  killNode,
  powerOffNode,
} from '../catalog.ts';
import { findShortestTicktimeUs } from '../../scenario/ticktimes.ts';
import { type Fault, lasting } from '../fault.ts';
import { describeOmittedFaults } from '../omitted.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';

export interface StagedFailure {
  /** A noun phrase: `a lost disk`. */
  readonly name: string;
  /** Present if `name` cannot open a sentence: `mq1 isolated`. */
  readonly beginsWithNode?: true;
  /** Without "short" or "long", for where the length follows. */
  readonly plainName?: string;
  readonly listSteps: (scenario: Scenario) => readonly Data[];
  readonly publishUntilS: number;
  /** Consumers start only then, so that the failure meets a backlog. */
  readonly overS: number;
  /** Absent if it has no length. */
  readonly lastsS?: number;
}

export interface OtherFailure extends StagedFailure {
  readonly kind: AdviceSafetyCheck['kind'];
  readonly isPartial?: true;
}

const BEGIN_S = 6;
/** For a node to stop, stay down, boot and synchronise. */
const RESTART_S = 15;
const PAUSE_US = 5 * SECOND_US;

function writeSteps({ steps }: Pick<Fault, 'steps'>, atS = BEGIN_S): readonly Data[] {
  return steps.map(({ afterUs, row }) => ({ at: `${atS + afterUs / SECOND_US}s`, ...row }));
}

/** The step names no other side, so a node that a fix adds cannot bridge the partition. */
function isolateFromAll(node: string, forUs: number): Pick<Fault, 'steps'> {
  return { steps: lasting('partition', [node], forUs) };
}

/**
 * The failures hit `node`, at the same times in both scenarios. One partition outlasts the net_ticktime of either. A
 * fix that lowers it also meets one that the original sits out, and a fix of the strategy meets a partial one.
 */
export function selectFixFaults(original: Scenario, fixed: Scenario, node: string): readonly OtherFailure[] {
  const listPeers = ({ nodes }: Scenario): readonly string[] => {
    const cluster = nodes.find(({ name }) => name === node)?.cluster;
    return nodes
      .filter((each) => each.clustered && each.cluster === cluster && each.name !== node)
      .map(({ name }) => name);
  };
  const peers = listPeers(original);
  const restart = (nodes: readonly string[]): readonly Data[] =>
    nodes.length === 0 ? [] : writeSteps(restartInTurn(nodes, PAUSE_US, PAUSE_US));
  const peersBackS = BEGIN_S + RESTART_S * listPeers(fixed).length;
  const allBackS = peersBackS + RESTART_S;
  const cutOff = (name: string, lastsS: number): OtherFailure => ({
    kind: 'partition',
    name,
    plainName: 'a partition',
    lastsS,
    listSteps: (scenario) =>
      listPeers(scenario).length === scenario.nodes.length - 1
        ? writeSteps(isolateFromAll(node, lastsS * SECOND_US))
        : listPeers(scenario).flatMap((peer) => writeSteps(cutLink(node, peer, lastsS * SECOND_US))),
    publishUntilS: BEGIN_S + lastsS,
    overS: BEGIN_S + lastsS + RESTART_S,
  });
  const netTicktimeUs = Math.max(original.netTicktimeUs, fixed.netTicktimeUs);
  const noticedS = computeDetectionUs({ netTicktimeUs }, 0) / SECOND_US;
  const unnoticedS = computeUndetectedUs({ netTicktimeUs: findShortestTicktimeUs(original) }) / SECOND_US;
  const isDetectedSooner = fixed.netTicktimeUs < original.netTicktimeUs && unnoticedS > 0;
  const partitions = [
    cutOff('a partition', noticedS + RESTART_S),
    ...(isDetectedSooner ? [cutOff('a short partition', unnoticedS)] : []),
  ];
  const freeze = (name: string, lastsS: number, frozen = node): OtherFailure => ({
    ...cutOff(name, lastsS),
    kind: 'freeze',
    plainName: `a freeze of ${frozen}`,
    listSteps: () => writeSteps(freezeNode(frozen, lastsS * SECOND_US)),
  });
  const freezes = [
    freeze('a short freeze', Math.max(1, unnoticedS)),
    freeze('a long freeze', noticedS + RESTART_S),
  ];
  const partial: OtherFailure = {
    ...cutOff('a partial partition', noticedS + RESTART_S),
    plainName: 'a partial partition',
    isPartial: true,
    listSteps: () => writeSteps(cutLink(node, peers[0]!, (noticedS + RESTART_S) * SECOND_US)),
  };
  const changesStrategy = fixed.partitionHandling.kind !== original.partitionHandling.kind;
  return [
    {
      kind: 'lost_disk',
      name: 'a lost disk',
      // The peers have restarted before, as in any cluster that is in use. Only replicas that catch up count then.
      listSteps: (scenario) => [...restart(listPeers(scenario)), ...writeSteps(wipeDisk(node), peersBackS)],
      publishUntilS: BEGIN_S - 1,
      overS: peersBackS + 1,
    },
    ...(peers.length > 0 ? partitions : []),
    {
      kind: 'rolling_restart',
      name: 'a rolling restart',
      listSteps: (scenario) => restart([node, ...listPeers(scenario)]),
      publishUntilS: allBackS,
      overS: allBackS,
    },
    ...(peers.length > 0 ? freezes : []),
    // How a freeze ends is a race, so a cluster that handles it differently meets several.
    ...(changesStrategy || fixed.nodes.length > original.nodes.length ? peers.slice(0, 2) : []).map((peer) =>
      freeze(`a long freeze of ${peer}`, noticedS + RESTART_S, peer),
    ),
    ...(peers.length > 1 && changesStrategy ? [partial] : []),
  ];
}

/** The faults that the standard setup is meant for. They hit each of `nodes`, while consumers are at work. */
export function selectStepFaults(scenario: Scenario, nodes: readonly string[]): readonly StagedFailure[] {
  const forUs = computeDetectionUs(scenario);
  const lastsS = forUs / SECOND_US;
  const consumers = scenario.workloads.filter(isSubscriber).map(({ name }) => name);
  const stage = (name: string, fault: Pick<Fault, 'steps'>): StagedFailure => ({
    name,
    beginsWithNode: true,
    lastsS,
    listSteps: () => writeSteps(fault),
    publishUntilS: BEGIN_S + lastsS,
    overS: 1,
  });
  const crash: StagedFailure = {
    name: 'a crash of busy consumers',
    listSteps: () => [
      ...writeSteps(hangConsumers(consumers, PAUSE_US), 2),
      ...writeSteps(crashConsumers(consumers)),
    ],
    publishUntilS: RESTART_S,
    overS: 1,
  };
  return [
    ...nodes.flatMap((node) => [
      stage(`${node} powered off`, powerOffNode(node, forUs)),
      stage(`${node} down`, killNode(node, forUs)),
      ...(scenario.nodes.length > 1 ? [stage(`${node} isolated`, isolateFromAll(node, forUs))] : []),
    ]),
    ...(consumers.length > 0 ? [crash] : []),
  ];
}

export function describeOmittedFixFaults(scenario: Scenario, failures: readonly OtherFailure[]): string {
  const selected = failures.map(
    ({ kind, isPartial }) => ({ kind: isPartial ? 'partial_partition' : kind }) as const,
  );
  return describeOmittedFaults(scenario, selected, "Not checked, beyond the scenario's own faults").join('');
}
