/** What the tools add to the library. */
export { rehearse } from './rehearse.ts';
export { drill } from '../../../tools/live/drill/library.ts';

export type { ClusterFiles } from '../../../tools/review/readers/cluster-scenario.ts';
export type { ClusterSources } from '../../../tools/review/readers/read-cluster.ts';
export type { AlertsRequest, AlertsResult } from '../../../tools/review/alerts/alerts.ts';
export type { AuditRequest, AuditResult } from '../../../tools/review/audit/audit.ts';
export type { CapacityResult } from '../../../tools/review/capacity/capacity.ts';
export type { CapacityRequest } from '../../../tools/review/capacity/request.ts';
export type { CheckRequest, CheckResult } from '../../../tools/review/check/check.ts';
export type { ExportRequest, ExportResult } from '../../../tools/conform/export/export-run.ts';
export type { FindRequest } from '../../../tools/review/rules/cluster/searched-cluster.ts';
export type { IncidentRequest, IncidentResult } from '../../../tools/incident/incident.ts';
export type { InitResult } from '../../../tools/review/init/init.ts';
export type { UpgradeRequest, UpgradeResult } from '../../../tools/review/upgrade/upgrade.ts';
export type { DrillBroker, DrillCallOptions } from '../../../tools/live/drill/library.ts';
export type { DrillResult } from '../../../tools/live/drill/drill.ts';
export type { RehearsalCluster, RehearseOptions } from '../../../tools/live/serve/rehearse.ts';
