/** Defines the edit, one thing that a person changes, and lists the overrides that edits make. */
import type { Practice, RecipeName } from '../../catalog/rules/practice-row.ts';
import { type PracticeName, practices } from '../../catalog/rules/practices.ts';
import type { Intent, SettingPurpose } from '../../catalog/rules/setting-purposes.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Setting } from '../../scenario/settings/setting.ts';
import { type Change, formatChange } from './change.ts';
import type { EditChange } from './policies.ts';
import { planPolicies } from './shared-policies.ts';
import type { Data } from '../../scenario/text/document.ts';
import type { EditAction, EditDrawback, LineSource } from './edit-kinds.ts';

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
  readonly action: EditAction;
  /** The other settings that the change needs, and that this entry lacks, such as `confirms: true`. */
  readonly companions?: readonly CompanionSetting[];
  readonly lines: readonly LineSource[];
  readonly cost: Setting['cost'];
  readonly isCode?: Setting['isCode'];
  readonly purpose?: SettingPurpose | undefined;
  readonly drawback?: EditDrawback | undefined;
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

export type CompanionSetting = readonly [key: string, value: Data];

/** What several edits change, for one edit that stands for them all. */
export function joinEffects(edits: Edits): Pick<Edit, 'changes' | 'lines'> {
  return {
    changes: edits.flatMap(({ changes }) => changes),
    lines: edits.flatMap(({ lines }) => lines),
  };
}

export type Edits = readonly Edit[];

/** An edit that no single setting describes. */
export function createEdit(edit: Pick<Edit, 'action' | 'changes'> & Partial<Edit>): Edit {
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
