/** Decides whether a setting that is not written at its usual place has its default value. */
import { listVersionsWith } from '../../catalog/versions/versions.ts';
import type { SubjectKind } from '../../world/records/reasons.ts';
import type { Scenario } from '../model.ts';
import { type Data, readField } from '../text/document.ts';

export interface SettingDefault {
  readonly since?: string;
}

/** The other settings of a queue have no default that acts, or a plugin derives them from its own settings. */
const QUEUE_KEYS = /^(?:x-delivery-limit|ha-.*)$/;

/**
 * Undefined if the value may come from elsewhere, such as an imported file, a command or the settings of a framework.
 * `workload` is the row of the workload that the setting belongs to.
 */
export function findDefault(
  { source, statefulSet }: Scenario,
  { scope, key }: { readonly scope: SubjectKind; readonly key: string },
  workload: Data | undefined,
): SettingDefault | undefined {
  const name = squeeze(
    key
      .replace(/^x-|^settings\./, '')
      .split('.')
      .at(scope === 'node' ? 0 : -1)!,
  );
  const isIn = (...texts: readonly string[]): boolean => texts.some((text) => squeeze(text).includes(name));
  if (isIn(...Object.values(source.files ?? {}), ...(source.overrides ?? []).flat())) return undefined;
  if (workload !== undefined) {
    const isDerived = ['settings', 'protocol'].some((other) => readField(workload, other) !== undefined);
    const isOwn = key.startsWith('settings.') || (!isDerived && key !== 'via');
    return isOwn && !isIn(JSON.stringify(workload)) ? {} : undefined;
  }
  if (isIn(source.text.replaceAll(/^\s*#.*|^(?:name|description):.*(?:\n +.*)*/gm, ''))) return undefined;
  // An operator or a chart configures its nodes under names of its own.
  if (scope === 'node') return statefulSet === undefined || key === 'net_ticktime' ? {} : undefined;
  if (scope !== 'queue' || !QUEUE_KEYS.test(key)) return undefined;
  // The value for no limit came together with the default limit.
  const [since] = listVersionsWith(({ hasUnlimitedDeliveries }) => hasUnlimitedDeliveries);
  return key === 'x-delivery-limit' ? { since: since! } : {};
}

/** Makes `max_length`, `max-length` and `maxLength` equal. */
function squeeze(text: string): string {
  return text.toLowerCase().replaceAll(/[-_]/g, '');
}
