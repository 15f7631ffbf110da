/** The versions of a chart that a constraint such as `^11.2.0` allows. Helm installs the newest of them. */
import { isFrom } from '../../../../kubernetes/version-order.ts';
import type { ChartRange } from '../../../../inputs/manifests/chart-versions.ts';

/** Null for a range, a branch or a variable. */
export function findExactVersion(constraint: string): string | null {
  return /^=? *v?(\d+\.\d+\.\d+)(?:[-+]\S+)?$/.exec(constraint.trim())?.[1] ?? null;
}

/** Of several alternatives, the newest counts. */
export function parseChartRange(constraint: string): ChartRange {
  return constraint
    .split('||')
    .map(parseAlternative)
    .reduce((newest, each) => (isFrom(each.lowest, newest.lowest) ? each : newest));
}

export function isInRange(version: string, { lowest, below }: ChartRange): boolean {
  return isFrom(version, lowest) && (below === null || !isFrom(version, below));
}

export function allowsOnlyOlder(constraint: string, version: string): boolean {
  const { below } = parseChartRange(constraint);
  return below !== null && isFrom(version, below);
}

function parseAlternative(text: string): ChartRange {
  const terms = (text.includes(' - ') ? `>=${text.replace(' - ', ' <=')}` : text).matchAll(
    /([<>=!~^]*) *v?(\d+(?:\.\d+){0,2})[^\s,<>]*/g,
  );
  let lowest = '0';
  let below: string | null = null;
  for (const [, operator = '', version = ''] of terms) {
    if (operator === '!=') continue;
    if (!operator.startsWith('<')) lowest = version;
    if (!operator.startsWith('>')) below = operator === '<' ? version : findCeiling(operator, version);
  }
  return { lowest, below };
}

/** Raises the last number that the operator pins. */
function findCeiling(operator: string, version: string): string {
  const numbers = version.split('.').map(Number);
  const byCaret = numbers[0] === 0 ? 2 : 1;
  const byOthers = operator.startsWith('~') ? 2 : 3;
  const pinned = numbers.slice(0, operator === '^' ? byCaret : byOthers);
  return [...pinned.slice(0, -1), pinned.at(-1)! + 1].join('.');
}
