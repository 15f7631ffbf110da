/** The commands of the tools as functions. */
import { alerts, type AlertsRequest, type AlertsResult } from '../../../tools/alerts/alerts.ts';
import { audit, type AuditRequest, type AuditResult } from '../../../tools/audit/audit.ts';
import { capacity, type CapacityResult } from '../../../tools/capacity/capacity.ts';
import type { CapacityRequest } from '../../../tools/capacity/request.ts';
import { check, type CheckRequest, type CheckResult } from '../../../tools/check/check.ts';
import {
  type ExportRequest,
  type ExportResult,
  exportRun,
} from '../../../tools/conform/export/export-run.ts';
import { find, type FindResult } from '../../../commands/find/find.ts';
import { incident, type IncidentRequest, type IncidentResult } from '../../../tools/incident/incident.ts';
import { init } from '../../../tools/init/init.ts';
import { upgrade, type UpgradeRequest, type UpgradeResult } from '../../../tools/upgrade/upgrade.ts';
import {
  allowFields,
  type LibraryCommand,
  requireFields,
  SEARCH_FIELDS,
  SET_FIELDS,
} from '../require-fields.ts';
import type { FeatureOptions } from '../../../runner/runner.ts';
import { createClusterReader, type FindRequest } from '../../../tools/rules/cluster/searched-cluster.ts';
import { warnOfUnknownOptions } from '../../../inputs/check-arguments.ts';

/** Rejects with UsageError or ScenarioError if the request is wrong. */
function findInCluster(request: FindRequest, options?: FeatureOptions): Promise<FindResult> {
  return find({ ...request, cluster: createClusterReader(request) }, options);
}

const SOURCE_FIELDS = allowFields(
  'user',
  'password',
  'ca',
  'timeoutMs',
  'saveSnapshot',
  'conf',
  'deployment',
  'facts',
  'render',
);

const initChecked: typeof init = (cluster, options) => {
  const known = {
    ...SOURCE_FIELDS,
    ...allowFields('sources', 'definitions', 'nodes', 'queues', 'signal', 'onProgress'),
  };
  warnOfUnknownOptions<unknown>('init', cluster, known);
  return init(cluster, options);
};

export const toolCommands = {
  alerts: requireFields<LibraryCommand<AlertsRequest, AlertsResult>>('alerts', alerts, {
    rules: 'list',
    ...SET_FIELDS,
    ...allowFields(
      'scenarios',
      'labels',
      'endpoint',
      'seed',
      'thresholds',
      'promtool',
      'environment',
      'keepTests',
    ),
  }),
  audit: requireFields<LibraryCommand<AuditRequest, AuditResult>>('audit', audit, {
    sources: 'value',
    ...SOURCE_FIELDS,
    ...allowFields(
      'onFinding',
      'alertRules',
      'promtool',
      'environment',
      'budget',
      'failOn',

      'production',
      'diffs',
      'accept',
      'baseline',
      'update',
      'onAborted',
    ),
  }),
  capacity: requireFields<LibraryCommand<CapacityRequest, CapacityResult>>('capacity', capacity, {
    cluster: 'value',
    ...SET_FIELDS,
    ...allowFields(
      'onNote',
      'consumersAway',
      'drainWithin',
      'rate',
      'body',
      'memory',
      'disk',
      'consumers',
      'processingTime',
    ),
  }),
  check: requireFields<LibraryCommand<CheckRequest, CheckResult>>('check', check, {
    files: 'list',
    ...SET_FIELDS,
    ...allowFields('deployment'),
  }),
  export: requireFields<LibraryCommand<ExportRequest, ExportResult>>('export', exportRun, {
    scenario: 'value',
    format: 'value',
    ...SET_FIELDS,
    ...allowFields('seed', 'fault', 'message', 'intervalMs', 'startMs', 'open'),
  }),
  find: requireFields<LibraryCommand<FindRequest, FindResult>>('find', findInCluster, {
    cluster: 'value',
    ...SET_FIELDS,
    ...SEARCH_FIELDS,
  }),
  incident: requireFields<LibraryCommand<IncidentRequest, IncidentResult>>('incident', incident, {
    logs: 'list',
    ...allowFields(
      'onLogsRead',
      'conf',
      'definitions',
      'clients',
      'ratePerSecond',
      'from',
      'to',
      'zone',
      'seeds',
      'rename',
      'simulate',
      'scenarioFile',
    ),
  }),
  init: initChecked,
  upgrade: requireFields<LibraryCommand<UpgradeRequest, UpgradeResult>>('upgrade', upgrade, {
    cluster: 'value',
    to: 'value',
    ...allowFields('set', 'onNote', 'from', 'rehearse'),
  }),
} as const;
