/** Weaknesses by which a cluster loses messages, or its service for a time (KB-HAZ-13 to KB-HAZ-20). */
import { describeRelease } from '../../../catalog/versions/releases.ts';
import type { PodFacts } from './facts.ts';
import type { PodWeakness } from '../../readers/kubernetes/weakness.ts';
import { computeMajority, predictZones, findZoneWeaknesses } from '../../readers/kubernetes/zones.ts';

type PodLossCheck = (facts: PodFacts) => readonly PodWeakness[];

/** After this long, a pod that was reported ready too early has finished booting. */
const longReadySeconds = 60;

const updateTooEarly: PodLossCheck = (facts) => {
  const { set, readinessProbe: probe, isHeldBack, waitsInStartHook, honoursMinReady } = facts;
  const isEarly = !waitsInStartHook && (probe === null || probe.passesEarly === true);
  const hasTime = honoursMinReady && set.minReadySeconds >= longReadySeconds;
  const isRolling = set.updateStrategy.type === 'RollingUpdate';
  if (set.replicas < 2 || !isRolling || !isEarly || isHeldBack || hasTime) return [];
  const why =
    probe === null
      ? 'without a readiness probe, a pod is considered ready immediately'
      : 'the readiness probe passes before RabbitMQ has started';
  return [
    {
      hazard: 'KB-HAZ-14',
      headline: 'A rolling update stops the next pod before the previous one has recovered',
      explanation: why,
      key: 'readinessProbe',
      remedy: set.podManagementPolicy === 'Parallel' ? 'readiness-probe' : 'readiness-probe-and-parallel',
    },
  ];
};

const checkSecondCluster: PodLossCheck = ({ set, release, isSeeded }) => {
  const { volumes, replicas } = set;
  if (replicas < 2 || volumes === 'network') return [];
  const remedy = volumes === 'emptyDir' ? 'volumes' : 'network-volumes';
  const lost = volumes === 'emptyDir' ? '' : 'the worker node of ';
  if (isSeeded)
    return [
      {
        hazard: 'KB-HAZ-15',
        headline: `When ${lost}pod 0 is replaced, the pod starts without data and forms a second cluster behind the same Service`,
        key: 'volumes',
        remedy,
      },
    ];
  if (!describeRelease(release).refusesEmptiedMember) return [];
  return [
    {
      hazard: 'KB-HAZ-16',
      headline: `When ${lost}a pod is replaced, the pod starts without data`,
      explanation: 'its peers reject it, and it forms a separate cluster',
      key: 'volumes',
      remedy,
    },
  ];
};

const updateEmpties: PodLossCheck = ({ set }) =>
  set.volumes !== 'emptyDir'
    ? []
    : [
        {
          hazard: 'KB-HAZ-17',
          headline:
            set.replicas === 1
              ? 'Every update or move to another worker node loses all queues'
              : `${set.updateStrategy.type === 'OnDelete' ? 'Replacing the pods' : 'Every rolling update'} wipes the cluster one pod at a time`,
          explanation: 'the data is deleted with the pod',
          key: 'volumes',
          remedy: 'volumes',
        },
      ];

/** A preStop hook does not prevent this: if pods stop together, each hook still finds all the others. */
const checkTwoDrained: PodLossCheck = ({ set, evictablePods }) => {
  if (set.replicas < 3 || set.replicas - evictablePods >= computeMajority(set)) return [];
  const lacksBudget = set.podDisruptionBudget === null;
  const allowed = lacksBudget
    ? 'there is no PodDisruptionBudget'
    : `the PodDisruptionBudget allows ${evictablePods} evictions`;
  return [
    {
      hazard: 'KB-HAZ-18',
      headline: 'Draining worker nodes can evict enough pods at once to leave no majority',
      explanation: allowed,
      key: 'podDisruptionBudget',
      remedy: 'budget',
      lacksBudget,
    },
  ];
};

const checkNeverDrained: PodLossCheck = ({ set, evictablePods }) =>
  set.replicas < 2 || evictablePods > 0
    ? []
    : [
        {
          hazard: 'KB-HAZ-13',
          headline: 'A worker node that runs one of the pods can never be drained',
          explanation: 'the PodDisruptionBudget allows no evictions',
          key: 'podDisruptionBudget',
          remedy: 'budget',
        },
      ];

const updateDespiteLoss: PodLossCheck = ({ set, isHeldBack, updatesDespiteOutage, hookWaitSeconds }) => {
  if (!updatesDespiteOutage || set.replicas < 3 || isHeldBack) return [];
  const { terminationGracePeriodSeconds: grace } = set.template;
  // The hooks of the chart and the operator take their timeout from the grace period.
  if (hookWaitSeconds > 0 && (hookWaitSeconds === grace || set.written.preStop === undefined))
    return [
      {
        hazard: 'KB-HAZ-19',
        headline: 'A rolling update stops a second pod while another is still down',
        explanation: `the grace period cuts the preStop hook short after ${hookWaitSeconds} s`,
        key: 'terminationGracePeriodSeconds',
        remedy: 'hook-time',
      },
    ];
  return [
    {
      hazard: 'KB-HAZ-19',
      headline: 'A rolling update stops a second pod while another is still down',
      explanation: 'with Parallel, only a preStop hook can hold it back',
      key: 'preStop',
      remedy: 'hook',
    },
  ];
};

/** Minimum time that a node with few messages needs to stop. The last nodes of a cluster with Khepri need 30 s more. */
const shortGraceSeconds = 60;

const checkKilledWhileStopping: PodLossCheck = ({ set, keepsData }) => {
  const { terminationGracePeriodSeconds: seconds } = set.template;
  if (seconds >= shortGraceSeconds || !keepsData) return [];
  return [
    {
      hazard: 'KB-HAZ-20',
      headline: `Pods have only ${seconds} s to shut down`,
      explanation: 'a node with long queues is killed and has to run crash recovery',
      key: 'terminationGracePeriodSeconds',
      remedy: 'grace',
    },
  ];
};

export const lossChecks: readonly PodLossCheck[] = [
  updateTooEarly,
  checkSecondCluster,
  updateEmpties,
  checkTwoDrained,
  checkNeverDrained,
  updateDespiteLoss,
  checkKilledWhileStopping,
  ({ set }) => findZoneWeaknesses(predictZones(set)),
];
