/** Applies the two kinds of patches that Kustomize knows. Patched values keep their place in the patch. */
import { Part } from '../../../../inputs/manifests/part.ts';

/** The keys by which Kubernetes merges the lists of a pod. Other lists are replaced. */
const mergeKeys = new Map([
  ['containers', 'name'],
  ['initContainers', 'name'],
  ['env', 'name'],
  ['volumes', 'name'],
  ['volumeMounts', 'mountPath'],
  ['ports', 'containerPort'],
]);

/** A strategic merge patch. Custom resources have no merge keys. Null: the patch deletes the value. */
export function mergePatch(base: Part | null, patch: Part, hasMergeKeys: boolean, field = ''): Part | null {
  const directive = patch.textAt('$patch');
  if (patch.isNull || directive === 'delete') return null;
  if (base === null || directive === 'replace') return patch;
  if (base.isMap && patch.isMap)
    return patch.entries.reduce(
      (map, [key, value]) => map.replaceField(key, mergePatch(map.get(key), value, hasMergeKeys, key)),
      base,
    );
  const key = hasMergeKeys ? mergeKeys.get(field) : undefined;
  if (key === undefined || !patch.items.every((item) => item.has(key))) return patch;
  const items = new Map<string, Part | null>(base.items.map((item) => [item.textAt(key), item]));
  for (const item of patch.items)
    items.set(item.textAt(key), mergePatch(items.get(item.textAt(key)) ?? null, item, true));
  return base.replaceItems([...items.values()].filter((item) => item !== null));
}

/** One operation of a JSON patch (RFC 6902). Null if it is not supported. */
export function applyOperation(resource: Part, operation: Part): Part | null {
  const op = operation.textAt('op');
  if (op === 'test') return resource;
  if (!['add', 'replace', 'remove'].includes(op)) return null;
  const steps = operation
    .textAt('path')
    .split('/')
    .slice(1)
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));
  // Only the path says which setting a value is for.
  const value = operation.get('value')?.replaceKey(operation.get('path') ?? operation) ?? null;
  return setValue(resource, steps, op === 'remove' ? null : value, op === 'add');
}

/** Sets or removes the value at a path, and creates the maps that lead to it. */
export function setValue(
  part: Part,
  [step, ...rest]: readonly string[],
  value: Part | null,
  inserts = false,
): Part {
  if (step === undefined) return value ?? part;
  const index = step === '-' ? part.items.length : Number(step);
  const child = (part.isList ? part.items[index] : part.get(step)) ?? (value && Part.made({}, value));
  const changed = rest.length === 0 ? value : child && setValue(child, rest, value, inserts);
  if (!part.isList) return part.replaceField(step, changed);
  const removed = inserts && rest.length === 0 ? 0 : 1;
  return part.replaceItems(part.items.toSpliced(index, removed, ...(changed === null ? [] : [changed])));
}
