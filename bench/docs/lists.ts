/** Fills the manual's lists from the source's tables. Each stands between `<!-- list: NAME -->` and `<!-- end -->`. */
import { modelledSettings } from '../../sim/scenario/build/config.ts';
import { policyKeyNames, queueArguments } from '../../sim/scenario/checks/arguments.ts';
import { notModelledYet } from '../../sim/scenario/checks/not-modelled.ts';
import { advancedConfigSettings } from '../../sim/scenario/settings/conf-keys.ts';
import { formatOutcomes, formatSpecificLabels } from './labels.ts';
import { formatLibraries } from './libraries.ts';

const LISTS: Readonly<Record<string, () => readonly string[]>> = {
  libraries: formatLibraries,
  outcomes: formatOutcomes,
  'specific labels': formatSpecificLabels,
  'rabbitmq.conf': () => formatKeys(modelledSettings.filter((key) => !notModelledYet.has(`config ${key}`))),
  'advanced.config': () => formatKeys(Object.keys(advancedConfigSettings)),
  'queue arguments': () => formatKeys(queueArguments),
  'policy keys': () => formatKeys(policyKeyNames),
};

function formatKeys(keys: readonly string[]): readonly string[] {
  const names = keys.toSorted().map((key) => `\`${key}\``);
  return [names.join(', ')];
}

export function fillLists(text: string): string {
  return text.replaceAll(/^<!-- list: (.+) -->\n[\s\S]*?^<!-- end -->/gm, (_, name: string) => {
    const format = LISTS[name];
    if (format === undefined) throw new Error(`The manual asks for the unknown list "${name}".`);
    return [`<!-- list: ${name} -->`, '', ...format(), '', '<!-- end -->'].join('\n');
  });
}
