/** Zones are not declared, so a name in the wrong case would silently make another zone. */
import type { Checker } from '../checks/checker.ts';
import { type Path, readField } from '../text/document.ts';

export function checkZoneNames(checker: Checker): void {
  const { zones, data } = checker.file;
  for (const { name } of zones) {
    const first = zones.find((zone) => zone.name.toLowerCase() === name.toLowerCase())!.name;
    if (first === name) continue;
    const [path = []] = ['nodes', 'proxies', 'workloads'].flatMap((key) =>
      listUses(name, readField(data, key), [key]),
    );
    checker
      .in(...path)
      .warn(
        `the zones "${name}" and "${first}" differ only in case, but fail separately`,
        `did you mean "${first}"?`,
      );
  }
}

function listUses(zone: string, value: unknown, path: Path): readonly Path[] {
  if (typeof value !== 'object' || value === null)
    return path.at(-1) === 'zone' && value === zone ? [path] : [];
  return Object.entries(value).flatMap(([key, inner]) =>
    listUses(zone, inner, [...path, Array.isArray(value) ? Number(key) : key]),
  );
}
