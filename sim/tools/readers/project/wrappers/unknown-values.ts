/** Marks the values that a script or a template computes, and keeps them from being taken for literal ones. */
import { Document, Scalar } from 'yaml';
import { createOrigin, type Data } from '../../../../scenario/text/document.ts';
import { Part } from '../../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../../inputs/manifests/documents.ts';
import type { FindingLocation } from '../../../../analysis/result/finding.ts';
import { toLocation } from '../project-files.ts';

/** Stands for each substitution, also in messages. As a key, it means that the map may have any other keys. */
export const UNKNOWN = '$VARIABLE';

export type ValueMaker = (data: Data, offset: number) => Part;

/** Places values in a file that is not YAML. They have no excerpt, because their line may also hold a password. */
export function createValueMaker(file: string, text: string): ValueMaker {
  const origin = createOrigin(file, blank(text));
  return (data, offset) => Part.fromDocument(origin, new Document(data), offset);
}

export function blank(text: string): string {
  return text.replaceAll(/[^\n]/g, ' ');
}

export function createUnknownMap(at: Part): Part {
  return Part.made({ [UNKNOWN]: UNKNOWN }, at);
}

/** Replaces the substitutions that `pattern` finds. Line numbers stay. */
export function maskSubstitutions(text: string, pattern: RegExp): string {
  return text.replaceAll(pattern, (found) => UNKNOWN + found.replaceAll(/[^\n]/g, ''));
}

const OPENING = /(?:%\{|\{%)[-~]?\s*(?:if|for)\b/g;
const CLOSING = /(?:%\{|\{%)[-~]?\s*end(?:if|for)\b/g;

/** Reads masked YAML without its conditional and generated lines, which leave an unknown key. Throws ScenarioError. */
export function readMaskedDocuments(file: string, text: string): readonly Part[] {
  let depth = 0;
  let firstDropped: number | undefined;
  let offset = 0;
  const lines = text.split('\n').map((line) => {
    depth += line.match(OPENING)?.length ?? 0;
    const isDropped = depth > 0 || line.trim() === UNKNOWN;
    depth -= line.match(CLOSING)?.length ?? 0;
    if (isDropped) firstDropped ??= offset;
    offset += line.length + 1;
    return isDropped ? blank(line) : line;
  });
  const documents = readDocuments(file, lines.join('\n'));
  if (firstDropped === undefined) return documents;
  const unknown = createValueMaker(file, text)(UNKNOWN, firstDropped);
  return documents.map((each) => each.replaceField(UNKNOWN, unknown));
}

export type UnknownTopic = 'nodes' | 'version' | 'storage' | 'pods' | 'budget' | 'settings' | 'anything';

/** An unknown value on which a check depends. */
export interface UnknownValue {
  readonly topic: UnknownTopic;
  /** A noun phrase of fixed words, because even a key may be private. */
  readonly what: string;
  readonly location: FindingLocation;
}

/** By the dotted path in chart values or in a manifest. The first match counts. */
const TOPICS: readonly (readonly [UnknownTopic, what: string, path: RegExp])[] = [
  ['anything', 'the computed values', /^(?:spec\.?)?(?:template\.?)?(?:spec\.?)?(?:containers(?:\.\d+)?)?$/],
  ['nodes', 'the replica count', /^(?:spec\.)?replica(?:s|Count)$/],
  ['version', 'the image', /^image(?:\.tag)?$|^spec\.(?:.*\bcontainers\.\d+\.)?image$/],
  [
    'storage',
    'the storage',
    /^(?:spec\.)?persistence(?:\.(?:enabled|storage))?$|\b(?:volumeClaimTemplates|volumes|volumeMounts)$/,
  ],
  ['budget', 'the PodDisruptionBudget', /^pdb\b|^spec\.(?:minAvailable|maxUnavailable)$/],
  [
    'pods',
    'a setting of the pods',
    /Probe\b(?!.*\b(?:command|httpHeaders)\b)|\b(?:podManagementPolicy|terminationGracePeriodSeconds|updateStrategy|minReadySeconds|delayStartSeconds|podAntiAffinityPreset)\b|\b(?:lifecycle|lifecycleHooks|affinity|override)$|^clustering(?:\.(?:enabled|addressType|forceBoot))?$/,
  ],
  [
    'settings',
    'a setting of RabbitMQ',
    /\b(?:resourcesPreset|memoryHighWatermark|partitionHandling)\b|\bresources(?:\.limits(?:\.memory)?)?$|^spec\.rabbitmq$|(?:onfiguration|(?:additional|advanced|custom|Advanced)Config|\.conf|\.config)$/,
  ],
];

const SETTING_LINE = /^\s*[\w.]+\s*=/;
const CREDENTIAL_LINE = /^\s*(?:default_(?:user|pass|vhost)|cluster_name)\s*=/;

/** A text without its computed lines. In a block, the others keep their places. */
function omitComputedLines(part: Part): Part {
  const omit = (text: string): string =>
    text.replaceAll(/.+/g, (line) => (line.includes(UNKNOWN) ? blank(line) : line));
  if (!part.isBlock) return Part.made(omit(part.text), part);
  const document = new Document(omit(part.text));
  Object.assign(document.contents!, { type: Scalar.BLOCK_LITERAL, range: part.node!.range });
  return Part.fromDocument(createOrigin(part.origin.file, omit(part.origin.text)), document).replaceKey(part);
}

/**
 * Removes the unknown values that a check would misread, and lists them. Others, such as references and passwords, keep
 * their mark. So does an image, which would otherwise be taken for the default one.
 */
export function removeUnknown(root: Part): {
  readonly known: Part;
  readonly unknown: readonly UnknownValue[];
} {
  const unknown: UnknownValue[] = [];
  const note = ({ place }: Part, path: readonly string[]): UnknownTopic | undefined => {
    const [topic, what = ''] = TOPICS.find(([, , pattern]) => pattern.test(path.join('.'))) ?? [];
    if (topic !== undefined) unknown.push({ topic, what, location: toLocation(place) });
    return topic;
  };
  const clean = (part: Part, path: readonly string[]): Part | null => {
    if (part.isList)
      return part.replaceItems(part.items.flatMap((item, nth) => clean(item, [...path, `${nth}`]) ?? []));
    if (part.isMap)
      return part.entries.reduce((map, [key, value]) => {
        const isOpen = key.includes(UNKNOWN);
        if (isOpen) note(value, path);
        return map.replaceField(key, isOpen ? null : clean(value, [...path, key]));
      }, part);
    if (!part.text.includes(UNKNOWN)) return part;
    const lines = part.text.split('\n');
    const computed = lines.filter((line) => line.includes(UNKNOWN));
    if (computed.every((line) => CREDENTIAL_LINE.test(line))) return part;
    const topic = note(part, path);
    if (topic === undefined) return /^(?:full)?nameOverride$/.test(path.join('.')) ? null : part;
    if (topic === 'version') return path.join('.') === 'image' ? Part.made({ tag: UNKNOWN }, part) : part;
    const literal = lines.filter((line) => !computed.includes(line));
    return literal.some((line) => SETTING_LINE.test(line)) ? omitComputedLines(part) : null;
  };
  return { known: clean(root, [])!, unknown };
}
