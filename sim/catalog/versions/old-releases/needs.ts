/**
 * The words for what advice needs and an old release lacks. Advice names its needs, which are the names of rows in
 * `additions.ts`. Here, `release` is a series or a patch release; a modelled one lacks nothing.
 */
import { type Addition, describeAddition, getAddition, lacks } from './additions.ts';
import { isOldRelease, toFirstRelease } from './releases.ts';

/** An addition that extends another one is left out if the release lacks that one, too. */
export function selectLacking(release: string | undefined, needs: readonly Addition[]): readonly Addition[] {
  if (!isOldRelease(release)) return [];
  const first = toFirstRelease(release!);
  return [...new Set(needs)].filter(
    (row) => lacks(first, row) && !(row.extends && lacks(first, row.extends)),
  );
}

/** `RabbitMQ 3.8 added quorum queues; until then, only mirroring replicates a queue`, or empty. */
export function describeLacking(release: string | undefined, needs: readonly string[]): string {
  return selectLacking(release, needs.map(getAddition))
    .map((row) => {
      const instead = row.equivalent === undefined ? row.instead : `use "${row.equivalent}"`;
      const added = describeAddition(row, toFirstRelease(release!));
      return instead === undefined ? added : `${added}; until then, ${instead}`;
    })
    .join('; ');
}

/** The same in parentheses after a space, for the end of a sentence. */
export function noteLacking(release: string | undefined, ...needs: readonly string[]): string {
  const note = describeLacking(release, needs);
  return note && ` (${note})`;
}

/** A command or a setting, or its equivalent in a release that lacks it. */
export function chooseTerm(release: string | undefined, name: string): string {
  return selectLacking(release, [getAddition(name)])[0]?.equivalent ?? name;
}
