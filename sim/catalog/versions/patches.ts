/**
 * Differences between the patch releases of a series. A series alone runs as its modelled release. A scenario that
 * names another patch release gets the exceptions in the cells of the table of behaviours.
 */
import { behaviourRows, type Behaviours } from './behaviours.ts';
import { names, type BrokerVersion } from './names.ts';

interface PatchBug {
  readonly rule: string;
  readonly series: BrokerVersion;
  /** The first patch number with the fix. */
  readonly fixedIn: number;
}

const cells = names.flatMap((series) =>
  behaviourRows.map(([key, row]) => ({ series, key, cell: row.in[series] })),
);

export const PATCH_BUGS: readonly PatchBug[] = cells.flatMap(({ series, cell: { before } }) =>
  before?.bug === undefined ? [] : [{ rule: before.bug, series, fixedIn: before.patch }],
);

/** The bugs of a release such as `4.3.2`. A series alone has none. */
export function findPatchBugs(release = ''): readonly PatchBug[] {
  const [major, minor, patch] = release.split('.');
  return PATCH_BUGS.filter(
    ({ series, fixedIn }) => series === `${major}.${minor}` && Number(patch) < fixedIn,
  );
}

/** What a node of this series does differently because the scenario names `release`. */
export function findPatchBehaviours(series: BrokerVersion, release = ''): Partial<Behaviours> {
  if (!release.startsWith(`${series}.`)) return {};
  const patch = Number(release.split('.')[2]);
  const differences = cells
    .filter((each) => each.series === series)
    .flatMap(({ key, cell: { before, since } }) => {
      if (before !== undefined && patch < before.patch) return [[key, before.value]];
      return since !== undefined && patch >= since.patch ? [[key, since.value]] : [];
    });
  return Object.fromEntries(differences) as Partial<Behaviours>;
}
