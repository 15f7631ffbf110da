/** Checks scenario files and the files of real clusters without running them. */
import type { FeatureOptions } from '../../runner/runner.ts';
import { isClusterFile } from '../../inputs/cluster-file.ts';
import { type LoadedFile, loadFiles } from '../../inputs/scenario-files.ts';
import { listScenarioWarnings } from '../../runner/scenario-warnings.ts';
import { type SetOptions, toReaderOptions } from '../../inputs/load-options.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Warning } from '../../scenario/problem.ts';
import type { Finding } from '../../analysis/result/finding.ts';
import {
  applyRules,
  describeScenario,
  listResourceWarnings,
  listScenarioCaveats,
  mergePodFindings,
  rankByDamage,
} from '../rules/index.ts';
import { type CheckedManifests, checkManifests } from './check-manifests.ts';
import { type CheckedProject, checkProject, isProjectPath } from './check-project.ts';
import { listFileFindings, listManifestFindings } from './findings.ts';
import { judgeDeployments } from './judge-deployments.ts';
import {
  type FurtherRisks,
  splitFurtherRisks,
  listPodFindings,
  type RatedPodFinding,
} from './static-findings.ts';

export interface CheckRequest extends SetOptions {
  /** Scenario files, folders, Compose files, manifests, Helm values, configuration files and definitions. */
  readonly files: readonly string[];
  /** The only deployment to check, by its name, file or folder. */
  readonly deployment?: string | undefined;
}

/** A scenario file with its `scenarios`, or with the `error` that keeps it from loading. */
export type CheckedFile = LoadedFile &
  FurtherRisks & {
    readonly caveats: readonly string[];
    readonly warnings: readonly Warning[];
    readonly findings: readonly RatedPodFinding[];
  };

export interface CheckResult {
  /** True if every scenario is valid, and the deployment files were read in full and have no critical finding. */
  readonly passed: boolean;
  /** Errors, warnings and weaknesses of all files, ranked by their damage, then what was guessed or not checked. */
  readonly findings: readonly Finding[];
  readonly manifests: CheckedManifests;
  readonly files: readonly CheckedFile[];
  /** The clusters in folders, and in files other than manifests and scenarios. */
  readonly project: CheckedProject;
}

/** Simulates nothing, so it reports no progress. Rejects with UsageError or ScenarioError if a manifest is wrong. */
export async function check(request: CheckRequest, { signal }: FeatureOptions = {}): Promise<CheckResult> {
  signal?.throwIfAborted();
  if (request.files.length === 0) throw new UsageError('nothing was checked: no file was given');
  const paths = request.files.filter((file) => request.deployment !== undefined || isProjectPath(file));
  const project =
    paths.length === 0
      ? { clusters: [], mistakes: [], skipped: [], scenarios: [] }
      : await checkProject(paths, request.deployment);
  const ofClusters = request.files.filter((file) => !paths.includes(file) && isClusterFile(file));
  const others = request.files.filter((file) => !paths.includes(file) && !ofClusters.includes(file));
  const files = loadFiles([...others, ...project.scenarios], toReaderOptions(request)).map(checkFile);
  const manifests =
    ofClusters.length === 0 ? { caveats: [], clusters: [] } : await checkManifests(ofClusters);

  const findings = rankByDamage([
    ...project.clusters.flatMap((cluster) => cluster.findings),
    ...project.skipped,
    ...listManifestFindings(manifests),
    ...files.flatMap(listFileFindings),
  ]);
  const { critical, unread } = judgeDeployments(project, manifests);
  const passed = critical.length === 0 && unread.length === 0 && !files.some((file) => 'error' in file);
  return { passed, findings, manifests, files, project };
}

function checkFile(loaded: LoadedFile): CheckedFile {
  if ('error' in loaded)
    return { ...loaded, caveats: [], warnings: [], findings: [], risks: [], warnedRisks: [] };
  const { scenarios } = loaded;
  const risks = scenarios.flatMap((scenario) => applyRules(describeScenario(scenario.name, scenario)).risks);
  return {
    ...loaded,
    caveats: listScenarioCaveats(scenarios),
    warnings: [...listScenarioWarnings(scenarios), ...listResourceWarnings(scenarios)],
    findings: mergePodFindings(listPodFindings(risks)),
    ...splitFurtherRisks(risks, ({ detail }) => detail?.isWarning === true),
  };
}
