/** A chain in words: "Why" as lines with times and settings, and as plain text. */

import { groupBy } from '../../kernel/get-or-insert.ts';
import type { Attribution, Chain, ChainLink, ChainSetting } from '../../analysis/result/chain.ts';
import { formatMoment, formatNumber, list } from '../../text/phrases.ts';
import { listShownLinks } from '../../analysis/causes/chain/shorten.ts';
import { listShownSettings } from '../../analysis/diagnosis/shown-settings.ts';

export interface WhyLine {
  /** Such as `0:14`; empty for a remark on the chain. */
  readonly moment: string;
  readonly text: string;
}

const SETTINGS_MAX = 2;
const MOMENTS_MAX = 3;

export const NO_LINKS = 'No record shows the cause.';

const isNote = ({ kind }: ChainLink): boolean => kind.startsWith('note_');
const identifySetting = ({ path, key }: ChainSetting): string => path ?? key;

/**
 * Words the key links of a chain, and how much they explain. The settings of the links in between move to the next
 * line. `timers` are left out, because the parts of a wait cite them below these lines.
 */
export function listWhyLines(chain: Chain, timers: readonly ChainSetting[] = []): readonly WhyLine[] {
  const { links } = chain;
  const named = new Set<string>();
  const isInParts = (setting: ChainSetting): boolean =>
    timers.some((timer) => identifySetting(timer) === identifySetting(setting));
  const lines = listShownLinks(chain).map((link) => {
    const settings = listShownSettings(link, links)
      .filter((setting) => link.timers === undefined || !isInParts(setting))
      .filter((setting) => !named.has(identifySetting(setting)) && named.add(identifySetting(setting)));
    return {
      moment: isNote(link) ? '' : formatMoment(link.time),
      text: appendSettings(link, settings),
    };
  });
  const factors = (chain.factors ?? [])
    .filter(({ settings }) => !settings.some(isInParts))
    .map((factor) =>
      appendSettings(
        factor,
        factor.settings.filter((setting) => !named.has(identifySetting(setting))),
      ),
    );
  const remarks = [...factors, ...describeAttribution(chain), ...describeExtent(chain)];
  return [...lines, ...remarks.map((text) => ({ moment: '', text }))];
}

/** The links whose lines have a moment. */
export function listDatedLinks(chain: Chain): readonly ChainLink[] {
  return listShownLinks(chain).filter((link) => !isNote(link));
}

/** How much the chain explains, unless that is all that the headline counts. */
function describeExtent({ share }: Chain): readonly string[] {
  if (share === undefined) return [];
  const { messages, of, reason, service, recurred, recurred_at: rounds } = share;
  const repetition = rounds ? `also happened at ${list(rounds.map(formatMoment))}` : 'recurred';
  if (messages === of && service === undefined) return recurred ? [`This ${repetition}.`] : [];
  // The same events can affect further messages in another way, which the ledger counts under another cause.
  const part = `${messages === of ? '' : `at least ${formatNumber(messages)} of `}the ${formatNumber(of)}`;
  // The headline of a short outage has its length, and not these messages.
  const noun = reason === 'unsent' ? ' unsent' : '';
  const place = service === undefined ? noun && ' messages' : ` at "${service}"`;
  return [`This ${recurred ? `${repetition}, and ` : ''}explains ${part}${noun}${place}.`];
}

/** Such as `(prefetch: 10, concurrency: 2, line 8)`. Only the scenario's own file gives a setting a line. */
export function appendSettings({ text }: Pick<ChainLink, 'text'>, settings: readonly ChainSetting[]): string {
  // The sentence names the node of a client without a `via`, and the type of a queue without a `type`.
  const cited = settings.filter(({ key, file }) => (key !== 'via' && key !== 'type') || file !== null);
  const distinct = [...groupBy(cited, (each) => `${formatSetting(each)} ${each.line}`).values()].slice(
    0,
    SETTINGS_MAX,
  );
  const texts = [...groupBy(distinct, ([first]) => findLine(first!))].map(([line, own]) =>
    [...own.map(([first]) => formatSetting(first!)), line === null ? '' : `line ${line}`]
      .filter((part) => part !== '')
      .join(', '),
  );
  return texts.length === 0 ? text : `${text.slice(0, -1)} (${texts.join('; ')}).`;
}

/** Null for a default, and for a scenario that has no file. */
export function findLine({ file, line }: ChainSetting): number | null {
  return file === null ? null : line;
}

/** "Why" without times and settings. */
export function formatWhy(chain: Chain): string {
  return [
    ...chain.links.filter(({ key }) => key).map(({ text }) => text),
    ...describeAttribution(chain),
    ...(chain.share && chain.share.messages < chain.share.of ? describeExtent(chain) : []),
  ].join(' ');
}

function describeAttribution({ links, complete, attribution }: Chain): readonly string[] {
  const lack = links.length === 0 ? [NO_LINKS] : [];
  if (attribution === undefined) return complete ? [] : lack;
  const { cause, steps, example } = attribution;
  // A note names the mistake in the setup.
  const hasNote = links.some(isNote);
  if (hasNote && (cause === 'setup' || cause === 'unknown')) return [];
  if (steps.length === 0) return cause === 'setup' ? ['This happens without any fault.'] : lack;
  const named = nameSteps(steps);
  switch (cause) {
    case 'step':
      return [];
    case 'setup':
      return [`This also happens without ${named}.`];
    case 'several_steps':
      return [`This does not happen without ${named}${example ? `, such as: ${example}` : '.'}`];
    case 'unknown':
      return lack;
  }
}

export function nameSteps(steps: Attribution['steps']): string {
  const moments = [...new Set(steps.map(({ time }) => formatMoment(time)))];
  if (moments.length > MOMENTS_MAX) return `the steps from ${moments[0]} to ${moments.at(-1)}`;
  return `the ${steps.length === 1 ? 'step' : 'steps'} at ${list(moments)}`;
}

/** Such as ` by default since RabbitMQ 4.0`. Empty unless the setting is known to have its default. */
export function markDefault({ default: byDefault }: Pick<ChainSetting, 'default'>): string {
  if (byDefault === undefined) return '';
  return ` by default${byDefault.since === undefined ? '' : ` since RabbitMQ ${byDefault.since}`}`;
}

function formatSetting(setting: ChainSetting): string {
  const { key, value, line } = setting;
  if (key === 'cluster_partition_handling') {
    if (value.startsWith('pause_')) return value;
    // A written `ignore` or `autoheal` is left out, because the sentence already names it.
    if (line !== null) return '';
  }
  // For nested YAML only the key is shown, because its line number says more than a dump.
  return /^[[{].*\{ /.test(value) ? key : `${key}: ${value || '""'}${markDefault(setting)}`;
}
