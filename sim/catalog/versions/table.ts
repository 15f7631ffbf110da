/**
 * The versions of RabbitMQ: their releases, configuration keys and timings, joined with their column of the table of
 * behaviours. docs/internals/extending.md lists the other files of a new version.
 *
 * Timings were measured on real clusters of 3.10.8, 3.13.7, 4.0.5, 4.2.9 and 4.3.6, in the recorded runs on a quiet
 * machine. `run/timings.ts` explains which part of a node's life each timing covers.
 */
import { readBehaviours, type Behaviours } from './behaviours.ts';
import { settings } from './behaviours/settings.ts';
import type { BrokerDefaults } from './defaults.ts';
import { footprints } from './footprint.ts';
import { metricsOf } from './metrics-features.ts';
import { names, type BrokerVersion, OLD_SERIES } from './names.ts';
import {
  optionsOf310,
  optionsOf312,
  optionsOf40,
  optionsOf42,
  optionsOf43,
  optionsOf44,
} from './queue-options.ts';
import { readSettingDefaults } from './settings/rows.ts';
import type { Varying, Version } from './version.ts';

interface VersionRow extends Omit<Version, 'name' | 'defaults' | 'onMnesia' | keyof Behaviours> {
  readonly defaults: Pick<
    BrokerDefaults,
    'queueOptions' | 'deniedFeatures' | 'membershipReconciliation' | 'discovery'
  >;
  readonly onMnesia?: Pick<Version, 'timings' | 'distributionShare'> & Pick<BrokerDefaults, 'deniedFeatures'>;
}

const milliseconds = (median: number, p99: number): Varying => ({
  kind: 'lognormal',
  medianUs: median * 1_000,
  p99Us: p99 * 1_000,
});

/**
 * The stop of the application on a host whose processors are saturated. Before it closes anything, the node reads its
 * plugins from disk. In 32 stops of 3.13.7, the listeners closed after 0.06 to 1.8 s, with a geometric mean of 0.3 s,
 * and in another after 4.1 s. That is three quarters of a stop.
 */
export const busyAppStop: Varying = milliseconds(400, 4_300);

/**
 * How many times longer the start of the application takes on such a host. 72 starts of 3.10.8 took 0.9 to 10.7 s, with
 * a geometric mean of 3.6 s, and 50 starts of 3.13.7 took 1.7 to 10.8 s, with one of 6.0 s.
 */
export const busyBootSlowdown = { median: 4.6, p99: 14 } as const;

const timingsOf310: Version['timings'] = {
  // Boot: 1.76 s to the distribution (1.28 to 2.06 s) and 3.43 s from there to started (2.6 to 3.9 s), in 8
  // boots. The five boots of t02-mirrored-master-kill took 5.9 to 7.2 s, the three of
  // t01-unmirrored-durable-kill 4.4 to 4.8 s.
  vmBoot: milliseconds(5_190, 7_300),
  // Time from `start_app` to started, without the command line tool: 9 starts.
  appBoot: milliseconds(680, 900),
  // Stop: 0.04 to 0.33 s in 21 stops.
  appStop: milliseconds(73, 330),
  // Command: 0.33 to 0.40 s in 9 commands.
  cli: milliseconds(337, 400),
};

const timingsOf313: Version['timings'] = {
  // Boot: 2.0 to 2.25 s to started in 3 boots. The distribution is up after 0.66 s.
  vmBoot: milliseconds(2_100, 3_000),
  // Start of the application: 1.4 to 1.8 s from a resume to started, in 9 pauses. Khepri's Raft server starts, too.
  appBoot: milliseconds(1_550, 3_000),
  appStop: timingsOf310.appStop,
  // Command: 0.62 to 1.1 s in 40 commands.
  cli: milliseconds(760, 1_200),
};

const timingsOf40: Version['timings'] = {
  // Boot: 3.3 to 3.6 s to started in 4 boots. The distribution is up after 1.2 to 2.1 s.
  vmBoot: milliseconds(3_400, 4_800),
  // Start of the application: 1.3 to 1.8 s from a resume to started, in two pauses. 4.3 takes as long.
  appBoot: milliseconds(1_250, 3_000),
  appStop: timingsOf310.appStop,
  // Command: 0.81 to 1.48 s in 13 commands.
  cli: milliseconds(1_080, 1_700),
};

const timingsOf42: Version['timings'] = {
  // Boot: 1.8 to 2.1 s to started in 2 boots, 1.9 to 4.1 s in 65 boots of upgrades. The distribution is up
  // after 1.2 s.
  vmBoot: milliseconds(1_700, 3_200),
  // Start of the application: 1.3 to 1.7 s from `start_app` to started, with the command line tool.
  appBoot: milliseconds(850, 2_300),
  appStop: timingsOf310.appStop,
  // Command: 0.62 to 1.26 s in 105 commands.
  cli: milliseconds(810, 1_260),
};

const timingsOf43: Version['timings'] = {
  // Boot: 4.5 s to started in 45 boots (3.8 to 5.9 s, except for five boots). The distribution is up after
  // 1.5 to 4.5 s.
  vmBoot: milliseconds(4_300, 6_500),
  // Start of the application: 1.1 to 1.5 s without the command line tool in six of 9 starts, up to 6 s in
  // the others.
  appBoot: milliseconds(1_250, 3_000),
  appStop: timingsOf310.appStop,
  // Command: 0.83 to 1.85 s in 38 commands, `app_stop` included.
  cli: milliseconds(880, 1_700),
};

const membershipReconciliation = {
  isEnabled: false,
  removes: false,
  intervalUs: 3_600_000_000,
  triggeredUs: 10_000_000,
  targetSize: 0,
};

const discovery = { nodes: [], retries: 30, intervalUs: 1_000_000 };

/** An upgraded cluster of 4.2 or 4.3 that has not moved to Khepri. */
const stillOnMnesia: VersionRow['onMnesia'] = {
  deniedFeatures: ['classic_queue_mirroring'],
  // Boot: 1.9 to 4.1 s to started, in 65 boots of upgrades. The distribution is up after 0.6 to 1.9 s.
  timings: { ...timingsOf40, vmBoot: milliseconds(2_120, 3_400), cli: timingsOf42.cli },
  distributionShare: 0.47,
};

const rowOf43: VersionRow = {
  release: { rabbitmq: '4.3.6', erlang: '29.1.1' },
  standsFor: [],
  metadataStore: 'khepri',
  configKeys: 4,
  channelMaxKey: 'max_channels_per_connection',
  rabbitmqadmin: 2,
  limits: { bareUnit: 1_000, preferred: 'absolute' },
  toolWords: 4,
  answerTimeoutUs: 300_000_000,
  defaults: {
    queueOptions: optionsOf43,
    deniedFeatures: [
      'transient_nonexcl_queues',
      'queue_master_locator',
      'global_qos',
      'classic_queue_mirroring',
      'ram_node_type',
    ],
    membershipReconciliation,
    discovery,
  },
  metrics: metricsOf.of43,
  footprint: footprints.of43,
  timings: timingsOf43,
  distributionShare: 0.71,
  onMnesia: stillOnMnesia,
};

const rows: Readonly<Record<BrokerVersion, VersionRow>> = {
  '3.10': {
    release: { rabbitmq: '3.10.8', erlang: '25.2.3' },
    standsFor: [...OLD_SERIES.keys()],
    metadataStore: 'mnesia',
    configKeys: 3,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 1,
    // The last patches of 3.10 prefer the absolute limit, too. 3.10 stands for the patches before them.
    limits: { bareUnit: 1_024, preferred: 'relative' },
    toolWords: 3,
    answerTimeoutUs: 15_000_000,
    defaults: { queueOptions: optionsOf310 },
    metrics: metricsOf.of310,
    footprint: footprints.of310,
    timings: timingsOf310,
    distributionShare: 0.34,
  },
  '3.11': {
    release: { rabbitmq: '3.11.28', erlang: '25.3.2' },
    standsFor: [],
    metadataStore: 'mnesia',
    configKeys: 3,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 1,
    limits: { bareUnit: 1_024, preferred: 'absolute' },
    toolWords: 3,
    // From here on, the declaration of a queue whose node is away can take a minute and more.
    answerTimeoutUs: 300_000_000,
    defaults: { queueOptions: optionsOf310 },
    metrics: metricsOf.of310,
    footprint: footprints.of311,
    timings: timingsOf310,
    distributionShare: 0.34,
  },
  '3.12': {
    release: { rabbitmq: '3.12.14', erlang: '26.2.5' },
    standsFor: [],
    metadataStore: 'mnesia',
    configKeys: 3,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 1,
    limits: { bareUnit: 1_024, preferred: 'absolute' },
    toolWords: 3,
    answerTimeoutUs: 300_000_000,
    defaults: { queueOptions: optionsOf312 },
    metrics: metricsOf.of312,
    footprint: footprints.of312,
    timings: { ...timingsOf313, appBoot: timingsOf310.appBoot },
    distributionShare: 0.31,
  },
  '3.13': {
    release: { rabbitmq: '3.13.7', erlang: '27.3.4' },
    standsFor: [],
    metadataStore: 'mnesia',
    configKeys: 3,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 1,
    limits: { bareUnit: 1_000, preferred: 'absolute' },
    toolWords: 3,
    answerTimeoutUs: 300_000_000,
    defaults: { queueOptions: optionsOf312 },
    metrics: metricsOf.of313,
    footprint: footprints.of312,
    timings: timingsOf313,
    distributionShare: 0.31,
  },
  '4.0': {
    release: { rabbitmq: '4.0.5', erlang: '27.3.4' },
    standsFor: [],
    metadataStore: 'mnesia',
    configKeys: 4,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 2,
    limits: { bareUnit: 1_000, preferred: 'absolute' },
    toolWords: 4,
    answerTimeoutUs: 300_000_000,
    defaults: {
      queueOptions: optionsOf40,
      deniedFeatures: ['classic_queue_mirroring'],
      membershipReconciliation,
    },
    metrics: metricsOf.of40,
    footprint: footprints.of40,
    timings: timingsOf40,
    distributionShare: 0.48,
  },
  '4.1': {
    release: { rabbitmq: '4.1.8', erlang: '27.3.4' },
    standsFor: [],
    metadataStore: 'mnesia',
    configKeys: 4,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 2,
    limits: { bareUnit: 1_000, preferred: 'absolute' },
    toolWords: 4,
    answerTimeoutUs: 300_000_000,
    defaults: {
      queueOptions: optionsOf40,
      deniedFeatures: ['classic_queue_mirroring'],
      membershipReconciliation,
    },
    metrics: metricsOf.of41,
    footprint: footprints.of41,
    timings: timingsOf40,
    distributionShare: 0.48,
  },
  '4.2': {
    release: { rabbitmq: '4.2.9', erlang: '27.3.4' },
    standsFor: [],
    metadataStore: 'khepri',
    configKeys: 4,
    channelMaxKey: 'channel_max',
    rabbitmqadmin: 2,
    limits: { bareUnit: 1_000, preferred: 'absolute' },
    toolWords: 4,
    answerTimeoutUs: 300_000_000,
    defaults: {
      queueOptions: optionsOf42,
      deniedFeatures: ['classic_queue_mirroring', 'ram_node_type'],
      membershipReconciliation,
      discovery,
    },
    metrics: metricsOf.of42,
    footprint: footprints.of42,
    timings: timingsOf42,
    distributionShare: 0.72,
    onMnesia: stillOnMnesia,
    rules: ['Q4-3', 'Q4-19', 'Q4-20'],
  },
  '4.3': rowOf43,
  '4.4': {
    ...rowOf43,
    release: { rabbitmq: '4.4.2', erlang: '29.1.2' },
    defaults: { ...rowOf43.defaults, queueOptions: optionsOf44 },
    footprint: { ...footprints.of43, isMeasured: false },
    rules: [...(rowOf43.rules ?? []), 'V44-3', 'V44-4'],
  },
};

function buildVersion(name: BrokerVersion): Version {
  const { defaults: own, onMnesia, ...row } = rows[name];
  const defaults: BrokerDefaults = {
    ...readSettingDefaults(name),
    unmodelled: {},
    ...own,
    frameMinBytes: settings.frameMinBytes.in[name].value ?? undefined,
    defaultQueueType: settings.defaultQueueType.in[name].value ?? undefined,
  };
  const behaviours = readBehaviours(name);
  const version = { name, ...row, ...behaviours, defaults: completeDefaults(defaults, behaviours) };
  if (onMnesia === undefined) return version;
  const { deniedFeatures, ...timed } = onMnesia;
  const ofMnesia = readBehaviours(name, true);
  // Peer discovery is only modelled with Khepri.
  const mnesiaDefaults = completeDefaults({ ...defaults, deniedFeatures, discovery: undefined }, ofMnesia);
  return { ...version, onMnesia: { ...timed, ...ofMnesia, defaults: mnesiaDefaults } };
}

/** Adds the behaviours that a configuration carries, and leaves out the settings that the version lacks. */
function completeDefaults(
  settings: BrokerDefaults,
  { ignoresPartitions, queuesTimeConsumers }: Behaviours,
): BrokerDefaults {
  const present = Object.entries(settings).filter(([, value]) => value !== undefined);
  return {
    ...(Object.fromEntries(present) as BrokerDefaults),
    ...(ignoresPartitions && { ignoresPartitions }),
    ...(queuesTimeConsumers && { queuesTimeConsumers }),
  };
}

/** All versions, oldest first. */
export const table: readonly Version[] = names.map(buildVersion);
