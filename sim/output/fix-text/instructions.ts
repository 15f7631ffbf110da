/**
 * Words edits as one instruction. Two edits that each turn on confirms become `Let "shop" and "billing" use publisher
 * confirms`.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { capitalise, list, quoteFew } from '../../text/phrases.ts';
import type { Edit, Edits } from '../../fixes/edits/edit.ts';
import { type ActionText, describeAction } from './action-texts.ts';
import { formatSetting } from './setting-texts.ts';

export interface WordedEdit extends Omit<Edit, 'companions'>, ActionText {
  readonly companions: readonly string[];
}

type WordedEdits = readonly WordedEdit[];

export function wordEdit(edit: Edit): WordedEdit {
  const companions = (edit.companions ?? []).map(([key, value]) => formatSetting(key, value));
  return { ...edit, ...describeAction(edit.action), companions };
}

export function formatInstruction(edits: Edits): string {
  return joinInstructions(edits.map(wordEdit));
}

/** The edits as nouns: `prefetch: 1, a dead-letter queue`. */
export function formatLabel(edits: Edits): string {
  return groupAlike(edits.map(wordEdit))
    .map(([first]) => first!.label)
    .join(', ');
}

/** The same, with what each edit applies to: `auto_delete: false for "news", pause_minority`. */
export function formatNamedLabel(edits: Edits): string {
  return groupAlike(edits.map(wordEdit))
    .map((group) => group[0]!.label + (group[0]!.entryName === '' ? '' : ` for ${nameEntries(group)}`))
    .join(', ');
}

/** Groups the edits that have the same instruction, so that it is stated once. */
function groupAlike(edits: WordedEdits): readonly WordedEdits[] {
  return [...groupBy(edits, ({ instruction }) => instruction).values()];
}

type NameFormatter = (names: readonly string[]) => string;

/** Words the edits as one sentence. By default, many entries are counted instead of named. */
export function joinInstructions(edits: WordedEdits, formatNames?: NameFormatter): string {
  const clauses = listClauses(edits, formatNames);
  const last = clauses.at(-1) ?? '';
  return capitalise(clauses.length < 2 ? last : `${clauses.slice(0, -1).join(', ')}, and ${last}`);
}

/** Words the edits as clauses of an instruction, in lower case. */
function listClauses(edits: WordedEdits, formatNames?: NameFormatter): readonly string[] {
  const all = groupAlike(omitImplied(edits)).map((group) => {
    const names = listEntryNames(group);
    const companions = [...new Set(group.flatMap((edit) => edit.companions))];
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
function omitImplied(edits: WordedEdits): WordedEdits {
  const find = (key: string, { entryName }: WordedEdit): WordedEdit | undefined =>
    edits.find((each) => each.key === key && each.entryName === entryName);
  return edits.flatMap((edit) => {
    if (edit.key === 'buffer' && find('republish_unconfirmed', edit)) return [];
    const outbox = edit.key === 'republish_unconfirmed' ? find('buffer', edit) : undefined;
    return outbox === undefined ? edit : { ...outbox, companions: edit.companions };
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

function listEntryNames(edits: WordedEdits): readonly string[] {
  return [...new Set(edits.map(({ entryName }) => entryName))];
}

function nameEntries(edits: WordedEdits): string {
  const [, noun = 'entries'] =
    NOUNS.find(([pattern]) => edits.every(({ target }) => pattern.test(target))) ?? [];
  const names = listEntryNames(edits);
  const quoted = quoteFew(names, noun);
  return names.length > 1 && quoted.length > NAMES_CHARACTERS_MAX ? `${names.length} ${noun}` : quoted;
}
