/** The model that `init` prints and `audit` examines: a deployment with its code, its scripts and the guesses. */
import path from 'node:path';
import { listFew, formatShortList } from '../../text/phrases.ts';
import type { AuditSource } from './audit-sources.ts';
import { citeLine, describeUnreadSources, type Guess } from './cluster/guess.ts';
import type { Project, ProjectCluster, UnreadPart } from './project/project.ts';
import type { Application, AppQueue } from './application-facts.ts';
import { NO_APPLICATION } from './application/frameworks/settings.ts';
import { addAnsweredQueues, listAnsweredPolicies, omitUntypedQueues } from './answers/answered-queues.ts';
import { findClientFailover } from './client-failover.ts';
import type { ClusterAnswers } from './cluster-answers.ts';
import { findNodeDoubt } from './project/node-count.ts';

type DeployedSource = Extract<AuditSource, { readonly source: 'files' }>;

const FILES_NAMED_MAX = 2;

/** `named` are the files that the user named. An export among them answers for the queues. */
export function applyAnswers(
  source: DeployedSource,
  answers: ClusterAnswers,
  named: readonly string[],
): DeployedSource {
  const { files, application: code } = source;
  const { declared } = files;
  const exported = declared.queues[0]?.location.file;
  const hasExport =
    exported !== undefined &&
    !/\.ya?ml$/.test(exported) &&
    named.some((file) => path.resolve(file) === path.resolve(exported));
  const typed = answers.queues ? addAnsweredQueues(answers.queues, declared, code) : code;
  const application = typed && hasExport ? omitUntypedQueues(typed, declared) : typed;
  const resized = answers.nodes && findNodeDoubt(files) !== null ? files.resize!(answers.nodes.value) : files;
  return { ...source, answers, files: { ...resized, hasExport }, ...(application && { application }) };
}

export function completeModel(
  source: DeployedSource,
  project: Project,
  hasClientCode: boolean,
): DeployedSource {
  const { files, answers = {} } = source;
  if (files.scenario === null) return source;
  const script = files.unreadParts.find((part) => canApply(part, files));
  const scripted = script?.policies ?? [];
  const read = { ...files.declared, policies: [...files.declared.policies, ...scripted] };
  const policies = [
    ...scripted,
    ...(answers.queues ? listAnsweredPolicies(answers.queues, read, source.application) : []),
  ];
  const failover = findClientFailover(answers, files.nodes.length, files, source.application);
  const application = addProvisionedQueues(source.application, files);
  const additions = { application, hasClientCode, failover, policies: policies.map(({ fields }) => fields) };
  const isChanged =
    (application ?? script ?? answers.addresses ?? answers.reconnect ?? failover.services[0]) !== undefined ||
    (hasClientCode && files.scenario.standIn !== null);
  const { scenario, failure } = (isChanged ? files.buildScenarioWith?.(additions) : undefined) ?? files;
  if (scenario === null) return { ...source, files: { ...files, scenario, failure } };
  const guesses = [
    ...listNodeGuesses(files),
    ...describeExample(files),
    ...scenario.guesses,
    ...(source.borrowsCode ? [BORROWED_CODE] : []),
    ...(script === undefined ? [] : [describeScript(script)]),
    ...describeUnread(source, project, script),
  ];
  const declared = { ...files.declared, policies: [...files.declared.policies, ...policies] };
  return {
    ...source,
    files: { ...files, declared, appliedScript: script, scenario: { ...scenario, guesses } },
  };
}

const BORROWED_CODE: Guess = {
  kind: 'declarations',
  entry: 'that the code uses this deployment',
  sentence: 'The code is taken to use this deployment, although another is nearer to it.',
};

function describeExample({ brokers }: ProjectCluster): readonly Guess[] {
  return [...new Set(brokers.flatMap(({ example }) => example ?? []))].map((file) => ({
    kind: 'env_example',
    entry: `the values in ${file}`,
    sentence: `The values in ${file} are assumed, because there is no .env beside it.`,
  }));
}

/** True for policies that are new, and in virtual hosts that the scenario has. */
function canApply({ policies }: UnreadPart, { declared }: ProjectCluster): boolean {
  const vhosts = ['/', ...declared.vhosts.map(({ name }) => name)];
  const taken = declared.policies.map(({ name }) => name);
  return policies?.every(({ name, vhost }) => vhosts.includes(vhost) && !taken.includes(name)) === true;
}

function describeScript({ what, location }: UnreadPart): Guess {
  const entry = `that ${what} (${citeLine(location)}) was run`;
  return { kind: 'script', entry, sentence: `The scenario assumes ${entry}.` };
}

/** Of a queue in Terraform or Ansible, only the name and that it is not durable are read. */
function addProvisionedQueues(
  application: Application | undefined,
  { literals }: ProjectCluster,
): Application | undefined {
  const queues = literals.flatMap((literal): readonly AppQueue[] => {
    if (literal.kind !== 'non_durable_queue') return [];
    const { name, location } = literal;
    const durable = { value: false, location, evidence: '', advice: '' };
    return [
      {
        name: { text: name ?? '${NAME}', isLiteral: name !== null },
        location,
        durable,
        autoDelete: null,
        arguments: null,
      },
    ];
  });
  if (queues.length === 0) return application;
  return { ...(application ?? NO_APPLICATION), queues: [...queues, ...(application?.queues ?? [])] };
}

function listNodeGuesses({
  nodes,
  strangers,
  joining,
  clusterHint,
  mentions,
}: ProjectCluster): readonly Guess[] {
  const guess = (entry: string, sentence: string): readonly Guess[] => [{ kind: 'nodes', entry, sentence }];
  if (strangers.length > 1) {
    const names = listFew(strangers, 'nodes');
    const simulated = nodes.length > 1 ? 'a cluster' : 'a single broker';
    return guess(
      `${simulated} (nothing joins ${names})`,
      `Nothing joins ${names}, so they do not form a cluster. The scenario has ${simulated}.`,
    );
  }
  if (nodes.length === 1 && clusterHint !== undefined)
    return guess('a single node', `One node is assumed. ${clusterHint}`);
  if (clusterHint !== undefined)
    return guess(`${nodes.length} nodes`, `${nodes.length} nodes are assumed. ${clusterHint}`);
  if (joining !== 'assumed' || nodes.length < 2) return [];
  const reason =
    mentions.joining === null
      ? 'not all of the configuration was read'
      : `${mentions.joining} shows how to form one`;
  return guess('that the nodes form a cluster', `A cluster is assumed, because ${reason}.`);
}

function describeUnread(
  { files, application }: DeployedSource,
  project: Project,
  applied: UnreadPart | undefined,
): readonly Guess[] {
  const { gaps, unreadParts, mentions } = files;
  const describeFiles = (what: string, names: readonly string[]) =>
    names.length === 0 ? [] : [[what, formatShortList([...new Set(names)], FILES_NAMED_MAX)] as const];
  const hasCommand = unreadParts.some(({ kind }) => kind === 'command');
  const places = new Map([
    ...[...gaps, ...unreadParts]
      .filter((part) => part !== applied)
      .map(({ what, location }) => [what, citeLine(location)] as const),
    ...describeFiles(
      'a mention of policies',
      mentions.policies === null || hasCommand ? [] : [mentions.policies],
    ),
    ...describeFiles(
      'some client code',
      (application?.unread ?? []).map(({ location }) => location?.file ?? 'too many files'),
    ),
    ...describeFiles(
      'other setup files',
      project.unread.filter(({ isDoubtful }) => !isDoubtful).map(({ location }) => location.file),
    ),
  ]);
  return describeUnreadSources(places);
}
