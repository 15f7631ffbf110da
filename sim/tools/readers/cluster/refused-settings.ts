/** Warnings about lines of `rabbitmq.conf` with which RabbitMQ does not start. */
import { countEdits } from '../../../catalog/rules/suggestions.ts';
import type { Problem, Warning } from '../../../scenario/problem.ts';
import { confRows } from '../../../catalog/versions/settings/rows.ts';
import { compareVersions, DEFAULT_VERSION } from '../../../catalog/versions/versions.ts';
import { filledIn } from './allowed-settings.ts';
import type { ConfSetting } from './conf-file.ts';

/** The version of the files may be a guess, which then is the oldest model. */
function isNewerThanModel(key: string): boolean {
  return compareVersions(confRows.get(key)?.since ?? DEFAULT_VERSION, DEFAULT_VERSION) > 0;
}

const PREFIX_EDITS_MAX = 2;

/** A plugin's settings have a prefix of their own, so `auth_amqp.timeout` is no typo for `auth_ldap.timeout`. */
function isTypo(key: string, meant: string | undefined): boolean {
  if (meant === undefined) return false;
  const [prefix = '', rest] = key.split('.');
  const [meantPrefix = '', meantRest] = meant.split('.');
  return rest === undefined || meantRest === undefined || countEdits(prefix, meantPrefix) <= PREFIX_EDITS_MAX;
}

/** `problems` holds the scenario loader's findings by setting. Settings without a place did not come from the user. */
export function listRefusedSettings(
  settings: readonly ConfSetting[],
  problems: ReadonlyMap<string, Problem>,
): readonly Warning[] {
  return settings.flatMap(({ key, value, place, hint: valueHint }) => {
    const problem = problems.get(key);
    if (problem === undefined || place === undefined) return [];
    const { fault } = problem;
    const message = value.startsWith('"')
      ? problem.message.replace(`"${value}"`, `'${value}'`)
      : problem.message;
    const hint = fault?.kind === 'unknown_key' ? problem.hint : (valueHint ?? problem.hint);
    if (filledIn.test(value) || isNewerThanModel(key)) return [];
    const isForPlugin = fault?.kind === 'unknown_key' && !isTypo(key, fault.meant);
    const end = isForPlugin ? 'unless a plugin defines this setting' : 'with this setting';
    return [
      {
        ...place,
        message: `${message}: RabbitMQ will not start ${end}`,
        title: message,
        isForPlugin,
        preventsBoot: !isForPlugin,
        ...(hint !== undefined && { hint }),
      },
    ];
  });
}
