/** A place where data does not fit the schema. A checker turns it into a `Problem` with a position in the file. */
import type { Path } from '../text/document.ts';
import type { ProblemDetail } from '../problem.ts';

export interface ShapeProblem {
  readonly path: Path;
  /** Whether the key or its value is wrong. */
  readonly at: 'key' | 'value';
  readonly message: string;
  readonly hint?: string;
  readonly fault?: ProblemDetail;
}
