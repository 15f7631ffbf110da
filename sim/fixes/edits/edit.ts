/** Defines the edit, one thing that a person changes, and formats edits as changes, lines and instructions. */
import type { Practice, RecipeName } from '../../catalog/rules/practice-row.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { capitalise, list, quoteFew } from '../../text/phrases.ts';
import { type PracticeName, practices } from '../../catalog/rules/practices.ts';
import type { Intent, SettingPurpose } from '../../catalog/rules/setting-purposes.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Setting } from '../../scenario/settings/setting.ts';
import { type Change, formatChange } from './change.ts';
import type { EditChange } from './policies.ts';
import { planPolicies } from './shared-policies.ts';

export interface Edit {
  /** What is edited: the path of a setting, or the changes of a recipe. A fix edits nothing twice. */
  readonly target: string;
  /** The key of the setting; empty for a recipe. */
  readonly key: string;
  /** The general keys that a framework's key stands for. */
  readonly standsFor?: readonly string[] | undefined;
  /** For a framework's key: its usual spelling. */
  readonly frameworkKey?: string | undefined;
  /** To be applied through `listChanges`. */
  readonly changes: readonly EditChange[];
  /** The workload, queue or other entry; empty for the whole cluster. */
  readonly entryName: string;
  /** An instruction in lower case, in which `{name}` stands for the entries and `{one|several}` agrees with them. */
  readonly instruction: string;
  /** The other settings that the change needs, and that this entry lacks: `confirms: true`. */
  readonly companions?: readonly string[];
  /** The change as a noun: `prefetch: 1`. */
  readonly label: string;
  readonly lines: readonly AdviceLine[];
  readonly cost: Setting['cost'];
  readonly isCode?: Setting['isCode'];
  readonly purpose?: SettingPurpose | undefined;
  readonly drawback?: string | undefined;
  /** True if the edit only keeps this fault from being noticed, so that any other fix is preferred. */
  readonly isStopgap?: boolean;
  /** True if the edit changes what the scenario sets, rather than adding to it. */
  readonly isWritten?: boolean;
  /** True if a link of a causal chain cites the setting. */
  readonly isCited?: boolean;
  /** For a number or a time: whether the new value is above or below the present one. */
  readonly direction?: 'higher' | 'lower' | undefined;
  /** True if the new value is a multiple of the present one, and none that the setting declares. */
  readonly isScaled?: boolean;
  /** True if the present value is zero, which often means off or unlimited. */
  readonly replacesZero?: boolean;
  /** True if the present value is outside the recommended range, and the new one is inside. */
  readonly entersRange?: boolean;
  /** True if the present value is inside a recommended range, and so is not a mistake. */
  readonly isSound?: boolean;
  /** True if the present value is the one that the search would advise first. */
  readonly isAdvised?: boolean;
  /** The practice of the catalog that the edit implements. */
  readonly practice?: PracticeName | undefined;
  readonly recipe?: RecipeName;
  /** Edits that move the value less far in the same direction, the mildest first. */
  readonly milder?: readonly Edit[];
  /** For an entry of `milder`: a slightly milder edit that must work too, so that there is headroom. */
  readonly withoutHeadroom?: Edit;
}

/** What several edits change, for one edit that stands for them all. */
export function joinEffects(edits: Edits): Pick<Edit, 'changes' | 'lines'> {
  return {
    changes: edits.flatMap(({ changes }) => changes),
    lines: edits.flatMap(({ lines }) => lines),
  };
}

export type Edits = readonly Edit[];

/** An edit that no single setting describes. */
export function createEdit(edit: Pick<Edit, 'label' | 'instruction' | 'changes'> & Partial<Edit>): Edit {
  return {
    target: JSON.stringify(edit.changes.map(formatChange)),
    key: '',
    entryName: '',
    lines: [],
    cost: 'medium',
    ...edit,
  };
}

/** True if the edit undoes a likely mistake: a written value, not known to be sound, that a cause points to. */
export function isCorrection({ isWritten, isSound, isCited, practice }: Edit): boolean {
  return isWritten === true && isSound !== true && (isCited === true || practice !== undefined);
}

/** The row of the practice that the edit implements; empty if there is none. */
export function getPractice({ practice }: Edit): Partial<Practice> {
  return practice === undefined ? {} : practices[practice];
}

/** True if the edit repairs a cited defect that other changes would only keep from showing. */
export function isEssential(edit: Edit): boolean {
  return edit.isCited === true && getPractice(edit).isEssential === true;
}

/** True if the edit only keeps failed messages or makes them visible, and they still fail. */
export function onlyContains(edit: Edit): boolean {
  return getPractice(edit).onlyContains === true;
}

/** True if messages can arrive twice with these edits. */
export function mayRepeat(edits: Edits): boolean {
  return edits.some((edit) => getPractice(edit).mayRepeat);
}

/** Returns what the move changes about the application's behaviour, such as a TTL. Only the user can decide that. */
export function findIntent([first]: Edits): Intent | undefined {
  return first === undefined || first.purpose === 'room' || isNewLimit(first) ? undefined : first.purpose;
}

/** True if the edit gives a queue its first byte limit. That overrides no choice of the user. */
export function isNewLimit(edit: Edit): boolean {
  return getPractice(edit).addsLimit === true && edit.isWritten !== true;
}

/** Lists the overrides of the edits. The last change of a path wins, but all additions to a list are kept. */
export function listChanges(edits: Edits): readonly Change[] {
  const wanted = edits.flatMap((edit) => edit.changes);
  const { effects, removals } = planPolicies(wanted);
  const changes = [
    ...wanted.flatMap((each) => effects.get(each)?.changes ?? each),
    ...removals.flatMap((each) => each.changes),
  ];
  const identify = (change: Change): string =>
    change.path.endsWith('.+') ? formatChange(change) : change.path;
  return [...new Map(changes.map((change) => [identify(change), change])).values()];
}

/** Equal for edits that give the same target the same value. */
export function identifyEdit({ target, changes }: Edit): string {
  return JSON.stringify([target, changes[0]?.value]);
}

export function mergeEdits(...lists: readonly Edits[]): Edits {
  return [...groupBy(lists.flat(), ({ target }) => target).values()].map(([first]) => first!);
}

/** Groups the edits that have the same instruction, so that it is stated once. */
function groupAlike(edits: Edits): readonly Edits[] {
  return [...groupBy(edits, ({ instruction }) => instruction).values()];
}

export function formatLabel(edits: Edits): string {
  return groupAlike(edits)
    .map(([first]) => first!.label)
    .join(', ');
}

type NameFormatter = (names: readonly string[]) => string;

/** Words the edits as one sentence. By default, many entries are counted instead of named. */
export function formatInstruction(edits: Edits, formatNames?: NameFormatter): string {
  const clauses = listClauses(edits, formatNames);
  const last = clauses.at(-1) ?? '';
  return capitalise(clauses.length < 2 ? last : `${clauses.slice(0, -1).join(', ')}, and ${last}`);
}

/** Words the edits as clauses of an instruction, in lower case. */
function listClauses(edits: Edits, formatNames?: NameFormatter): readonly string[] {
  const all = groupAlike(omitImplied(edits)).map((group) => {
    const names = listEntryNames(group);
    const companions = [...new Set(group.flatMap((edit) => edit.companions ?? []))];
    const template = group[0]!.instruction.replaceAll(
      /\{([a-z ]+)\|([a-z ]+)\}/g,
      names.length > 1 ? '$2' : '$1',
    );
    const [verb, rest] = template.split('{name}');
    return {
      opening: rest === undefined ? verb! : verb + (formatNames?.(names) ?? nameEntries(group)),
      rest: (rest ?? '') + (companions.length === 0 ? '' : ` (with ${list(companions)})`),
      key: JSON.stringify([verb, names]),
    };
  });
  // Instructions with the same verb and the same entries are joined into one clause.
  return [...groupBy(all, ({ key }) => key).values()].map(
    (own) => own[0]!.opening + joinActions(own.map(({ rest }, nth) => (nth === 0 ? rest : rest.trimStart()))),
  );
}

/** Joins the actions. The last gets a comma if it would otherwise read as part of the one before it. */
function joinActions(actions: readonly string[]): string {
  const isOpenEnded = /\b(?:until|without|after|before|instead|which|and)\b/.test(actions.at(-2) ?? '');
  return isOpenEnded ? `${actions.slice(0, -1).join(', ')}, and ${actions.at(-1)}` : list(actions);
}

/** An outbox republishes by itself, so it takes the place of that instruction. */
function omitImplied(edits: Edits): Edits {
  const find = (key: string, { entryName }: Edit): Edit | undefined =>
    edits.find((each) => each.key === key && each.entryName === entryName);
  return edits.flatMap((edit) => {
    if (edit.key === 'buffer' && find('republish_unconfirmed', edit)) return [];
    const outbox = edit.key === 'republish_unconfirmed' ? find('buffer', edit) : undefined;
    return outbox === undefined ? edit : { ...outbox, companions: edit.companions ?? [] };
  });
}

const NOUNS: readonly (readonly [target: RegExp, noun: string])[] = [
  [/^queues\.|\.declare\.arguments\.(?!x-queue-type)/, 'queues'],
  [/^workloads\..*\.publish\./, 'publishers'],
  [/^workloads\..*\.consume\./, 'consumers'],
  [/^workloads\./, 'clients'],
  [/^policies\./, 'policies'],
];
/** Longer lists of names are left to the diff. */
const NAMES_CHARACTERS_MAX = 60;

function listEntryNames(edits: Edits): readonly string[] {
  return [...new Set(edits.map(({ entryName }) => entryName))];
}

function nameEntries(edits: Edits): string {
  const [, noun = 'entries'] =
    NOUNS.find(([pattern]) => edits.every(({ target }) => pattern.test(target))) ?? [];
  const names = listEntryNames(edits);
  const quoted = quoteFew(names, noun);
  return names.length > 1 && quoted.length > NAMES_CHARACTERS_MAX ? `${names.length} ${noun}` : quoted;
}

export function listLines(edits: Edits): readonly AdviceLine[] {
  const { effects, removals } = planPolicies(edits.flatMap(({ changes }) => changes));
  const lines = [
    ...edits.flatMap((edit) => [
      ...edit.lines,
      ...edit.changes.flatMap((each) => effects.get(each)?.lines ?? []),
    ]),
    ...removals.flatMap((each) => each.lines),
  ];
  return [...new Map(lines.map((line) => [`${line.place} ${line.text}`, line])).values()];
}

/** Equal for the same changes in any order. */
export function identifyEdits(edits: Edits): string {
  return listChanges(edits).map(formatChange).toSorted().join('\n');
}

export function isOfClients({ target }: Edit): boolean {
  return target.startsWith('workloads.');
}

/** True for one of these keys, or a framework's key that stands for it. */
export function sets({ key, standsFor = [key] }: Edit, ...keys: readonly string[]): boolean {
  return standsFor.some((each) => keys.includes(each));
}
