/** What the tools add to the library. */
export { rehearse } from './rehearse.ts';
export { drill } from './drill.ts';

export type { ClusterFiles } from '../../../tools/readers/cluster-scenario.ts';
export type { ClusterSources } from '../../../tools/readers/read-cluster.ts';
export type { AlertsRequest } from '../../../tools/alerts/alerts.ts';
export type { AuditRequest } from '../../../tools/audit/audit.ts';
export type { CapacityRequest } from '../../../tools/capacity/request.ts';
export type { CheckRequest, CheckResult } from '../../../tools/check/check.ts';
export type { ExportRequest, ExportResult } from '../../../tools/conform/export/export-run.ts';
export type { FindRequest } from '../../../tools/rules/cluster/searched-cluster.ts';
export type { IncidentRequest } from '../../../tools/incident/incident.ts';
export type { InitResult } from '../../../tools/init/init.ts';
export type { UpgradeRequest } from '../../../tools/upgrade/upgrade.ts';
export type { DrillBroker, DrillCallOptions } from '../../../tools/drill/library.ts';
export type { RehearsalCluster, RehearseOptions } from '../../../tools/serve/rehearse.ts';
export type { PublicDrillResult as DrillResult } from './drill.ts';
