/** What definitions, configuration files, provisioning code and applications declare. */
import { tryReadText } from '../../../inputs/text-file.ts';
import { toMap } from '../../../scenario/text/document.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { Application, AppQueue } from '../../readers/application-facts.ts';
import type { TextFile } from '../../readers/kubernetes/manifests/cluster-files.ts';
import type { DeclaredEntry, ProjectCluster } from '../../readers/project/project.ts';
import { refusesTransientQueues } from './version-in-use.ts';
import type { Cluster, ClusterQueue } from './cluster.ts';
import {
  type ClusterDefinitions,
  type ClusterSetting,
  type DefinitionEntry,
  findExportedRelease,
  findQuorumSize,
  hasKnownPattern,
  type DefinedQueue,
  resolveDefinitions,
} from './definitions.ts';
import { findLiterals } from './file-origins.ts';
import { placeReplicas } from './from-scenario.ts';
import { createDeadLetterFinder, isTemporaryName, createOutrankedPolicyFinder } from './scenario-data.ts';
import { guessArguments, listUsedQueues, showsType } from '../../readers/cluster/code-queues.ts';
import { readTextField, readVhost } from '../../readers/cluster/definitions.ts';

export function collectDefinitions(
  files: ProjectCluster | null,
  application: Application | null,
  version: Version,
): ClusterDefinitions {
  const { vhosts = [], policies = [], exchanges = [], parameters = [] } = files?.declared ?? {};
  const defined = files === null ? [] : listDefined(files);
  const names = new Set(defined.map(({ name }) => name));
  // A short-lived queue is rightly not durable, as long as the broker accepts that.
  const isRefused = refusesTransientQueues(files);
  const judged = (application === null ? [] : listUsedQueues(application, names)).filter(
    ({ isShortLived, durable }) => !isShortLived || (isRefused && durable?.value === false),
  );
  const queues = [...defined, ...listDeclared(judged)];
  return resolveDefinitions(
    {
      vhosts: vhosts.map(toEntry),
      queues: queues.length > 0 || files === null ? queues : listStandIn(files, application),
      policies: policies.map(toEntry),
      exchanges: exchanges.map(toEntry),
      parameters: parameters.map(toEntry),
      settings: files === null ? [] : listSettings(files),
      release: files && findRelease(files),
    },
    version,
  );
}

export function collectQueues(
  files: ProjectCluster | null,
  definitions: ClusterDefinitions,
  placement: Pick<Cluster, 'nodes' | 'version'>,
): readonly ClusterQueue[] {
  const { queues, policies } = definitions;
  const ofUsers = policies.filter((policy) => policy.isOperatorPolicy !== true && hasKnownPattern(policy));
  const findOutranked = createOutrankedPolicyFinder(ofUsers.map(({ fields }) => fields));
  const findDeadLetterQueue = createDeadLetterFinder(files?.declared.bindings.map(({ fields }) => fields));
  return queues
    .filter(({ name }) => !isTemporaryName(name))
    .map((queue) => {
      const { name, vhost, type, settings, policy } = queue;
      const isAlone = type !== 'classic' && queue.guessed?.includes('members') === true;
      return {
        ...queue,
        durable: queue.durable || type !== 'classic',
        replicas: isAlone
          ? placement.nodes.slice(0, 1)
          : placeReplicas(queue, undefined, placement, findQuorumSize(definitions)),
        isSynchronised: true,
        persistentBacklog: 0,
        transientBacklog: 0,
        bodyBytes: null,
        rate: null,
        consumers: null,
        deadLetterQueue: findDeadLetterQueue(vhost, name, settings),
        outrankedPolicy: findOutranked(vhost, name, policy?.name),
      };
    });
}

/** An export names the release that once wrote it. If an image has a version, that is what runs today. */
function findRelease({ scenario, brokers }: ProjectCluster): ClusterDefinitions['release'] {
  const exported = scenario?.exported ?? null;
  const release = exported && findExportedRelease(exported.file, exported.text);
  if (release === null) return null;
  const isCurrent = brokers.every(
    ({ image }) =>
      image === null || image.version === null || image.name.split(/[:@-]/).includes(release.name),
  );
  return isCurrent ? release : null;
}

function toEntry({ location, locateKey, ...entry }: DeclaredEntry): DefinitionEntry {
  return { ...entry, locate: (...keys) => (keys.length === 0 ? location : locateKey(...keys.map(String))) };
}

/** An Erlang term has no place of its own. If no file has its key, an operator or a chart has added the setting. */
function listSettings({ settings, files }: ProjectCluster): readonly ClusterSetting[] {
  let texts: readonly TextFile[] | undefined;
  const read = () => (texts ??= files.map((file) => ({ file, text: tryReadText(file) })));
  return settings
    .filter(({ shovel }) => shovel === undefined)
    .flatMap(({ key, value, place = findKey(read(), key) }) => (place === null ? [] : { key, value, place }));
}

/** The last line with the key, or else with its first part, that is no comment. */
function findKey(files: readonly TextFile[], key: string): FindingLocation | null {
  for (const name of [key, key.split('.')[0]!]) {
    const word = new RegExp(`(?<![\\w.])${name.replaceAll(/\W/g, String.raw`\$&`)}(?![\\w.])`);
    for (const { file, text } of files.filter((each) => each.text.includes(name))) {
      const lines = text.split('\n');
      const at = lines.findLastIndex((line) => !/^\s*[#%]/.test(line) && word.test(line));
      if (at >= 0) return { file, line: at + 1, column: lines[at]!.search(word) + 1 };
    }
  }
  return null;
}

function listDefined(files: ProjectCluster): readonly DefinedQueue[] {
  return [
    ...files.declared.queues.map(toEntry).map(({ name, vhost, fields, locate }) => ({
      name,
      vhost,
      writtenType: fields['type'],
      durable: fields['durable'] !== false,
      autoDelete: fields['auto_delete'] === true,
      arguments: toMap(fields['arguments']),
      location: locate(),
      locate,
      ...(files.lateJoin && { guessed: ['members' as const] }),
    })),
    ...findLiterals(files, 'non_durable_queue').map(({ name, location }) => ({
      name: name ?? '${NAME}',
      vhost: '/',
      durable: false,
      autoDelete: false,
      arguments: {},
      location,
      isPartlyKnown: true as const,
    })),
  ];
}

/** On a single node, it would only show what every single node loses. */
function listStandIn(
  { scenario, nodes, location }: ProjectCluster,
  application: Application | null,
): readonly DefinedQueue[] {
  if (!scenario?.standIn || nodes.length < 2) return [];
  const { consumers = [], publishers = [], unread = [] } = application ?? {};
  return [
    {
      name: readTextField(scenario.standIn, 'name'),
      vhost: readVhost(scenario.standIn),
      durable: true,
      autoDelete: false,
      arguments: toMap(scenario.standIn['arguments']),
      location: [...consumers, ...publishers, ...unread][0]?.location ?? location,
      isPartlyKnown: true,
      guessed: ['invented', 'name', 'type'],
    },
  ];
}

/** Declarations that agree are one queue. No rule reports an unknown flag, which is listed as not checked instead. */
function listDeclared(queues: readonly AppQueue[]): readonly DefinedQueue[] {
  const typed = new Map(queues.filter(showsType).map((each) => [each.name.text, guessArguments(each)]));
  const groups = groupBy(queues, ({ name, durable, autoDelete, arguments: table, type }) =>
    JSON.stringify([name.text, durable?.value, autoDelete?.value, table, type]),
  );
  return [...groups.values()].map(([first, ...others]) => {
    const { name, durable, autoDelete, arguments: table, location, mayBeExclusive } = first!;
    const guessed = [
      !name.isLiteral && ('name' as const),
      !typed.has(name.text) && ('type' as const),
      (durable === null || autoDelete === null || mayBeExclusive === true) && ('lifetime' as const),
    ].filter((guess) => guess !== false);
    return {
      name: name.text,
      vhost: '/',
      durable: durable?.value ?? true,
      autoDelete: autoDelete?.value ?? false,
      // The broker only accepts another declaration if it is equivalent.
      arguments: showsType(first!) ? guessArguments(first!) : (typed.get(name.text) ?? {}),
      location,
      redeclarations: others,
      stated: { durable, autoDelete },
      ...((guessed.length > 0 || table === null) && { isPartlyKnown: true, guessed }),
    };
  });
}
