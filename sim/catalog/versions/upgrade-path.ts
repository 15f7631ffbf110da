/**
 * The supported steps from one series of RabbitMQ to another: node by node, once a series has `ROLLING_UPGRADES`.
 * Inside a series any patch may be skipped. Every other step needs a second cluster (U-1).
 */
import { INHERITED } from './names.ts';
import { getVersion } from './versions.ts';

const nextSeries: ReadonlyMap<string, readonly string[]> = new Map([
  ['3.5', ['3.7', '3.6']],
  ['3.6', ['3.8', '3.7']],
  ['3.7', ['3.8']],
  ['3.8', ['3.9']],
  ['3.9', ['3.10']],
  ['3.10', ['3.11']],
  ['3.11', ['3.12']],
  ['3.12', ['3.13']],
  ['3.13', ['4.2', '4.1', '4.0']],
  ['4.0', ['4.2', '4.1']],
  ['4.1', ['4.2']],
  ['4.2', ['4.3', '4.4']],
  ['4.3', ['4.4']],
]);

/**
 * The shortest upgrade path from one series to another, without the first series and with the last one. Null: no
 * rolling upgrade leads there.
 */
export function findUpgradePath(from: string, to: string): readonly string[] | null {
  const paths: (readonly string[])[] = [[]];
  for (const path of paths) {
    const last = path.at(-1) ?? from;
    if (last === to) return path;
    for (const next of nextSeries.get(last) ?? []) paths.push([...path, next]);
  }
  return null;
}

/** The usual next series for a cluster; undefined if there is none, or if its model is that of another series. */
export function findNextSeries(series: string): string | undefined {
  const [next] = nextSeries.get(series) ?? [];
  if (next === undefined || next === INHERITED.series) return undefined;
  return getVersion(next) !== getVersion(series) ? next : undefined;
}
