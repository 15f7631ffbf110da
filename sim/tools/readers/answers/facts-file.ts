/** The file in which a team answers what the sources of its cluster leave open. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { isFolder, readText } from '../../../inputs/text-file.ts';
import { tryReadOrdinaryFile } from '../../../scenario/files/ordinary-file.ts';
import { createOrigin } from '../../../scenario/text/document.ts';
import { didYouMean } from '../../../scenario/text/suggest.ts';
import type { Part } from '../../../inputs/manifests/part.ts';
import { readParts } from '../../../inputs/manifests/documents.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { list } from '../../../text/phrases.ts';
import {
  type OwnerAnswer,
  ADDRESSES,
  type ClusterAnswers,
  FACTS_FILE,
  QUEUE_TYPES,
} from '../cluster-answers.ts';
import { looksLikeDefinitions } from '../cluster/definition-sources.ts';
import { podsMax } from '../cluster/set-rows.ts';
import { canReadTwice } from '../patchable-files.ts';
import { toLocation } from '../project/project-files.ts';
import { projectLimits } from '../project/walk.ts';
import { refuse, refuseUnknownKeys } from '../refuse.ts';
import { isSnapshotFolder } from '../management/snapshot-folder.ts';

const KEYS = ['nodes', 'queues', 'addresses', 'reconnect'];
const BYTES_MAX = 1_000_000;

export interface FactsFile {
  /** Where the answers are, or would be found. Null if only `--facts` can name the file. */
  readonly file: string | null;
  readonly shared: ClusterAnswers;
  readonly deployments: readonly {
    readonly name: string;
    readonly part: Part;
    readonly own: ClusterAnswers;
  }[];
  /** The path of a definitions export. */
  readonly definitions?: string | undefined;
}

/** Reads the named file, or the one in or beside an operand. Throws UsageError and ScenarioError. */
export function readFactsFile(operands: readonly string[], named: string | undefined): FactsFile {
  const file = named ?? locateFile(operands);
  const empty = { file, shared: {}, deployments: [] };
  if (file === null || (named === undefined && !existsSync(file))) return empty;
  const origin = createOrigin(file, readText(file, BYTES_MAX));
  const [root, second] = readParts(origin, { uniqueKeys: true }).filter(({ isNull }) => !isNull);
  if (root === undefined) return empty;
  if (second !== undefined) refuse(second.place, 'expected a single YAML document');
  return {
    file,
    shared: readAnswers(root, [...KEYS, 'definitions', 'deployments']),
    deployments: readKey(root, 'deployments', readDeployments) ?? [],
    definitions: readKey(root, 'definitions', locateExport),
  };
}

/** `names` are those of all deployments. Throws ScenarioError if the file has another one. */
export function selectAnswers(facts: FactsFile, wanted: string, names: readonly string[]): ClusterAnswers {
  for (const { name, part } of facts.deployments)
    if (!names.includes(name))
      refuse(
        part.place,
        `unknown deployment "${name}"`,
        didYouMean(name, names) ?? `expected ${names.join(', ')}`,
      );
  return { ...facts.shared, ...facts.deployments.find(({ name }) => name === wanted)?.own };
}

function locateFile(operands: readonly string[]): string | null {
  const candidates = operands
    .filter((operand) => existsSync(operand) && canReadTwice(operand) && !isSnapshotFolder(operand))
    .map((operand) => path.join(isFolder(operand) ? operand : path.dirname(operand), FACTS_FILE));
  const found = new Map(
    candidates.filter((file) => existsSync(file)).map((file) => [path.resolve(file), file]),
  );
  if (found.size > 1)
    throw new UsageError(`there are answers in ${list([...found.values()])}`, 'choose one file with --facts');
  return [...found.values(), ...candidates][0] ?? null;
}

/** A key without a value is read too, so that it is refused. */
function readKey<Value>(map: Part, key: string, read: (part: Part) => Value): Value | undefined {
  const part = new Map(map.entries).get(key);
  return part && read(part);
}

function readDeployments(map: Part): FactsFile['deployments'] {
  if (!map.isMap)
    refuse(map.place, '"deployments" must be a map', 'for example: deployments: { shop: { nodes: 3 } }');
  return map.entries.map(([name, part]) => ({ name, part, own: readAnswers(part, KEYS) }));
}

function readAnswers(map: Part, keys: readonly string[]): ClusterAnswers {
  if (!map.isMap) refuse(map.place, 'expected keys with values', 'for example: nodes: 3');
  refuseUnknownKeys(map, keys);
  const answers: ClusterAnswers = {
    nodes: readKey(map, 'nodes', readNodeCount),
    queues: readKey(map, 'queues', readQueues),
    addresses: readKey(map, 'addresses', (part) =>
      toAnswered(part, readWord(part, '"addresses"', ADDRESSES)),
    ),
    reconnect: readKey(map, 'reconnect', (part) =>
      toAnswered(part, readWord(part, '"reconnect"', ['true', 'false']) === 'true'),
    ),
  };
  return Object.fromEntries(Object.entries(answers).filter(([, answer]) => answer !== undefined));
}

function toAnswered<Value>({ place }: Part, value: Value): OwnerAnswer<Value> {
  return { value, location: toLocation(place) };
}

function readWord<const Word extends string>(
  { text, place }: Part,
  what: string,
  words: readonly Word[],
): Word {
  return (
    words.find((word) => word === text) ??
    refuse(place, `${what} must be one of ${words.join(', ')}`, didYouMean(text, words))
  );
}

function readNodeCount(part: Part): OwnerAnswer<number> {
  if (!/^[1-9]\d*$/.test(part.text) || Number(part.text) > podsMax)
    refuse(part.place, `"nodes" must be a number from 1 to ${podsMax}`);
  return toAnswered(part, Number(part.text));
}

function readQueues(part: Part): ClusterAnswers['queues'] {
  const entries = part.entries.length > 0 ? part.entries : [['*', part] as const];
  return new Map(
    entries.map(([name, type]) => {
      if (name === '') refuse(type.place, 'a queue needs a name');
      return [name, toAnswered(type, readWord(type, 'the queue type', QUEUE_TYPES))];
    }),
  );
}

function locateExport({ text: written, origin, place }: Part): string {
  const hint = 'write it with rabbitmqctl export_definitions FILE';
  if (written === '' || path.isAbsolute(written))
    refuse(place, '"definitions" must be a path relative to this file');
  const file = path.join(origin.file, '..', written);
  const read = tryReadOrdinaryFile(file, projectLimits.fileBytes);
  if (read.text === null) refuse(place, `cannot read ${file}: ${read.reason}`, hint);
  if (!looksLikeDefinitions(read.text)) refuse(place, `${file} is not a definitions export`, hint);
  return file;
}
