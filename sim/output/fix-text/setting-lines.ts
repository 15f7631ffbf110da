/** Writes the change of one setting as lines of the file in which a person makes it: `heartbeat = 10`. */
import type { AdviceLine } from '../../analysis/result/answer.ts';
import type { Data } from '../../scenario/text/document.ts';
import { SETTINGS_PREFIX, declareSettings } from '../../scenario/frameworks/frameworks.ts';
import type { SettingSite } from '../../fixes/edits/sites.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { formatFlowValue } from '../../scenario/text/flow-text.ts';
import { writePodLines } from './pod-lines.ts';
import { formatPlain } from '../../fixes/candidates/setting-edits.ts';

export function writeSetting(site: SettingSite, value: Data, instruction: string): readonly AdviceLine[] {
  const { setting, context, entryName, path } = site;
  const { place, file, write } = setting;
  const { statefulSet } = context.scenario;
  if (place === 'manifest' && statefulSet !== undefined && write === undefined)
    return writePodLines(statefulSet, path, value);
  const create = (text: string): AdviceLine => ({ place, ...(file !== undefined && { file }), text });
  if (value === UNSET && place !== 'shell') return [create(`# remove ${context.key}`)];
  const ofFramework = setting.writeForFramework?.(value, context);
  if (ofFramework !== undefined) return [{ place, ...ofFramework }];
  if (write !== undefined)
    return write(value, context, site)
      .split('\n')
      .filter((text) => text !== '')
      .map(create);
  if (place === 'clients' && file === undefined)
    return [create(instruction.replace('{name}', () => `"${entryName}"`))];
  if (place === 'advanced.config') return [create(`{rabbit, [{${context.key}, ${formatPlain(value)}}]}`)];
  if (place !== 'rabbitmq.conf') return [create(`${context.key}: ${formatFlowValue(value)}`)];
  return [create(`${context.key} = ${formatPlain(value)}${entryName === '' ? '' : ` # on ${entryName}`}`)];
}

export function writeCompanion(site: SettingSite, key: string, value: Data): readonly AdviceLine[] {
  const setting = key.startsWith(SETTINGS_PREFIX)
    ? declareSettings(site.context)[key.slice(SETTINGS_PREFIX.length)]
    : site.table?.[key];
  if (
    setting === undefined ||
    setting.owner === 'nobody' ||
    (setting.place === 'clients' && setting.write === undefined)
  )
    return [
      {
        place: site.setting.place,
        text: value === UNSET ? `# remove ${key}` : `${key}: ${formatFlowValue(value)}`,
      },
    ];
  return writeSetting({ ...site, setting, context: { ...site.context, key } }, value, '');
}
