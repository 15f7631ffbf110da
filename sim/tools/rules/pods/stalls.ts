/** Weaknesses that stall a cluster or stop it from restarting (KB-HAZ-1 to KB-HAZ-13). */
import { describeRelease } from '../../../catalog/versions/releases.ts';
import type { PodFacts } from './facts.ts';
import type { PodWeakness } from '../../readers/kubernetes/weakness.ts';

/** A probe that allows this long for booting does not interrupt recovery. */
const longBootSeconds = 900;

type PodStallCheck = (facts: PodFacts) => readonly PodWeakness[];

const checkNeverStarts: PodStallCheck = ({ set, isMnesia, isReadyWhenBooted, keepsData }) => {
  const { podManagementPolicy, replicas, template } = set;
  if (podManagementPolicy !== 'OrderedReady' || replicas < 2 || !isReadyWhenBooted || !keepsData) return [];
  const change = { key: 'podManagementPolicy', remedy: 'parallel' } as const;
  if (template.forceBoot && isMnesia)
    return [
      {
        ...change,
        hazard: 'KB-HAZ-1',
        headline:
          'If all pods are deleted, pod 0 has to be force-booted, which discards any changes the other pods made after it stopped',
      },
    ];
  if (isMnesia)
    return [
      {
        ...change,
        hazard: 'KB-HAZ-1',
        headline: 'If all pods are deleted, the cluster only restarts if pod 0 stopped last',
        explanation: 'otherwise pod 0 waits for peers that are not created until it is ready',
      },
    ];
  const force = template.forceBoot ? ', and forceBoot has no effect on Khepri' : '';
  return [
    {
      ...change,
      hazard: 'KB-HAZ-2',
      headline: 'If all pods are deleted, the cluster never restarts',
      explanation: `pod 0 waits for peers that are not created until it is ready${force}`,
    },
  ];
};

const checkPausedPodBlocks: PodStallCheck = ({ set, pauses, isUnreadyInPause, livenessProbe }) => {
  const { podManagementPolicy, replicas } = set;
  const isRestarted = livenessProbe?.passesEarly === false;
  if (podManagementPolicy !== 'OrderedReady' || replicas < 2 || !pauses || !isUnreadyInPause || isRestarted)
    return [];
  return [
    {
      hazard: 'KB-HAZ-3',
      headline: 'If only pod 0 is left, it pauses and becomes unready',
      consequence: 'Kubernetes never recreates the other pods',
      key: 'podManagementPolicy',
      remedy: 'parallel',
    },
  ];
};

const checkDnsNames: PodStallCheck = ({ set, isMnesia, isReadyWhenBooted, keepsData }) =>
  set.replicas < 2 || set.publishNotReadyAddresses || !isReadyWhenBooted || !keepsData
    ? []
    : [
        {
          hazard: 'KB-HAZ-4',
          // With Mnesia, the pod that stopped last starts alone. The others give up once, and find it then.
          headline: `After all pods were down, they ${isMnesia ? 'take minutes to' : 'never'} find each other`,
          explanation: `only ready pods have DNS records${isMnesia ? '' : ', and no pod is ready until it finds its peers'}`,
          key: 'publishNotReadyAddresses',
          remedy: 'names',
        },
      ];

const checkKilledRecovery: PodStallCheck = ({ set, livenessProbe: probe, waitsInStartHook }) => {
  if (probe?.passesEarly !== false || set.template.startupProbe !== null || waitsInStartHook) return [];
  const seconds = probe.failsAfterSeconds;
  if (seconds >= longBootSeconds) return [];
  return [
    {
      hazard: 'KB-HAZ-5',
      headline: `The liveness probe causes a restart loop if a pod needs more than ${seconds} s to boot, for example to recover long queues after a crash`,
      key: 'livenessProbe',
      remedy: 'startup-probe',
    },
  ];
};

/** A CLI tool takes about a second to start, and several on a busy worker node. */
const shortAnswerSeconds = 10;

const checkKilledWhileBusy: PodStallCheck = ({ livenessProbe: probe }) => {
  if (probe === null || !probe.runsTool || probe.timeoutSeconds >= shortAnswerSeconds) return [];
  return [
    {
      hazard: '',
      headline: 'A healthy pod can be killed on a busy worker node',
      explanation: `the liveness probe runs a RabbitMQ CLI tool with a timeout of only ${probe.timeoutSeconds} s`,
      key: 'livenessProbe',
      remedy: 'probe-timeout',
    },
  ];
};

const checkMissingPage: PodStallCheck = ({ set: { template }, release }) => {
  const check = template.startupProbe?.check;
  const asksPage = check?.kind === 'httpGet' && check.path.includes('reached-target-cluster-size');
  if (!asksPage || describeRelease(release).hasClusterSizePage !== false) return [];
  return [
    {
      hazard: 'KB-HAZ-6',
      headline: 'New pods never become ready',
      explanation: `the startup probe calls an endpoint that RabbitMQ ${release} does not have, and kills the pod every 5 min`,
      key: 'startupProbe',
      remedy: 'old-startup-probe',
    },
  ];
};

const checkTooFewMembers: PodStallCheck = ({ set, awaitsAllMembers }) => {
  const { replicas, template, machines, podAntiAffinity } = set;
  const { targetClusterSizeHint: hint } = template;
  if (!awaitsAllMembers) return [];
  const probed = 'the startup probe waits for all members, so a restarted pod is killed every 5 min';
  if (hint !== null && hint > replicas)
    return [
      {
        hazard: 'KB-HAZ-7',
        headline: `The target cluster size is ${hint}, but there are only ${replicas} pods`,
        explanation: probed,
        key: 'replicas',
        remedy: 'size-hint',
      },
    ];
  if (podAntiAffinity !== 'required' || machines.length >= replicas) return [];
  return [
    {
      hazard: 'KB-HAZ-7',
      headline: `Anti-affinity requires ${replicas} worker nodes, but the cluster has only ${machines.length}`,
      explanation: probed,
      key: 'machines',
      remedy: 'machines',
    },
  ];
};

const checkAlarmReadiness: PodStallCheck = ({ readinessProbe }) =>
  readinessProbe?.failsWithAlarm !== true
    ? []
    : [
        {
          hazard: 'KB-HAZ-10',
          headline: 'A memory or disk alarm makes pods unready',
          explanation: 'consumers cannot reconnect, so the queues never drain',
          key: 'readinessProbe',
          remedy: 'readiness-probe',
        },
      ];

export const stallChecks: readonly PodStallCheck[] = [
  checkNeverStarts,
  checkPausedPodBlocks,
  checkDnsNames,
  checkKilledRecovery,
  checkKilledWhileBusy,
  checkMissingPage,
  checkTooFewMembers,
  checkAlarmReadiness,
];
