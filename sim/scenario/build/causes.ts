/** Builds expectations about causes: the number of messages that a hazard affected, and the cells in which it shows. */
import { getHazard, toCauseHazardId, getRule, UnknownRuleError } from '../../catalog/rules/registry.ts';
import type { CauseExpectation, ExpectBlock, HazardExpectation } from '../expect-model.ts';
import type { FieldValue } from '../model-parts.ts';
import type { WrittenBlock, WrittenCause, WrittenHazard } from '../schema/expect.ts';
import { formatValue } from '../values/values.ts';
import { didYouMean } from '../text/suggest.ts';
import { formatBounds, buildBounds } from './bounds.ts';
import type { Checker } from '../checks/checker.ts';

type CellValues = { readonly [path: string]: FieldValue };

/** One cell of a matrix: the values of this cell, and the values of each path over all cells. */
export interface MatrixCell {
  readonly values: CellValues;
  readonly axes: { readonly [path: string]: readonly FieldValue[] };
}

/** Name in the ledger for an unknown cause. */
const unexplained = 'unexplained';

export function buildCause(at: Checker, written: WrittenCause): CauseExpectation {
  const { hazard, messages, never } = written;
  if (hazard !== unexplained) knownId(at.in('hazard'), hazard, 'hazard', getHazard);
  if (never && messages !== undefined)
    at.in('messages').key.problem('"never" and "count" cannot be used together');
  const cause = build(at, hazard, written);
  return {
    ...cause,
    messages: never ? [{ comparison: '=', than: 0 }] : cause.messages,
    text: never ? `${cause.text} never` : cause.text,
  };
}

export function buildHazard(
  at: Checker,
  written: WrittenHazard,
  cell: MatrixCell,
  buildBlock: (at: Checker, block: WrittenBlock) => ExpectBlock,
): HazardExpectation {
  const { id, cells, shows, sometimes } = written;
  knownId(at.in('id'), id, 'hazard', getHazard);
  if (cells === undefined && Object.keys(cell.axes).length > 0)
    at.key.problem('specify the matrix cells in which the hazard occurs', 'add cells: { PATH: VALUE }');
  for (const wanted of cells ?? []) checkCell(at.in('cells'), wanted, cell);
  // A hazard with `shows` is checked by its effect on the cluster. The ledger is checked too only if the file gives
  // `messages` or `outcome`.
  const isCounted = shows === undefined || written.messages !== undefined || written.outcome !== undefined;
  const cause = build(at, id, written);
  return {
    id,
    here: cells === undefined || cells.some((wanted) => matches(wanted, cell.values)),
    sometimes,
    cause: isCounted ? cause : null,
    shows: shows === undefined ? null : buildBlock(at.in('shows'), shows),
    rules: cause.rules ?? [],
    line: at.line,
  };
}

function build(
  at: Checker,
  hazard: string,
  { rule, outcome, messages, confirmed }: Omit<WrittenCause, 'hazard' | 'never'>,
): CauseExpectation {
  rule?.forEach((id, index) =>
    knownId(rule.length > 1 ? at.in('rule', index) : at.in('rule'), id, 'rule', getRule),
  );
  const counts = messages === undefined ? null : buildBounds(at.in('messages'), messages);
  const sure = confirmed === undefined ? null : buildBounds(at.in('confirmed'), confirmed);
  const text = [
    hazard,
    rule && `by ${rule.join(' or ')}`,
    outcome,
    counts && `messages ${formatBounds(counts)}`,
    sure && `confirmed ${formatBounds(sure)}`,
  ];
  return {
    hazard: toCauseHazardId(hazard),
    rules: rule ?? null,
    outcome: outcome ?? null,
    messages: counts,
    confirmed: sure,
    text: text.filter((part) => typeof part === 'string').join(' '),
    line: at.line,
  };
}

/** Reports an id that the registry does not know. `look` finds an id in the registry and throws if it is unknown. */
function knownId(at: Checker, id: string, what: string, look: (id: string) => unknown): void {
  try {
    look(id);
  } catch (error) {
    if (!(error instanceof UnknownRuleError)) throw error;
    const near = error.suggestions.slice(0, 3).join(', ');
    at.problem(`unknown ${what} ${formatValue(id)}`, near === '' ? undefined : `did you mean ${near}?`);
  }
}

/** Checks that the matrix has the paths and the values of a cell. `--set` may have removed some values. */
function checkCell(at: Checker, wanted: CellValues, { axes }: MatrixCell): void {
  for (const [axis, value] of Object.entries(wanted)) {
    const values = Object.hasOwn(axes, axis) ? axes[axis] : undefined;
    if (values === undefined)
      at.problem(`the matrix has no key "${axis.slice(0, 80)}"`, didYouMean(axis, Object.keys(axes)));
    else if (values.length > 1 && !values.some((each) => isSame(each, value)))
      at.problem(`the matrix has no cell with ${axis}: ${JSON.stringify(value).slice(0, 80)}`);
  }
}

function matches(wanted: CellValues, values: CellValues): boolean {
  return Object.entries(wanted).every(([axis, value]) => isSame(values[axis] ?? null, value));
}

function isSame(a: FieldValue, b: FieldValue): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
