/** Turns operands into clusters: the URL of a management API, a snapshot folder, a project's files, or a scenario. */
import path from 'node:path';
import { readScenario } from '../../inputs/scenario-files.ts';
import { readText, tryReadText } from '../../inputs/text-file.ts';
import type { SetOptions } from '../../inputs/load-options.ts';
import { type Data, readField } from '../../scenario/text/document.ts';
import { tryParseJson } from '../../scenario/text/json.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Scenario } from '../../scenario/model.ts';
import { list } from '../../text/phrases.ts';
import { joinSettings, readSettingsFiles } from './project/settings-file.ts';
import { parseAddress, isAddress } from './management/address.ts';
import type { SnapshotRemark } from './management/facts.ts';
import {
  checkSnapshotTarget,
  isSnapshotFolder,
  readSnapshot,
  saveSnapshot,
} from './management/snapshot-folder.ts';
import type { ManagementSnapshot } from './management/snapshot.ts';
import type { DerivedScenario } from './management/derived-data.ts';
import { deriveScenario } from './management/derive-scenario.ts';
import type { Project, ProjectCluster } from './project/project.ts';
import { readProject } from './project/read-project.ts';
import { type ReadContext, runInTime } from './read-context.ts';
import { matchDeployments } from './project/choose-deployment.ts';
import type { ClusterAnswers } from './cluster-answers.ts';

export interface SourceOptions {
  /** A user of the management API with the `monitoring` tag. There is no default. */
  readonly user?: string | undefined;
  /** By default the value of RABBITMQ_PASSWORD or WATERSHIP_PASSWORD. A function is called only for a URL. */
  readonly password?: string | ((user: string, host: string) => Promise<string>) | undefined;
  /** A PEM file with the certificates of the authorities to trust. */
  readonly ca?: string | undefined;
  /** The time limit for each request; 30 s by default. */
  readonly timeoutMs?: number | undefined;
  /** A new or empty folder in which the replies are saved, without secrets. */
  readonly saveSnapshot?: string | undefined;
  /** Configuration files, such as `rabbitmq.conf`. */
  readonly conf?: readonly string[] | undefined;
  /** The deployment to examine, by its name, file or folder. */
  readonly deployment?: string | undefined;
  /**
   * The file with the answers to the questions of `audit` and `init`; by default `watership-facts.yaml` in a source.
   */
  readonly facts?: string | undefined;
  /** Renders charts and kustomizations with the installed `helm` and `kustomize`. */
  readonly render?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onProgress?: ((text: string) => void) | undefined;
}

export type SourceCluster = {
  /** Absent if there is nothing to ask about it. */
  readonly answers?: ClusterAnswers;
} & (
  | {
      readonly source: 'live' | 'snapshot';
      readonly name: string;
      readonly derived: DerivedScenario;
      /** The files that were combined with it. Their settings are already part of the derived scenario. */
      readonly files: ProjectCluster | null;
    }
  | { readonly source: 'files'; readonly name: string; readonly files: ProjectCluster }
  | {
      readonly source: 'scenario';
      readonly name: string;
      readonly file: string;
      readonly scenario: Scenario;
    }
);

export interface Sources {
  readonly clusters: readonly SourceCluster[];
  /** Null if no operand names a project's folder or file. */
  readonly project: Project | null;
}

export function readPassword(environment: {
  readonly [name: string]: string | undefined;
}): string | undefined {
  return environment['RABBITMQ_PASSWORD'] || environment['WATERSHIP_PASSWORD'] || undefined;
}

function isRunningCluster(operand: string): boolean {
  return isAddress(operand) || isSnapshotFolder(operand);
}

/** Rejects with UsageError or ScenarioError. */
export async function readSources(
  operands: readonly string[],
  options: SourceOptions & SetOptions & ReadContext & { readonly allowsNone?: boolean } = {},
  answers: ClusterAnswers = {},
): Promise<Sources> {
  const { conf = [] } = options;
  const [running, ...moreRunning] = operands.filter(isRunningCluster);
  if (moreRunning.length > 0) throw new UsageError('only one URL or snapshot can be read at a time');
  if (running === undefined || !isAddress(running)) refuseConnectionOptions(options);
  if (operands.length + conf.length === 0)
    throw new UsageError('no cluster was named', 'pass a folder, files, or the URL of a management API');

  // Files come first, so that a mistake in them costs no request.
  const others = operands.filter((operand) => operand !== running);
  const scenarios = others.filter(isScenarioFile).map((file): SourceCluster => {
    const scenario = runInTime(options.timeLimit, () =>
      readScenario(file, options, 'remove the matrix, or use watership run --matrix'),
    );
    return { source: 'scenario', name: scenario.name, file, scenario };
  });
  const paths = [...others.filter((operand) => !isScenarioFile(operand)), ...conf];
  const context = running === undefined ? options : { ...options, readsExample: false };
  const project =
    paths.length === 0
      ? null
      : runInTime(options.timeLimit, () => readProject(paths, undefined, options.render, context));
  const settingsFiles = conf.map((file) => path.normalize(file));
  if (running !== undefined) {
    // Whatever they are called, these files are read as the running cluster's settings.
    return {
      clusters: [await readRunningCluster(running, project, options, answers), ...scenarios],
      project: project && {
        ...project,
        unused: project.unused.filter((file) => !settingsFiles.includes(file)),
      },
    };
  }

  const unused = project?.unused.find((file) => settingsFiles.includes(file));
  if (unused !== undefined)
    throw new UsageError(
      `--conf ${unused} has no RabbitMQ configuration`,
      'pass rabbitmq.conf, advanced.config, a manifest, Helm values or a Compose file',
    );
  const ofFiles = (project?.clusters ?? []).map((files): SourceCluster => ({
    source: 'files',
    name: files.name,
    files,
  }));
  if (ofFiles.length + scenarios.length === 0 && project?.unread.length === 0 && options.allowsNone !== true)
    throw createNoClusterError(paths, project);
  return { clusters: [...ofFiles, ...scenarios], project };
}

export function createNoClusterError(
  paths: readonly string[],
  { limitsHit, scenarios, ignored }: Project,
  usual = 'Watership reads Compose files, Kubernetes manifests, Helm values, rabbitmq.conf and definitions',
): UsageError {
  const hint = ignored.length > 0 ? `.gitignore hides ${ignored[0]}; name that file to read it` : usual;
  return new UsageError(
    `no RabbitMQ cluster was found in ${list(paths)}${limitsHit.length > 0 ? ', but the search was incomplete' : ''}`,
    scenarios.length > 0
      ? `to examine a scenario, name its file, such as ${scenarios[0]}`
      : (limitsHit[0] ?? hint),
  );
}

function refuseConnectionOptions({ user, ca, timeoutMs, saveSnapshot: folder }: SourceOptions): void {
  const given = Object.entries({ user, ca, timeout: timeoutMs, 'save-snapshot': folder });
  const [option] = given.find(([, value]) => value !== undefined) ?? [];
  if (option !== undefined)
    throw new UsageError(
      `--${option} needs the URL of a management API`,
      'for example https://mq.example.com:15671',
    );
}

function isScenarioFile(file: string): boolean {
  const text = tryReadText(file);
  const json = tryParseJson(text) as Data;
  return ['name', 'nodes'].every(
    (key) => new RegExp(`^${key}\\s*:`, 'm').test(text) || readField(json, key) !== undefined,
  );
}

async function readRunningCluster(
  operand: string,
  project: Project | null,
  options: SourceOptions & ReadContext,
  answers: ClusterAnswers,
): Promise<SourceCluster> {
  const { conf = [], saveSnapshot: folder } = options;
  const stated = readSettingsFiles(conf.map((file) => ({ file, text: readText(file) }))).settings;
  const candidates = matchDeployments(project?.clusters ?? [], options.deployment);
  const isLive = isAddress(operand);
  if (folder !== undefined) checkSnapshotTarget(folder);
  const snapshot = isLive
    ? await loadSnapshot(operand, options)
    : runInTime(options.timeLimit, () => readSnapshot(operand));
  const files = findMatchingFiles(candidates, snapshot);
  const settings = conf.length > 0 ? joinSettings(stated) : (files?.settings ?? []);
  // advanced.config alone leaves open what rabbitmq.conf says.
  const hasConf = stated.some(({ advanced }) => advanced.length === 0);
  const areComplete = conf.length > 0 ? hasConf : files?.gaps.length === 0 && files.purpose === 'deployment';
  const derived = runInTime(options.timeLimit, () =>
    deriveScenario(snapshot, conf.length + settings.length > 0 ? settings : null, areComplete, answers),
  );
  if (folder !== undefined) saveSnapshot(folder, snapshot);
  const unmatched: readonly SnapshotRemark[] =
    project === null || files !== null || conf.length > 0 || candidates.length === 0
      ? []
      : [
          {
            kind: 'unmatched_files',
            message: `The files describe ${candidates.length} clusters, and it is not clear which one is running here, so their settings were not used. Choose one with --deployment.`,
          },
        ];
  return {
    source: isLive ? 'live' : 'snapshot',
    name: derived.facts.name,
    derived: { ...derived, skipped: [...derived.skipped, ...unmatched] },
    answers,
    files,
  };
}

/** The only cluster in the files, or the only one whose name or nodes the running cluster mentions. */
function findMatchingFiles(
  clusters: readonly ProjectCluster[],
  { overview }: ManagementSnapshot,
): ProjectCluster | null {
  const reported = JSON.stringify([readField(overview, 'cluster_name'), readField(overview, 'node')]);
  const words = new Set(
    reported.split(/[^\w-]+/).flatMap((word) => [word, word.replace(/(?:-server)?-\d+$/, '')]),
  );
  const choices = [
    clusters,
    clusters.filter(({ name, nodes }) => [name, ...nodes].some((word) => words.has(word))),
    clusters.filter(({ purpose }) => purpose === 'deployment'),
  ];
  return choices.find((choice) => choice.length === 1)?.[0] ?? null;
}

async function loadSnapshot(operand: string, options: SourceOptions): Promise<ManagementSnapshot> {
  const { timeoutMs, signal, password: given = readPassword(process.env) } = options;
  const { base, user: userInUrl } = parseAddress(operand);
  const user = options.user ?? userInUrl;
  if (!user) throw new UsageError('--user is missing', 'name a user with the monitoring tag');
  if (user.includes(':'))
    throw new UsageError(
      '--user takes only the user name',
      'set RABBITMQ_PASSWORD or enter the password at the prompt',
    );
  const ca = options.ca === undefined ? undefined : readCertificates(options.ca, base);
  const password = typeof given === 'function' ? await given(user, base.host) : given;
  if (password === undefined) throw new UsageError('the password is missing', 'set RABBITMQ_PASSWORD');
  // Loaded on demand, because most commands never need TLS.
  const { takeSnapshot } = await import('./management/take-snapshot.ts');
  return takeSnapshot({ base, user, password, ca, timeoutMs, signal }, options.onProgress);
}

function readCertificates(file: string, base: URL): string {
  if (base.protocol !== 'https:') throw new UsageError('--ca needs an https:// URL');
  const pem = readText(file);
  if (!pem.includes('-----BEGIN CERTIFICATE-----'))
    throw new UsageError(`${file} contains no PEM certificate`);
  return pem;
}
