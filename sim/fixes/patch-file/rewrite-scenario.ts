/** Changes the text of a scenario, and keeps the spellings that its author chose. */
import { readScenarioDocument, type RenamedKey } from '../../scenario/spelling/normalise.ts';
import { readPath, replacePath } from '../../scenario/text/data-paths.ts';
import {
  type Data,
  type DataMap,
  isDataMap,
  type Path,
  readField,
  toData,
  toList,
} from '../../scenario/text/document.ts';
import { alignEntries, isSameData, rewriteYaml } from './rewrite-yaml.ts';

type OptionalData = Data | undefined;

/** `change` gets and returns data in the spelling of the manual. Throws ScenarioError. */
export function rewriteScenario(text: string, change: (data: Data) => Data): string {
  const document = readScenarioDocument('', text);

  /** Makes the change from `before` to `after` in the data as it is `written`. */
  function carry(written: OptionalData, before: OptionalData, after: OptionalData, path: Path): OptionalData {
    if (isSameData(before, after)) return written;
    if (isSameData(written, before)) return after;
    if (isDataMap(written) && isDataMap(before) && isDataMap(after))
      return carryMap(written, before, after, path);
    if (![written, before, after].every(Array.isArray)) return after;
    const [own, old] = [toList(written), toList(before)];
    if (!old.every(isDataMap)) return toList(after).map((value) => own[old.indexOf(value)] ?? value);
    const { successors, added } = alignEntries(old, toList(after));
    const kept = successors.map((row, index) => carry(own[index], old[index], row, [...path, index]));
    return [...kept.filter((row) => row !== undefined), ...added];
  }

  function carryMap(written: DataMap, before: DataMap, after: DataMap, path: Path): Data {
    const renamed = document.spelling.listRenamed(path);
    let result: Data = written;
    for (const key of Object.keys({ ...before, ...after })) {
      const [old, changed] = [readField(before, key), readField(after, key)];
      if (isSameData(old, changed)) continue;
      let isWritten = false;
      for (const other of renamed.filter(({ means }) => means === key)) {
        const place = other.under === undefined ? [other.key] : [other.under, other.key];
        const value = spellValue(other, carry(readPath(result, place), old, changed, [...path, key]));
        result = replacePath(result, place, value);
        isWritten ||= value !== undefined;
      }
      if (!isWritten || Object.hasOwn(written, key))
        result = replacePath(result, [key], carry(readField(result, key), old, changed, [...path, key]));
    }
    return result;
  }

  const data = toData(document);
  return rewriteYaml(text, (written) => carry(written, data, change(data), []) ?? null);
}

/**
 * Converts a value for an alternative key. Undefined if that key cannot express it, as `auto_ack` cannot express
 * `early`.
 */
function spellValue({ values, unit, under }: RenamedKey, value: OptionalData): OptionalData {
  if (values !== undefined) return values.find(([, means]) => means === value)?.[0];
  if (unit !== undefined && typeof value === 'string' && value === `${Number.parseInt(value, 10)}${unit}`)
    return Number.parseInt(value, 10);
  return under !== undefined && isDataMap(value) ? undefined : value;
}
