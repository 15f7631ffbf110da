/** What other features may import: the cluster model, its rules and their trials. */
export {
  type Cluster,
  type ClusterModel,
  type ClusterQueue,
  hasModel,
  isInvented,
  isRunning,
  knows,
  type ModelledCluster,
  requireModel,
  type ValueName,
} from './cluster/cluster.ts';
export type { QueueDefinition } from './cluster/definitions.ts';
export { describeApplication, describeFiles } from './cluster/from-files.ts';
export { describeNamedFiles } from './cluster/from-named-files.ts';
export { describeScenario } from './cluster/from-scenario.ts';
export { describeClusterBugs, findOldRelease } from './cluster/known-bugs.ts';
export { describeSource, loadCluster } from './cluster/load-cluster.ts';
export { toText } from './cluster/scenario-data.ts';
export { listScenarioCaveats, mergePodFindings, type PodFinding } from './deployment/check-pods.ts';
export { toPodFinding } from './deployment/pod-finding.ts';
export { listResourceWarnings } from './deployment/resource-warnings.ts';
export { canPartition } from './messaging/partitions.ts';
export { collectSetupRisks } from './setup-risks.ts';
export { findRule, type Risk, RULE_SET } from './catalog/index.ts';
export { applyRules, findObstacles, type SkippedRules, temper } from './registry.ts';
export { compareByDamage, rankByDamage } from './ranking.ts';
export { listGuessedFacts } from './guessed-facts.ts';
export {
  identifyMistake,
  isInCode,
  isPartOfMistake,
  listFixedKeys,
  mergeLocations,
} from './same-mistakes.ts';
export { concernCluster, concernQueues } from './rule.ts';
export { listConsumedQueues, listPublishedQueues } from './trials/common-trials.ts';
export {
  buildScenario,
  compareCuts,
  type Cut,
  describeBasis,
  describeScale,
  describeTrialQueue,
  formatCut,
  hasKnownLoad,
} from './trials/cut.ts';
export type { TrialFailure } from './trials/failures.ts';
export { setClientKeys } from './trials/flow.ts';
export { type Cost, isFixed, measureCost, showsCost, type TrialMeasure } from './trials/measures.ts';
export { isMirrored } from './trials/queue-rows.ts';
export type { Hop } from './cluster/hop.ts';
export {
  endsMirroring,
  formatObstacle,
  formatVhostCommand,
  formatWholeRemedy,
  isBlocker,
  losesMirrors,
  type ObstacleKind,
  type ObstacleWeight,
  toObstacleFinding,
  toSentence,
  type UpgradeObstacle,
} from './upgrade/obstacle.ts';
export { setTarget } from './upgrade/obstacles.ts';
export { listManuallySynchronised, listMirrored } from './upgrade/queues.ts';
export { isSingleNode } from './upgrade/single-node.ts';
export {
  type DecidingFacts,
  findDecidingFacts,
  listOverruledAnswers,
  listOverrulingAnswers,
} from './deciding-facts.ts';
export { listUnjudged } from './cluster/unjudged.ts';
export { addGuesses, describeDoubted } from './messaging/guesses.ts';
export { listPolicyLines } from './upgrade/migration.ts';
