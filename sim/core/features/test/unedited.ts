/** Decides whether a scenario is unedited since its baseline, even if a release has changed its defaults. */
import { hashText } from '../../../model/kernel/digest.ts';
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isErlangCookie, isPasswordPath, maskSetting } from '../../scenario/redaction/passwords.ts';
import { WITHHELD } from '../../scenario/redaction/values.ts';
import { readDocument, toData, toMap } from '../../scenario/text/document.ts';
import type { BaselineEntry } from './baseline-file.ts';
import { HASH_DIGITS, isOnlyRenamed } from './fingerprint.ts';
import type { CaseReport, ChangedSetting } from './report.ts';
import { isSetting, listChangedSettings } from './settings.ts';

/** Matches the settings that only choose the seeds or judge the result, and so do not affect a run. */
const OF_THE_CHECK = /^(?:expect|seeds?)(?:[.:]|$)/;
/** Matches the settings whose edits the hashes of 2.8.0 and earlier can miss. */
const FORMERLY_UNHASHED = /default_version|\.settings\b/;

/**
 * Hashes what the user wrote: the file with its overrides, its matrix cell, its imports and its handlers. Watership's
 * defaults and derived values are left out, and so are passwords. Erlang cookies only count as equal or different.
 */
export function hashSource(scenario: Scenario): string {
  const { file, text, overrides = [] } = scenario.source;
  const sections = [
    ...Object.entries(toMap(toData(readDocument(file, text)))),
    ...overrides.map(([path, yaml]) => [path, toData(readDocument(file, yaml))] as const),
    ...Object.entries(scenario.matrix),
  ]
    .filter(([path]) => isSetting(path.split('.')[0]!) && !OF_THE_CHECK.test(path))
    .map(([path, value]) => [path, maskSetting(path, value, isPasswordPath)]);
  const cookies = scenario.nodes.map(({ cookie }) => cookie);
  const files = Object.values(scenario.source.files ?? {}).map((each) => each.replaceAll('\r', ''));
  const parts = [sections, cookies.map((each) => cookies.indexOf(each)), files, listHandlerModules(scenario)];
  return hashText(JSON.stringify(parts)).slice(0, HASH_DIGITS);
}

export function isUnedited(entry: BaselineEntry, report: CaseReport): boolean {
  const [was, is] = [entry.fingerprint, report.fingerprint];
  if (was === undefined || is === undefined) return false;
  const hasSources = was.source !== undefined && is.source !== undefined;
  if (hasSources && was.source === is.source) return true;
  const edits = listEdits(entry, report);
  // Equal hashes mean no edit, except of `default_version`. The hash omits it, because releases before 2.6.0 ignored
  // it.
  if (was.written === is.written) return !edits.some((path) => path.includes('default_version'));
  if (hasSources) return false;
  // A baseline of 2.8.0 or earlier is compared with the hashes that those releases would compute. They included
  // defaults that have been corrected since, and lacked some settings of frameworks.
  const ofRun = report.runs[0]?.corrections ?? {};
  const before24 = (entry.revision ?? 0) < 3 ? [ofRun.former_fingerprint, ofRun.fingerprint_on_model] : [];
  if (![ofRun.fingerprint_of_clients, ...before24].includes(was.written))
    return hasSameSettings(entry, report);
  return !edits.some((path) => FORMERLY_UNHASHED.test(path));
}

/** True if only names or their order have changed. */
export function isRenamedSince(entry: BaselineEntry, report: CaseReport): boolean {
  if (!isOnlyRenamed(entry.fingerprint, report.fingerprint)) return false;
  return (
    entry.fingerprint?.source !== undefined ||
    !listEdits(entry, report).some((path) => FORMERLY_UNHASHED.test(path))
  );
}

/** True for a change of `expect` or of the seeds. In an unedited scenario, any other change is a corrected default. */
export function isOfTheCheck({ path }: ChangedSetting): boolean {
  return OF_THE_CHECK.test(path);
}

function listEdits({ settings: before }: BaselineEntry, { settings: after }: CaseReport): readonly string[] {
  const changes = before && after ? listChangedSettings(before, after) : [];
  return changes.map(({ path }) => path).filter((path) => !OF_THE_CHECK.test(path));
}

/** True if the settings are the same, in the same order, and show everything that affects a run. */
function hasSameSettings({ settings: before }: BaselineEntry, { settings: after }: CaseReport): boolean {
  if (before === undefined || after === undefined) return false;
  const [was, is] = [before, after].map((each) =>
    Object.entries(each).filter(([path]) => !OF_THE_CHECK.test(path)),
  );
  return JSON.stringify(was) === JSON.stringify(is) && !is!.some(canHideEdit);
}

/**
 * True if an edit can leave this stored setting unchanged. A baseline does not store the code of a handler, cookies, or
 * headers that look like secrets.
 */
function canHideEdit([path, value]: readonly [string, string]): boolean {
  if (path.endsWith('.handler') || path.includes(WITHHELD)) return true;
  return value === WITHHELD && (isErlangCookie(path) || !isPasswordPath(path));
}
