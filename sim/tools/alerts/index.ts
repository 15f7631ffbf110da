/** What other features may import: evaluating alert rules against a run. */
export { RULE_BYTES_MAX } from './alerts.ts';
export { findDetectingAlerts } from './detection.ts';
export { type AlertSeries, listFirings } from './firing.ts';
export { prolongRun, STEADY_US } from './long-run.ts';
export { findPromtool, Promtool, type PromtoolEnvironment } from './promtool.ts';
export { readRuleGroups, type RuleGroup } from './rule-file.ts';
export { planTrial } from './trial.ts';
export { tryAll } from './try-all.ts';
export type { EvaluatedRun } from './tried-rules.ts';
export { createLookBack } from './windows.ts';
