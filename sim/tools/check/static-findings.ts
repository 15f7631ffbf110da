/** Everything that the rules say about a cluster without running it. */
import {
  createSkippedFinding,
  type Finding,
  type FindingLocation,
  SEVERITY_RANK,
} from '../../analysis/result/finding.ts';
import { omitFullStop } from '../../output/words/prose.ts';
import type { ProjectCluster } from '../readers/project/project.ts';
import {
  applyRules,
  describeFiles,
  findRule,
  isInCode,
  listGuessedFacts,
  rankByDamage,
  type Risk,
  type Cluster,
  type PodFinding,
} from '../rules/index.ts';

/** `status` is `failed`, or `skipped` if the files cannot tell. */
export interface StaticFinding extends Finding {
  /** One line that states the problem with the names concerned. */
  readonly title: string;
  /** The virtual host of `queues`; null if there are none. */
  readonly vhost: string | null;
  readonly queues: readonly string[];
  readonly nodes: readonly string[];
  /** Every line with this mistake, if there are several. */
  readonly locations?: readonly FindingLocation[];
  /** For a project: the clients concerned. */
  readonly clients?: readonly string[];
  /** For a project: the setting, variable or policy concerned, if there can be several findings of this kind. */
  readonly key?: string;
  /** Set for a mistake in application code. */
  readonly in_code?: true;
  /** The guessed facts without which it may not hold, if there are any. */
  readonly depends_on?: readonly string[];
}

/** Ranked by their damage. `whole` is the same cluster with the code and the scripts around its files. */
export function listStaticFindings(files: ProjectCluster, whole?: Cluster): readonly StaticFinding[] {
  const cluster = whole ?? describeFiles(files);
  const { risks, unchecked } = applyRules(cluster);

  const failed = risks.map((risk) => ({
    ...toStaticFinding(risk),
    ...describeInProject(risk, cluster),
    // For pods, `check` calls it what it does in a single manifest.
    ...(files.platform === 'kubernetes' && { kind: findRule(risk.kind)?.alias ?? risk.kind }),
  }));
  // `check` is about these files, so it does not list what only other sources could show.
  const skipped = unchecked
    .filter(({ location }) => location !== null)
    .map(({ kind, message, title = omitFullStop(message), location }) =>
      reportSkipped(kind, title, message, location),
    );
  return rankByDamage([...failed, ...skipped]);
}

/** What ranks a finding, and identifies it among those of other deployments. */
function describeInProject(
  risk: Risk,
  cluster: Cluster,
): Pick<StaticFinding, 'clients' | 'key' | 'in_code' | 'depends_on'> {
  const facts = listGuessedFacts(risk, cluster);
  return {
    clients: risk.clients,
    ...(risk.key !== undefined && { key: risk.key }),
    ...(isInCode(cluster, risk) && { in_code: true }),
    ...(facts.length > 0 && { depends_on: facts }),
  };
}

/** The risks of a scenario or a manifest that are not weaknesses of its pods. */
export interface FurtherRisks {
  readonly risks: readonly StaticFinding[];
  /** Those that `check` prints in another form, such as a warning. JSON also has them under the ids of their rules. */
  readonly warnedRisks: readonly StaticFinding[];
}

export interface RatedPodFinding extends PodFinding, Pick<Finding, 'severity'> {}

/** Ranked by their damage. */
export function listPodFindings(risks: readonly Risk[]): readonly RatedPodFinding[] {
  return rankByDamage(risks).flatMap((risk) => {
    const pod = risk.detail?.pod;
    return pod === undefined ? [] : { ...pod, severity: risk.severity };
  });
}

export function splitFurtherRisks(risks: readonly Risk[], isWarned: (risk: Risk) => boolean): FurtherRisks {
  // The cells of a matrix repeat each other. A risk counts with its highest severity in any of them.
  const distinct = new Map<string, Risk>();
  for (const risk of risks) {
    const key = JSON.stringify([risk.title, risk.location]);
    const { severity } = distinct.get(key) ?? risk;
    if (SEVERITY_RANK[risk.severity] <= SEVERITY_RANK[severity]) distinct.set(key, risk);
  }
  const select = (wanted: boolean) =>
    [...distinct.values()]
      .filter((risk) => risk.detail?.pod === undefined && isWarned(risk) === wanted)
      .map(toStaticFinding);
  return { risks: rankByDamage(select(false)), warnedRisks: select(true) };
}

function toStaticFinding({ locations, fix, ...risk }: Risk): StaticFinding {
  return {
    feature: 'check',
    status: 'failed',
    kind: risk.kind,
    severity: risk.severity,
    title: risk.title,
    message: risk.message,
    location: risk.location,
    ...(locations !== undefined && locations.length > 1 && { locations }),
    hazard: risk.hazard,
    evidence: risk.evidence,
    fix: fix && { ...fix, tested: false },
    vhost: risk.vhost,
    queues: risk.queues,
    nodes: risk.nodes,
  };
}

export function reportSkipped(
  kind: string,
  title: string,
  message: string,
  location: FindingLocation | null,
): StaticFinding {
  return {
    ...createSkippedFinding('check', kind, message, location),
    title,
    vhost: null,
    queues: [],
    nodes: [],
  };
}

export function isRisk({ status, severity }: Finding): boolean {
  return status === 'failed' && severity !== 'info';
}
