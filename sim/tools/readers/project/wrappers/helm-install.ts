/** Joins the values of an installation as Helm does, whichever tool describes it. */
import path from 'node:path';
import { Part } from '../../../../inputs/manifests/part.ts';
import { ScenarioError } from '../../../../scenario/problem.ts';
import { proveMaker } from '../../kubernetes/manifests/chart-values.ts';
import type { HelmRelease } from '../helm/charts.ts';
import type { ProjectFiles } from '../project-files.ts';
import { assign, type HelmAssignment } from './set-values.ts';
import { createUnknownMap, removeUnknown, UNKNOWN, type UnknownValue } from './unknown-values.ts';

export interface HelmInstall {
  /** The start of the command, the resource or the task. */
  readonly at: Part;
  readonly chart: string;
  readonly repository: string;
  readonly version: Part | null;
  /** Values files and inline values. Later ones override earlier ones. */
  readonly layers: readonly Part[];
  /** They override all layers. */
  readonly assignments: readonly HelmAssignment[];
}

export interface WrappedRelease extends HelmRelease {
  readonly install: HelmInstall;
  readonly unknown: readonly UnknownValue[];
}

export function isBrokerChart(chart: string): boolean {
  return /(?:^|\/)rabbitmq(?:-ha)?\/?$/.test(chart);
}

export function isLocalChart({ at, chart, repository }: HelmInstall, files: ProjectFiles): boolean {
  return (
    repository === '' && (/^[.$]/.test(chart) || files.resolve(path.dirname(at.origin.file), chart) !== null)
  );
}

/** True if a check depends on one of the values that are set one by one. */
export function setsDecisiveValue({ at, assignments }: HelmInstall): boolean {
  const marked = assignments.map((each) => ({ ...each, value: Part.made(UNKNOWN, at) }));
  return removeUnknown(marked.reduce(assign, Part.made({}, at))).unknown.length > 0;
}

/** The values of a file that the wrapper at `at` names; unknown ones if it is missing or invalid. */
export function readValuesFile(file: string | null, at: Part, files: ProjectFiles): Part {
  const documents = file === null || files.entries(file) !== null ? null : files.documentsIfValid(file);
  return documents === null ? createUnknownMap(at) : (documents[0] ?? Part.made({}, at));
}

/** Null for invalid YAML, which may only be valid once its template is filled in. */
export function tryReading(read: () => readonly Part[]): readonly Part[] | null {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/** Null if the chart is not a known one from a repository, or if too little of its values is known. */
export function joinRelease(install: HelmInstall, files: ProjectFiles): WrappedRelease | null {
  const { at, chart, repository, version, layers, assignments } = install;
  const wrapper = at.origin.file;
  const readable = layers.filter(({ entries }) => entries.some(([key]) => key !== UNKNOWN));
  if (isLocalChart(install, files) || (readable.length === 0 && layers.some((each) => each.has(UNKNOWN))))
    return null;
  // The last layer gives the joined values their place, which should be one where a key can be added.
  const home = readable.at(-1) ?? at;
  const joined = layers
    .reduce((before, each) => before.with(each), Part.made({}, at))
    .with(Part.made({}, home));
  const { known: values, unknown } = removeUnknown(assignments.reduce(assign, joined));
  const maker = proveMaker(values.replaceField('image', null), `${chart} ${repository}`);
  // Up to version 6, Bitnami's chart had the broker's settings under `rabbitmq`, and those of the pods beside them.
  const isOldLayout =
    values.has('rabbitmq') && !values.has('replicaCount') && !values.has('auth') && version === null;
  if (maker === null || isOldLayout) return null;
  const isVersionUnknown = version?.text.includes(UNKNOWN) === true;
  const chartVersion: readonly UnknownValue[] =
    isVersionUnknown && values.textAt('image', 'tag') === ''
      ? [
          {
            topic: 'version',
            what: 'the version of the chart',
            location: { file: wrapper, line: version.place.line },
          },
        ]
      : [];
  return {
    install,
    // The name of the release is left out, so that clusters and nodes keep the names that stored files have for them.
    chart: { maker, values, version: isVersionUnknown ? null : version, release: '', isIdentified: true },
    entry: home.origin.file,
    files: [...new Set([...layers.map(({ origin }) => origin.file), wrapper])],
    unknown: [...unknown, ...chartVersion],
  };
}
