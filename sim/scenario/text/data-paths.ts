/** Reads and replaces values deep in plain data. */
import { type Data, type Path, readField, toList, toMap } from './document.ts';

export function readPath(data: Data | undefined, path: Path): Data | undefined {
  return path.reduce(
    (value, step) => (typeof step === 'number' ? toList(value)[step] : readField(value, step)),
    data,
  );
}

/** A copy with `value` at the path, in new maps if necessary. Undefined removes the key. */
export function replacePath(data: Data | undefined, path: Path, value: Data | undefined): Data {
  const [step, ...rest] = path;
  if (step === undefined) return value ?? null;
  const inner = replacePath(readPath(data, [step]), rest, value);
  if (typeof step === 'number') return toList(data).with(step, inner);
  if (value !== undefined || rest.length > 0) return { ...toMap(data), [step]: inner };
  return Object.fromEntries(Object.entries(toMap(data)).filter(([key]) => key !== step));
}

export function isWithin(path: Path, outer: Path): boolean {
  return outer.every((step, index) => path[index] === step);
}
