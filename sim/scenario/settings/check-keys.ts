/** Tells the keys of a scenario's check from those of its setup. */

/** True if a path, or an argument of `--set`, is about the faults, the expectations or the seeds. */
export function changesCheck(change: string): boolean {
  return /^(?:chaos|expect|seeds?)\b/.test(change);
}
