/** Which entry of a baseline belongs to which case. Neither has a secret in its name, so names can be equal. */
import { listCookieReferences } from '../../scenario/redaction/cookies.ts';
import { maskPasswords } from '../../scenario/redaction/passwords.ts';
import type { BaselineEntry } from './baseline-file.ts';

export type CaseIdentity = Pick<BaselineEntry, 'file' | 'cell' | 'variant' | 'fingerprint'>;

/** Earlier releases stored cells with their passwords, and the number of a cookie changes with any other cookie. */
export function toCaseName({ file, cell }: CaseIdentity): string {
  return `${file}\n${maskPasswords(cell)}`;
}

export function compareCases(a: CaseIdentity, b: CaseIdentity): number {
  const [first, second] = [toCaseName(a), toCaseName(b)];
  if (first === second) return (a.variant ?? 0) - (b.variant ?? 0);
  return first < second ? -1 : 1;
}

export function findSameCase<Known extends CaseIdentity>(
  byName: ReadonlyMap<string, readonly Known[]>,
  wanted: CaseIdentity,
): Known | undefined {
  return byName.get(toCaseName(wanted))?.findLast((each) => isSameVariant(each, wanted));
}

/** An entry has no variant if its cell was alone, or if an earlier release stored it. */
function isSameVariant(a: CaseIdentity, b: CaseIdentity): boolean {
  if ((a.variant === undefined) === (b.variant === undefined)) return a.variant === b.variant;
  return listCookieReferences(a.cell).join() === listCookieReferences(b.cell).join();
}
