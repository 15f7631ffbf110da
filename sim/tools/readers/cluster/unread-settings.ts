/** Keeps track of the sources and values of settings that were not read, so that nothing is stated in their place. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { Part } from '../../../inputs/manifests/part.ts';
import { classifySetting } from '../../../scenario/queries/classify-setting.ts';
import type { ProjectGap } from './gap.ts';
import { isWithheld } from './allowed-settings.ts';
import type { ConfSetting } from './conf-file.ts';

/** Stands among the settings for a source that could override any of them. `what` is a noun phrase. */
export function noteUnreadSource(what: string, { file, line }: FindingLocation): ConfSetting {
  return noteGap({ what, location: { file, line }, mayOverride: true });
}

/** The same for a source of variables, which mostly hold credentials. */
export function noteUnreadVariables(what: string, { file, line }: FindingLocation): ConfSetting {
  return noteGap({ what, location: { file, line }, hides: 'variables' });
}

export function noteUnreadValue(key: string, location: FindingLocation): ConfSetting {
  return noteGap(toValueGap(key, location));
}

export function noteGap(gap: ProjectGap): ConfSetting {
  return { key: `unread ${gap.what}`, value: '', remark: `not read: ${gap.what}`, gap };
}

/** The volume mounts with which a team adds files of settings to the pods of a chart or of the operator. */
export function noteMountedSettings(mounts: readonly Part[]): readonly ConfSetting[] {
  return mounts
    .filter((mount) => SETTINGS_PATH.test(mount.textAt('mountPath')))
    .map((mount) => noteUnreadSource(`what is mounted at ${mount.textAt('mountPath')}`, mount.place));
}

const SETTINGS_PATH =
  /\/rabbitmq(?:\/conf)?\/(?:conf\.d(?:\/[^/]*\.conf|\/)?|(?:rabbitmq(?:-env)?|custom)\.conf|(?:rabbitmq|advanced)\.config)$/;

export const OLD_FORMAT_WINS =
  'RabbitMQ ignores it beside a main file in the old format, such as rabbitmq.config';

/** A file that is there, but that the node does not read. */
export function noteIgnoredFile(name: string, reason: string): ConfSetting {
  return { key: `ignored ${name}`, value: '', remark: `${name} has no effect: ${reason}`, isWarning: true };
}

function toValueGap(key: string, { file, line }: FindingLocation): ProjectGap {
  return { what: `the value of ${key}`, location: { file, line }, hides: 'value', key };
}

/** True if a run depends on the value. The name of a cluster and its way to find peers are only copied. */
export function affectsRun(key: string): boolean {
  const { kind } = classifySetting(key);
  return kind !== 'unknown' && kind !== 'unmodelled' && !/^cluster_(?:name|formation\.)/.test(key);
}

/** `settings` must have been redacted, which is how a variable without a value shows. */
export function listSettingGaps(settings: readonly ConfSetting[]): readonly ProjectGap[] {
  return settings.flatMap(({ key, value, place, gap, isInclude }) => {
    if (gap !== undefined || place === undefined) return gap ?? [];
    if (isInclude === true) return noteUnreadSource(`the files of "${key}"`, place).gap!;
    return isWithheld(value) && affectsRun(key) ? toValueGap(key, place) : [];
  });
}

/** True if what is missing could give this key another value. */
export function mayDecide({ hides = 'settings', key: own }: ProjectGap, key: string): boolean {
  return hides === 'settings' || hides === 'variables' || own === key;
}
