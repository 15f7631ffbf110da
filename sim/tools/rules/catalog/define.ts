/** What a rule is, and what many rules share. */
import type { Severity } from '../../../analysis/result/finding.ts';
import { type Cluster, isInvented, type ValueName } from '../cluster/cluster.ts';
import type { StaticCheck } from '../deployment/problem.ts';
import type { Detection } from '../rule.ts';
import type { TrialFailure } from '../trials/failures.ts';
import { losesMirrors, type UpgradeCheck } from '../upgrade/obstacle.ts';
import type { SetupRisks } from '../../../runs/setup-risks.ts';

/** `files` deploy a cluster or use it, and `running` is the management API or a snapshot of it. */
export type RuleInput = 'scenario' | 'files' | 'running';

export interface RuleNeeds {
  /** What is listed as not checked if a needed value is unknown. */
  readonly topic: string;
  readonly needs: readonly ValueName[];
}

export interface UpgradeDetector extends RuleNeeds {
  readonly checks: readonly UpgradeCheck[];
}

/** Rules may share a detector. It runs once, and names the rule in the `kind` of each finding. */
export interface RiskDetector extends RuleNeeds {
  readonly find: (cluster: Cluster) => readonly Detection[];
  /** True if it judges the deployment. Runs may prove such a finding, but never weaken it. */
  readonly isOfDeployment?: boolean;
  /** What the same mistake does to an upgrade. */
  readonly onUpgrade?: UpgradeDetector;
  /** The rule set that added it to rules of an earlier one. */
  readonly since?: number;
}

/** The kinds of damage that a rule can stand for, the worst first. */
export const RISK_IMPACTS = [
  // Something does not work even without a failure, such as a node that does not start.
  'malfunction',
  // A routine replacement deletes everything that a node stores.
  'data_loss',
  // A failure loses messages.
  'message_loss',
  // A failure or a growing backlog stops the service until a node returns or someone intervenes.
  'outage',
  // Messages are discarded by a limit or a handler, which their owner may intend.
  'discard',
  'security',
  // The service slows down, or stops if a second condition is met, such as an alarm or a slow boot.
  'disruption',
  // A setting or a declaration does not do what it seems to.
  'no_effect',
  'upkeep',
] as const;

export type RiskImpact = (typeof RISK_IMPACTS)[number];

/** Its id is its key in the registry. */
export interface RiskRule {
  /** Findings of one severity are ranked by this. */
  readonly impact: RiskImpact;
  /** The damage takes several nodes, so the finding is never critical on a single one. */
  readonly needsPeers?: boolean;
  /** A detector may know better in a single case. */
  readonly severity: Severity;
  /** The inputs in which it has another severity. */
  readonly severityIn?: Readonly<Partial<Record<RuleInput, Severity>>>;
  /** The risk in a few words, if the id does not read well. */
  readonly label?: string;
  /** Absent if the fix always depends on the case, so that the detector words it. */
  readonly fix?: string;
  /** What `fix` needs and an old release may lack, by the names in `additions.ts`. */
  readonly fixNeeds?: readonly string[];
  /**
   * How `audit` writes the fix as a diff, if it is complete and safe on a running broker. A new node name or volume is
   * not, and neither is a changed declaration, or anything that clients must be ready for.
   */
  readonly patch?: 'lines' | 'setting' | 'policy' | 'budget';
  readonly detectors: readonly RiskDetector[];

  /** The rule set that added it. Each release with new rules takes the next number, and baselines record it. */
  readonly since: number;
  /** The later rule sets that extended it to further inputs. */
  readonly extendedTo?: Readonly<Partial<Record<RuleInput, number>>>;
  /** The inputs in which no command reports it, each with the reason. */
  readonly exceptions?: Readonly<Partial<Record<RuleInput, string>>>;
  /** Why, of all files, only a manifest that is named to `check` shows it. */
  readonly onlyInManifest?: string;
  /** Its kind in `check` for pods. */
  readonly alias?: string;
  /** Its name in `accept`, if that is not its id. */
  readonly allowedAs?: string;
  /** `accept` has it under `ineffective_setting` instead of `risk`. */
  readonly isIneffective?: boolean;
  /** It follows from a setting that is absent, which a variable that was not read may supply. */
  readonly isAboutAbsence?: boolean;
  /** The scenario of `init` has the mistake in its workloads, or does without it and says so in a guess. */
  readonly hasOwnGuess?: boolean;
  /** A node loses its data when it is replaced, which exposes every queue. */
  readonly emptiesNodes?: boolean;
  /** The columns of a failed check that it explains, besides those of its hazard. */
  readonly damages?: SetupRisks['risks'][number]['damages'];
  /** The simulated failures whose damage it explains, besides those of its hazard. */
  readonly explains?: 'all' | 'partitions';
  /** The kinds of faults that a cluster with this risk cannot be said to survive, however one run ends. */
  readonly bearsOn?: readonly TrialFailure['kind'][];
}

/** Rules that have `shared` in common, unless they say otherwise. */
export function defineRules<Shared extends Partial<RiskRule>, Id extends string>(
  shared: Shared,
  rules: Record<Id, NoInfer<Omit<RiskRule, keyof Shared> & Partial<RiskRule>>>,
): Record<Id, RiskRule> {
  const entries = Object.entries<Partial<RiskRule>>(rules).map(([id, own]) => [id, { ...shared, ...own }]);
  return Object.fromEntries(entries) as Record<Id, RiskRule>;
}

export function detect(
  topic: string,
  needs: readonly ValueName[],
  ...checks: readonly RiskDetector['find'][]
): RiskDetector {
  return { topic, needs, find: (cluster) => checks.flatMap((check) => check(cluster)) };
}

export function detectInFiles(
  topic: string,
  needs: readonly ValueName[],
  ...checks: readonly StaticCheck[]
): RiskDetector {
  const find = (cluster: Cluster): readonly Detection[] => {
    const { deployment, runtime, application, queues, upgradePath } = cluster;
    if (deployment === null) return [];
    const checked = {
      ...deployment,
      name: deployment.ownName,
      runtime,
      application,
      hasQuorumQueues: queues.some((queue) => queue.type === 'quorum' && !isInvented(queue)),
      doesMirroringBlockUpgrade: upgradePath.some((hop) => losesMirrors(hop, cluster)),
    };
    return checks.flatMap((check) => check(checked));
  };
  return { topic, needs: ['deployment', ...needs], find, isOfDeployment: true };
}

export function detectOnUpgrade(
  needs: readonly ValueName[],
  ...checks: readonly UpgradeCheck[]
): UpgradeDetector {
  return { topic: 'related upgrade obstacles', needs: ['target', ...needs], checks };
}

/** The rules of release 2.2. */
export const FIRST_SET = { since: 1 } as const;
