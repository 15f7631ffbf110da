/** What `Checked` must not hide: that a fix only holds where the scenario has put its fault and its clients. */
import type { FixCase } from '../search/fix-case.ts';

/** `failing` are the cases in which the fix leaves its main damage. */
export function remarkOnPlacement(failing: Iterable<Pick<FixCase, 'check' | 'subject'>>): readonly string[] {
  const all = [...failing];
  return all.length > 0 && all.every(({ check }) => check === 'other_node')
    ? [`The fix depends on where the fault and the clients are: it does not hold for ${all[0]!.subject}.`]
    : [];
}
