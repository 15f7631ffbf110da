/** Completes the scenario of a chosen deployment with its application, and with what was seen but not read. */
import { listFew } from '../../../core/public/wording.ts';
import type { AuditSource } from './audit-sources.ts';
import { citeLine, type Guess } from './cluster/guess.ts';
import type { Project, ProjectCluster } from './project/project.ts';

type DeployedSource = Extract<AuditSource, { readonly source: 'files' }>;

/** The deployment must have a scenario. Throws UsageError. */
export function completeScenario(source: DeployedSource, project: Project): DeployedSource {
  const { files, application } = source;
  const scenario = (application && files.buildScenarioWith?.(application)) ?? files.scenario!;
  const guesses = [...listNodeGuesses(files), ...scenario.guesses, ...listUnread(source, project)];
  return { ...source, files: { ...files, scenario: { ...scenario, guesses } } };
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
  if (joining !== 'assumed' || nodes.length < 2) return [];
  const reason =
    mentions.joining === null
      ? 'not all of the configuration was read'
      : `${mentions.joining} shows how to form one`;
  return guess('that the nodes form a cluster', `A cluster is assumed, because ${reason}.`);
}

function listUnread({ files, application, borrowsCode }: DeployedSource, project: Project): readonly Guess[] {
  const { gaps, unreadParts, mentions } = files;
  const guess = (entry: string, sentence: string): Guess => ({ kind: 'not_read', entry, sentence });
  const describe = (what: string): Guess => guess(`no effect of ${what}`, `Seen, but not read: ${what}.`);
  const describeFiles = (what: string, names: readonly string[]): readonly Guess[] =>
    names.length === 0 ? [] : [describe(`${what} in ${listFew([...new Set(names)], 'files')}`)];
  const parts = new Map([...gaps, ...unreadParts].map(({ what, location }) => [what, location]));
  const hasCommand = unreadParts.some(({ kind }) => kind === 'command');
  return [
    ...(borrowsCode
      ? [
          guess(
            'that the code uses this deployment',
            'The code is taken to use this deployment, although another is nearer to it.',
          ),
        ]
      : []),
    ...[...parts].map(([what, location]) => describe(`${what} (${citeLine(location)})`)),
    ...describeFiles('the policies', mentions.policies === null || hasCommand ? [] : [mentions.policies]),
    ...describeFiles(
      'some of the code',
      (application?.unread ?? []).map(({ location }) => location?.file ?? 'the repository'),
    ),
    ...describeFiles(
      'the setup',
      project.unread.filter(({ isDoubtful }) => !isDoubtful).map(({ location }) => location.file),
    ),
  ];
}
