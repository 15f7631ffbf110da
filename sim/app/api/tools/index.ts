/** What the tools add to the library. */
export { rehearse } from './rehearse.ts';
export { drill } from './drill.ts';

export type { ClusterFiles } from '../../../tools/review/readers/cluster-scenario.ts';
export type { ClusterSources } from '../../../tools/review/readers/read-cluster.ts';
export type { AlertsRequest } from '../../../tools/review/alerts/alerts.ts';
export type { AuditRequest } from '../../../tools/review/audit/audit.ts';
export type { CapacityRequest } from '../../../tools/review/capacity/request.ts';
export type { CheckRequest, CheckResult } from '../../../tools/review/check/check.ts';
export type { ExportRequest, ExportResult } from '../../../tools/conform/export/export-run.ts';
export type { FindRequest } from '../../../tools/review/rules/cluster/searched-cluster.ts';
export type { IncidentRequest } from '../../../tools/incident/incident.ts';
export type { InitResult } from '../../../tools/review/init/init.ts';
export type { UpgradeRequest } from '../../../tools/review/upgrade/upgrade.ts';
export type { DrillBroker, DrillCallOptions } from '../../../tools/live/drill/library.ts';
export type { RehearsalCluster, RehearseOptions } from '../../../tools/live/serve/rehearse.ts';
export type { PublicDrillResult as DrillResult } from './drill.ts';
