/** Looks up in the catalog why the steps of a fix are made, and what they give up. */
import { type ChangeReason, findChangeReason } from '../../catalog/rules/change-reasons.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { type Edit, type Edits } from '../../fixes/edits/edit.ts';
import { describeDrawback } from './action-texts.ts';

export function findReason(edit: Edit): ChangeReason | undefined {
  const { target, entryName, key, frameworkKey, standsFor = [], changes, direction, recipe } = edit;
  const { path = '', value } = changes[0] ?? {};
  // The entry's name is removed for the lookup, because some paths end in it, such as the path of a node's disk.
  const unnamed = `${target}.`.replace(`.${entryName}.`, '.').slice(0, -1);
  return findChangeReason({
    names: frameworkKey === undefined ? [unnamed, target, path] : [frameworkKey, ...standsFor],
    variants: [
      value === UNSET ? 'removed' : JSON.stringify(value ?? null).replaceAll('"', ''),
      ...(edit.replacesZero ? ['from_zero'] : []),
      ...(direction === undefined ? [] : [direction]),
    ],
    recipe,
    isSetting: key !== '',
  });
}

/** What the edits cost that no run shows, in a clause each. */
export function listCosts(edits: Edits): readonly string[] {
  return edits.flatMap((edit) =>
    [edit.drawback && describeDrawback(edit.drawback), findReason(edit)?.givesUp].filter(
      (text) => text !== undefined,
    ),
  );
}

/** An instruction as a clause of a longer sentence. */
export function toLowerStart(instruction: string): string {
  return instruction[0]!.toLowerCase() + instruction.slice(1);
}

export function formatTradeOff(clauses: readonly string[]): string {
  const distinct = [...new Set(clauses)].filter((text) => text !== '');
  return distinct.length === 0 ? '' : `Trade-off: ${distinct.join('; ')}.`;
}
