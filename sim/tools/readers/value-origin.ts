/** Where a value of a cluster or an application comes from. */
import type { FindingLocation } from '../../analysis/result/finding.ts';

export interface MissingEvidence {
  /** What is unknown, without a full stop. Present if `reason` has more than this sentence. */
  readonly title?: string;
  /** What is unknown and why, in full sentences. */
  readonly reason: string;
  /** Null if this kind of source never shows the value. */
  readonly location: FindingLocation | null;
}

export type ValueOrigin =
  /** The location is null for a reply of the management API. */
  | { readonly kind: 'read'; readonly location: FindingLocation | null }
  /** Nothing sets the value, and its default is verified. The location is where it would be set. */
  | { readonly kind: 'default'; readonly location: FindingLocation | null }
  | { readonly kind: 'assumed'; readonly reason: string; readonly location?: FindingLocation }
  | { readonly kind: 'unknown'; readonly missing: readonly MissingEvidence[] };

export function readAt(location: FindingLocation | null): ValueOrigin {
  return { kind: 'read', location };
}

export function createDefaultOrigin(location: FindingLocation | null): ValueOrigin {
  return { kind: 'default', location };
}

export function createUnknownOrigin(reason: string, location: FindingLocation | null = null): ValueOrigin {
  return { kind: 'unknown', missing: [{ reason, location }] };
}

/** The same for a reason of several sentences. `title` is the first, without its full stop. */
export function explainUnknownOrigin(
  title: string,
  more: string,
  location: FindingLocation | null,
): ValueOrigin {
  return { kind: 'unknown', missing: [{ title, reason: `${title}. ${more}`, location }] };
}

export function locate(origin: ValueOrigin): FindingLocation | null {
  return 'location' in origin ? (origin.location ?? null) : null;
}
