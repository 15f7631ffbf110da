/** What scripts, templates, Ansible tasks and Terraform code state literally about a broker. */
import { parseVersion, parseImageVersion } from '../../cluster/broker-version.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import { parseBrokerImage } from '../image.ts';
import type { Literal } from '../project.ts';
import { findLineNumber, findEnclosingTask } from './certain-text.ts';
import { parseArguments, parseCommands } from './shell-commands.ts';

type LiteralReader = (source: TextFile) => readonly Literal[];

function createPatternReader(pattern: RegExp, kind: 'forms_cluster' | 'remote_guest'): LiteralReader {
  return ({ file, text }) => {
    const offset = text.search(pattern);
    return offset < 0 ? [] : [{ kind, location: { file, line: findLineNumber(text, offset) } }];
  };
}

const readPartitionHandling: LiteralReader = ({ file, text }) =>
  [...text.matchAll(/\bcluster_partition_handling *[=,] *(ignore|autoheal|pause_minority)\b/g)].map(
    ({ 1: strategy, index }) => ({
      kind: 'partition_handling',
      strategy: strategy!,
      location: { file, line: findLineNumber(text, index) },
    }),
  );

/** `definition` is the text that holds the keys of the policy, in any syntax. */
function readMirroring(name: string, definition: string, location: Literal['location']): readonly Literal[] {
  if (!/\bha-mode\b/.test(definition)) return [];
  const isManual = !definition.includes('ha-sync-mode') || /ha-sync-mode\W+manual/.test(definition);
  return [{ kind: 'mirroring', name: keepIfLiteral(name), isManual, location }];
}

/** Null for a name that depends on a variable. */
function keepIfLiteral(name: string): string | null {
  return /^\w[\w.:/-]*$/.test(name) ? name : null;
}

const readPolicyCommands: LiteralReader = ({ file, text }) =>
  parseCommands(text, /\brabbitmqctl\b(?<!(?:echo|printf) [^;&|\n]*).*?\bset_policy\b/g).flatMap(
    ({ words, offset }) => {
      const [name = ''] = parseArguments(words, /^(?:-q|--quiet)$/).operands;
      const command = /^(?:\\\n|[^\n])*/.exec(text.slice(offset))![0];
      // A definition that goes on in the next line may set the synchronisation there.
      return command.includes('}')
        ? readMirroring(name, command, { file, line: findLineNumber(text, offset) })
        : [];
    },
  );

const readAnsibleTasks: LiteralReader = ({ file, text }) => {
  const lines = text.split('\n');
  return lines.flatMap((line, at): readonly Literal[] => {
    const module = /^\s*(?:- )?(?:community\.rabbitmq\.)?rabbitmq_(policy|queue):/.exec(line)?.[1];
    if (module === undefined) return [];
    const task = lines.slice(at, findEnclosingTask(lines, at)[1]).join('\n');
    const name = /\bname *[:=] *["']?([^\s"']*)/.exec(task)?.[1] ?? '';
    const location = { file, line: at + 1 };
    if (/\bstate *[:=] *["']?absent/.test(task)) return [];
    if (module === 'policy') return readMirroring(name, task, location);
    const isTransient = /\bdurable *[:=] *["']?(?:no|false)\b/i.test(task);
    return isTransient ? [{ kind: 'non_durable_queue', name: keepIfLiteral(name), location }] : [];
  });
};

const readVersions: LiteralReader = ({ file, text }) => {
  const at = (offset: number): Literal['location'] => ({ file, line: findLineNumber(text, offset) });
  const packages = [
    ...text.matchAll(
      /(?:rabbitmq-server(?:-generic-unix)?[-_=]|^[ \t]*(?:export )?rabbit(?:mq)?_(?:server_|package_)?version *[:=] *["']?)([34]\.\d+)/gim,
    ),
  ].map(({ index, 1: version }) => ({ version: parseVersion(version!), location: at(index) }));
  const images = [...text.matchAll(/\bimage"? *[:=] *["']?([\w./-]*rabbitmq:[34][\w.-]*)(?=["'\s]|$)/gi)].map(
    ({ index, 1: image }) => {
      const { version, isFloating, location } = parseBrokerImage(image!, at(index));
      return { version: isFloating ? null : version, location };
    },
  );
  return [...packages, ...images].flatMap(({ version, location }) =>
    version === null ? [] : [{ kind: 'version', version, isManaged: false, location }],
  );
};

const readTerraformResources: LiteralReader = ({ file, text }) =>
  [...text.matchAll(/^resource +"(\w+)" +"([^"]*)" *\{$([^]*?)^\}/gm)].flatMap(
    ({ index, 1: type, 3: body = '' }): readonly Literal[] => {
      if (/^ {1,2}count *=/m.test(body)) return [];
      const at = (word: string): Literal['location'] => ({
        file,
        line: findLineNumber(text, body.includes(word) ? text.indexOf(word, index) : index),
      });
      const value = (key: string): string =>
        new RegExp(String.raw`^\s*${key} *= *(?:"([^"$]*)"|(true|false))\s*(?:#.*)?$`, 'm')
          .exec(body)
          ?.slice(1)
          .join('') ?? '';
      if (type === 'rabbitmq_policy') return readMirroring(value('name'), body, at('ha-mode'));
      if (type === 'rabbitmq_queue' && value('durable') === 'false')
        return [{ kind: 'non_durable_queue', name: keepIfLiteral(value('name')), location: at('durable') }];
      if (type === 'helm_release' && /(?:^|\/)rabbitmq(?:-ha)?$/.test(value('chart')))
        return readHelmSettings(body.matchAll(terraformValue), at);
      if (type !== 'aws_mq_broker' || value('engine_type').toLowerCase() !== 'rabbitmq') return [];
      const version = parseVersion(value('engine_version'));
      // SINGLE_INSTANCE is also the default.
      const isSingle = value('deployment_mode') === 'SINGLE_INSTANCE' || !body.includes('deployment_mode');
      return [
        ...(isSingle ? [{ kind: 'replicas', count: 1, location: at('deployment_mode') } as const] : []),
        ...(version === null
          ? []
          : [{ kind: 'version', version, isManaged: true, location: at('engine_version') } as const]),
      ];
    },
  );

const terraformValue = /\bname *= *"([\w.]+)",?\s*value *= *"?([\w.-]+)"?(?=[\s,}])/g;

const readHelmCommands: LiteralReader = ({ file, text }) =>
  parseCommands(text, /\bhelm +(?:install|upgrade)\b(?<!(?:echo|printf) [^;&|\n]*)/g)
    .filter(({ words }) => words.some((word) => /\/rabbitmq(?:-ha)?$/.test(word)))
    .flatMap(({ words, offset }) =>
      readHelmSettings(words.join(' ').matchAll(/[ ,=]([\w.]+)=([\w.-]+)(?=[ ,]|$)/g), (key) => ({
        file,
        line: findLineNumber(text, text.indexOf(key, offset)),
      })),
    );

/** Each match has a key and its value. Values that are set one by one override every values file. */
function readHelmSettings(
  matches: Iterable<RegExpMatchArray>,
  at: (word: string) => Literal['location'],
): readonly Literal[] {
  return [...matches].flatMap(([, key = '', value = '']): readonly Literal[] => {
    const location = at(key);
    const version = key === 'image.tag' ? parseImageVersion(`:${value}`) : null;
    if (version !== null) return [{ kind: 'version', version, isManaged: false, location }];
    if (key === 'persistence.enabled' && value === 'false') return [{ kind: 'no_persistence', location }];
    if (key !== 'replicaCount' || !/^[12]$/.test(value)) return [];
    return [{ kind: 'replicas', count: Number(value), location }];
  });
}

const readers: readonly LiteralReader[] = [
  readPolicyCommands,
  readAnsibleTasks,
  readTerraformResources,
  readHelmCommands,
  readVersions,
  createPatternReader(
    /\bcluster_formation\.(?:peer_discovery_backend|classic_config)|\{ *cluster_nodes *,|\brabbitmqctl\b.*\bjoin_cluster\b/,
    'forms_cluster',
  ),
  readPartitionHandling,
  createPatternReader(/\bloopback_users(?: *= *none|\.guest *= *false| *, *\[ *\])/, 'remote_guest'),
];

/** `source` must have no comments or conditional lines. */
export function findLiterals(source: TextFile): readonly Literal[] {
  return readers.flatMap((read) => read(source));
}
