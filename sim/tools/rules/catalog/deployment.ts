/** Rules about containers, pods, settings and sizes. */
import { detect, FIRST_SET, defineRules, detectInFiles, detectOnUpgrade } from './define.ts';
import { NODE_FAULTS, NODE_STOPS, REPLACEMENTS } from './fault-groups.ts';
import { MODEL_NOTES } from './routing.ts';
import { TRAFFIC } from './running.ts';
import { clusteringChecks } from '../deployment/clustering.ts';
import { checkConflictingDeclarations } from '../deployment/conflicts.ts';
import {
  checkIgnoredVariables,
  checkMemoryLimit,
  containerChecks,
  checkUnreadConf,
} from '../deployment/containers.ts';
import { checkRefusedDefinitions } from '../deployment/refused-definitions.ts';
import { checkClassicMirroring, checkDanglingBindings } from '../deployment/declarations.ts';
import { endOfLife } from '../deployment/end-of-life.ts';
import { literalChecks } from '../deployment/literals.ts';
import { checkObjectsAroundPods, checkPodMemory, checkPodsThemselves } from '../deployment/pods.ts';
import { checkRecommendedRanges } from '../deployment/recommended-ranges.ts';
import { checkScenarioNodes } from '../deployment/scenario-nodes.ts';
import { checkDefinitionsImport, settingChecks } from '../deployment/settings.ts';
import { checkSizes } from '../deployment/sizes.ts';
import { checkProbes } from '../pods/probes.ts';
import { checkMirroringPolicies } from '../upgrade/policies.ts';
import { checkMirroredQueues } from '../upgrade/queues.ts';
import { checkNodeZones } from '../messaging/zones.ts';

const STORAGE = 'storage, images, probes';
const CONTAINERS = detectInFiles(STORAGE, [], ...containerChecks);
const PODS = detectInFiles(STORAGE, [], checkPodsThemselves);
const SCENARIO_NODES = { ...detect(STORAGE, ['deployment'], checkScenarioNodes), isOfDeployment: true };
const LITERALS = detectInFiles(STORAGE, [], ...literalChecks);
const SETTINGS = detectInFiles('settings', [], ...settingChecks, ...clusteringChecks);
const DECLARATIONS = detectInFiles('settings', [], checkDanglingBindings, checkConflictingDeclarations);
const SIZES = detectInFiles('resource limits', ['settings'], checkMemoryLimit, checkPodMemory, checkSizes);
const IMPORTS = detectInFiles('settings', ['settings'], checkIgnoredVariables, checkDefinitionsImport);
const AROUND_PODS = detectInFiles('Services, PodDisruptionBudgets', ['resources'], checkObjectsAroundPods);

const NOT_IN_API = { running: 'The management API does not show how the nodes are deployed and configured.' };
const ONLY_IN_FILES = { ...NOT_IN_API, scenario: 'A scenario cannot express it, or does not load with it.' };

const OF_CONTAINERS = { ...FIRST_SET, detectors: [CONTAINERS], exceptions: ONLY_IN_FILES };

export const containerRules = defineRules(OF_CONTAINERS, {
  refused_variable: { impact: 'malfunction', severity: 'critical', bearsOn: NODE_STOPS },
  no_data_volume: { impact: 'data_loss', severity: 'critical', emptiesNodes: true, bearsOn: REPLACEMENTS },
  unstable_node_name: {
    impact: 'data_loss',
    severity: 'critical',
    emptiesNodes: true,
    isAboutAbsence: true,
    bearsOn: REPLACEMENTS,
  },
  unpinned_image: {
    impact: 'disruption',
    severity: 'warning',
    fix: 'Pin the tag to the series that runs now, which "rabbitmq-diagnostics server_version" prints.',
    fixNeeds: ['rabbitmq-diagnostics'],
  },
});

const NO_WORKERS = 'Exports of pods and worker nodes are not read as part of a project.';
const OF_PODS = { ...FIRST_SET, detectors: [PODS, SCENARIO_NODES], exceptions: NOT_IN_API };

/** Most are named after their fix, whose words depend on the kind of file. */
export const podRules = defineRules(OF_PODS, {
  parallel: {
    impact: 'outage',
    needsPeers: true,
    severity: 'critical',
    patch: 'lines',
    bearsOn: ['cluster_restart'],
  },
  discovery: {
    impact: 'malfunction',
    severity: 'critical',
    onlyInManifest: 'Elsewhere, such pods are separate brokers, which never_join reports.',
    explains: 'all',
    exceptions: ONLY_IN_FILES,
    bearsOn: NODE_FAULTS,
  },
  // Both severities are released, and `--fail-on critical` and the gate for fixes depend on them.
  startup_probe: {
    impact: 'disruption',
    severity: 'warning',
    severityIn: { scenario: 'critical' },
    patch: 'lines',
    bearsOn: REPLACEMENTS,
  },
  probe_timeout: { impact: 'disruption', severity: 'warning', patch: 'lines', bearsOn: REPLACEMENTS },
  old_startup_probe: { impact: 'malfunction', severity: 'critical', patch: 'lines', bearsOn: REPLACEMENTS },
  size_hint: {
    impact: 'malfunction',
    severity: 'critical',
    extendedTo: { files: 2 },
    exceptions: {
      ...NOT_IN_API,
      scenario: 'The setting needs --allow-unmodelled, which audit does not have.',
    },
    bearsOn: REPLACEMENTS,
  },
  machines: {
    impact: 'malfunction',
    severity: 'critical',
    onlyInManifest: NO_WORKERS,
    bearsOn: ['drain', 'power_off'],
  },
  readiness_probe: { impact: 'disruption', severity: 'critical', patch: 'lines', bearsOn: REPLACEMENTS },
  readiness_probe_and_parallel: {
    impact: 'disruption',
    needsPeers: true,
    severity: 'critical',
    patch: 'lines',
    bearsOn: REPLACEMENTS,
  },
  volumes: {
    impact: 'data_loss',
    severity: 'critical',
    label: 'no persistent volume',
    detectors: [PODS, SCENARIO_NODES, LITERALS],
    emptiesNodes: true,
    explains: 'all',
    bearsOn: REPLACEMENTS,
  },
  host_names: {
    impact: 'data_loss',
    severity: 'critical',
    label: 'unstable node name',
    emptiesNodes: true,
    explains: 'all',
    exceptions: ONLY_IN_FILES,
    bearsOn: REPLACEMENTS,
  },
  network_volumes: { impact: 'message_loss', severity: 'critical', bearsOn: ['drain', 'power_off'] },
  hook: {
    impact: 'disruption',
    needsPeers: true,
    severity: 'critical',
    patch: 'lines',
    bearsOn: REPLACEMENTS,
  },
  hook_time: {
    impact: 'disruption',
    needsPeers: true,
    severity: 'critical',
    patch: 'lines',
    bearsOn: REPLACEMENTS,
  },
  zones: {
    impact: 'outage',
    needsPeers: true,
    severity: 'critical',
    explains: 'partitions',
    onlyInManifest: NO_WORKERS,
    detectors: [...OF_PODS.detectors, { ...detect('zones', [], checkNodeZones), since: 2 }],
    bearsOn: ['zone_outage'],
  },
  zone_spread: {
    impact: 'disruption',
    needsPeers: true,
    severity: 'info',
    fix: 'Add topologySpreadConstraints on topology.kubernetes.io/zone, with whenUnsatisfiable: DoNotSchedule.',
    exceptions: { ...NOT_IN_API, scenario: 'A scenario places its pods, so the rule "zones" decides.' },
    bearsOn: ['zone_outage'],
  },
  grace: { impact: 'disruption', severity: 'warning', patch: 'lines', bearsOn: REPLACEMENTS },
  clean_up: {
    impact: 'message_loss',
    needsPeers: true,
    severity: 'critical',
    patch: 'lines',
    explains: 'all',
    exceptions: ONLY_IN_FILES,
    bearsOn: NODE_FAULTS,
  },
});

const OF_SETTINGS = { ...FIRST_SET, detectors: [SETTINGS], exceptions: ONLY_IN_FILES };
const AS_NODE_SIZE = { ...NOT_IN_API, scenario: 'For a scenario, it has the kind node_size.' };
const OF_SIZES = { ...FIRST_SET, detectors: [SIZES], exceptions: AS_NODE_SIZE };
const ALARM_FROM_START = {
  impact: 'malfunction',
  severity: 'critical',
  detectors: [SIZES, SCENARIO_NODES],
  extendedTo: { scenario: 2 },
  exceptions: NOT_IN_API,
} as const;
const OF_PROBES = {
  since: 2,
  detectors: [detect(STORAGE, ['deployment'], checkProbes)],
  exceptions: NOT_IN_API,
};

export const settingRules = {
  ...defineRules(OF_SETTINGS, {
    default_user: {
      impact: 'security',
      severity: 'warning',
      detectors: [TRAFFIC, CONTAINERS, LITERALS],
      exceptions: { scenario: 'The users of a scenario say nothing about real credentials.' },
    },
    unknown_plugin: { impact: 'malfunction', severity: 'warning', detectors: [LITERALS] },
    missing_plugin: {
      impact: 'malfunction',
      severity: 'warning',
      detectors: [LITERALS],
      isAboutAbsence: true,
    },
    node_cleanup: {
      impact: 'message_loss',
      needsPeers: true,
      severity: 'warning',
      fix: 'Let the cleanup only log a warning: set cluster_formation.node_cleanup.only_log_warning to true, or CLEANUP_WARN_ONLY with the autocluster plugin.',
      detectors: [LITERALS],
      bearsOn: NODE_FAULTS,
    },
    invalid_definitions: {
      impact: 'malfunction',
      severity: 'critical',
      fix: 'Correct the syntax at or just before this line. JSON allows no trailing commas and no comments.',
      bearsOn: NODE_STOPS,
    },
    refused_setting: {
      impact: 'malfunction',
      severity: 'critical',
      hasOwnGuess: true,
      patch: 'setting',
      bearsOn: NODE_STOPS,
    },
    mqtt_packet_size: { impact: 'malfunction', severity: 'critical', hasOwnGuess: true, patch: 'lines' },
    lint: { impact: 'no_effect', severity: 'warning' },
    overridden_setting: { impact: 'no_effect', severity: 'info' },
    never_join: {
      impact: 'malfunction',
      severity: 'warning',
      hasOwnGuess: true,
      isAboutAbsence: true,
      bearsOn: NODE_FAULTS,
    },
    idle_setting: {
      impact: 'no_effect',
      severity: 'info',
      patch: 'setting',
      fix: 'Remove the setting.',
      detectors: [SETTINGS, MODEL_NOTES],
      isIneffective: true,
      allowedAs: 'setting_without_effect',
      exceptions: NOT_IN_API,
    },
    mirroring_policy: {
      impact: 'malfunction',
      severity: 'critical',
      // The nodes of a scenario have started with it, so it is left over from an upgrade.
      severityIn: { scenario: 'warning' },
      fix: 'Remove the ha-* keys, and use quorum queues for replication.',
      fixNeeds: ['quorum queues'],
      detectors: [
        {
          ...detectInFiles('settings', [], checkClassicMirroring),
          onUpgrade: detectOnUpgrade([], checkMirroringPolicies, checkMirroredQueues),
        },
        MODEL_NOTES,
      ],
      isIneffective: true,
      allowedAs: 'policy_without_effect',
      exceptions: { running: 'It is reported as upgrade_mirroring, and on 4.x as unreplicated_queue.' },
    },
    dangling_binding: {
      impact: 'no_effect',
      severity: 'warning',
      fix: 'Declare what is missing, or correct the name.',
      detectors: [DECLARATIONS],
    },
    conflicting_declaration: {
      impact: 'malfunction',
      severity: 'critical',
      fix: 'Use the same properties in both places, or declare the queue in only one.',
      detectors: [DECLARATIONS],
    },
  }),
  ...defineRules(OF_SIZES, {
    memory: { impact: 'disruption', severity: 'warning', patch: 'lines', isAboutAbsence: true },
    memory_with_limit: { impact: 'disruption', severity: 'warning', isAboutAbsence: true },
    watermark_above_limit: { impact: 'disruption', severity: 'warning' },
    wal_above_watermark: { impact: 'disruption', severity: 'warning' },
    wal_recovery: { impact: 'disruption', severity: 'warning', bearsOn: NODE_STOPS },
    wal_above_volume: { impact: 'disruption', severity: 'warning' },
    watermark_below_idle: ALARM_FROM_START,
    free_limit_above_volume: ALARM_FROM_START,
    node_size: {
      impact: 'disruption',
      severity: 'warning',
      detectors: [SCENARIO_NODES],
      exceptions: { ...NOT_IN_API, files: 'For files, each problem of size has its own kind.' },
    },
  }),
  ...defineRules(OF_SETTINGS, {
    ignored_variable: { impact: 'no_effect', severity: 'warning', detectors: [IMPORTS] },
    definitions_not_loaded: {
      impact: 'no_effect',
      severity: 'warning',
      detectors: [IMPORTS],
      isAboutAbsence: true,
    },
    no_users: {
      impact: 'malfunction',
      severity: 'warning',
      fix: 'Add the user and its permissions to the definitions.',
      detectors: [IMPORTS],
    },
    names: {
      impact: 'outage',
      needsPeers: true,
      severity: 'critical',
      patch: 'lines',
      detectors: [AROUND_PODS, SCENARIO_NODES],
      exceptions: NOT_IN_API,
      bearsOn: REPLACEMENTS,
    },
    budget: {
      impact: 'disruption',
      needsPeers: true,
      severity: 'critical',
      patch: 'budget',
      detectors: [AROUND_PODS, SCENARIO_NODES],
      exceptions: NOT_IN_API,
      bearsOn: ['drain'],
    },
    end_of_life: {
      impact: 'upkeep',
      severity: 'warning',
      detectors: [detect('the version', [], endOfLife)],
      exceptions: { scenario: 'The version of a scenario selects a model, and deploys nothing.' },
    },
  }),
  ...defineRules(OF_PROBES, {
    probe_depends_on_peers: {
      impact: 'disruption',
      needsPeers: true,
      severity: 'warning',
      fix: 'Probe only the node itself, such as its AMQP port.',
      bearsOn: NODE_FAULTS,
    },
    probe_fails_in_alarm: {
      impact: 'disruption',
      severity: 'warning',
      fix: 'Use a check that ignores alarms, or remove the probe.',
    },
    impatient_probe: {
      impact: 'disruption',
      severity: 'warning',
      fix: 'Raise the failureThreshold of the probe.',
      bearsOn: NODE_STOPS,
    },
    probe_without_listener: {
      impact: 'malfunction',
      severity: 'warning',
      fix: 'Probe a port on which the node listens.',
      exceptions: {
        ...NOT_IN_API,
        files: 'Images, variables and plugins open ports that the files do not show.',
      },
    },
  }),
  refused_definition: {
    impact: 'malfunction',
    severity: 'warning',
    since: 4,
    fix: 'Correct this entry.',
    hasOwnGuess: true,
    detectors: [detectInFiles('settings', [], checkRefusedDefinitions)],
    exceptions: ONLY_IN_FILES,
  },
  unread_conf: {
    impact: 'no_effect',
    severity: 'warning',
    since: 3,
    detectors: [detectInFiles('settings', [], checkUnreadConf)],
    exceptions: ONLY_IN_FILES,
  },
  unrecommended_setting: {
    impact: 'upkeep',
    severity: 'warning',
    since: 2,
    detectors: [detect('settings', ['settings'], checkRecommendedRanges)],
    exceptions: NOT_IN_API,
  },
} as const;
