/** A chain in words: "Why" as lines with times and settings, and as plain text. */

import type { Attribution, Chain, ChainLink, ChainSetting } from '../result/chain.ts';
import type { Answer } from '../result/answer.ts';
import type { ExplainedColumn } from '../result/column-cause.ts';

import { findExplainedEffect } from '../result/stated-effect.ts';
import { isImplied } from './brief.ts';
import { formatMoment, formatNumber, list } from './phrases.ts';

export interface WhyLine {
  /** Such as `0:14`; empty for a remark on the chain. */
  readonly moment: string;
  readonly text: string;
}

const SETTINGS_MAX = 2;
const MOMENTS_MAX = 3;

const NO_LINKS = 'No record shows the cause.';

const isNote = ({ kind }: ChainLink): boolean => kind.startsWith('note_');
const identifySetting = ({ path, key }: ChainSetting): string => path ?? key;

/** The key links of a chain, and how much they explain. The settings of the links in between move to the next line. */
export function listWhyLines(chain: Chain): readonly WhyLine[] {
  const { links } = chain;
  const named = new Set<string>();
  const lines = listShownLinks(chain).map((link) => {
    const settings = listShownSettings(link, links).filter(
      (setting) => !named.has(identifySetting(setting)) && named.add(identifySetting(setting)),
    );
    return { moment: isNote(link) ? '' : formatMoment(link.time), text: appendSettings(link, settings) };
  });
  const factors = (chain.factors ?? []).map((factor) =>
    appendSettings(
      factor,
      factor.settings.filter((setting) => !named.has(identifySetting(setting))),
    ),
  );
  const remarks = [...factors, ...describeAttribution(chain), ...describeExtent(chain)];
  return [...lines, ...remarks.map((text) => ({ moment: '', text }))];
}

function listShownLinks({ links }: Chain): readonly ChainLink[] {
  return links.filter(({ key }) => key).filter((link, nth, shown) => !isImplied(link, nth, shown));
}

/** The links whose lines have a moment. */
export function listDatedLinks(chain: Chain): readonly ChainLink[] {
  return listShownLinks(chain).filter((link) => !isNote(link));
}

/** How much the chain explains. */
function describeExtent({ share, wait_ended: ended }: Chain): readonly string[] {
  if (ended !== undefined) return [`The wait ended at ${formatMoment(ended)}.`];
  if (share === undefined || share.of === 1) return [];
  const { messages, of, reason, recurred, recurred_at: rounds } = share;
  const all = of === 2 ? 'both' : `all ${formatNumber(of)}`;
  // The same events can affect further messages in another way, which the ledger counts under another cause.
  const part = messages === of ? all : `at least ${formatNumber(messages)} of the ${formatNumber(of)}`;
  // The headline of a short outage has its length, and not these messages.
  const noun = reason === 'unsent' ? ' unsent messages' : '';
  const repetition = rounds ? `also happened at ${list(rounds.map(formatMoment))}` : 'recurred';
  return [`This ${recurred ? `${repetition}, and ` : ''}explains ${part}${noun}.`];
}

/** The settings that "Why" may show beside a key link. */
export function listShownSettings(link: ChainLink, links: readonly ChainLink[]): readonly ChainSetting[] {
  // The size of the cluster only decides how many replicas a queue has if none of its own settings does.
  const own = link.settings.filter(
    ({ key, line }, index) => index === 0 || (line !== null && key !== 'nodes'),
  );
  return [...own, ...chooseInherited(collectSettings(link, links))];
}

/** The cause of one column on its own, for a reader who sees no "Why". */
export function formatColumnCause(
  answer: Pick<Answer, 'columns' | 'chain' | 'effects' | 'explains'>,
  name: ExplainedColumn['column'],
): string {
  const { columns = [], chain } = answer;
  const cause = columns.find(({ column }) => column === name)?.cause ?? null;
  if (cause === null)
    return chain?.attribution && findExplainedEffect(answer)?.column === name ? formatWhy(chain) : NO_LINKS;
  const lines =
    cause.in_chain && chain
      ? listWhyLines(chain)
      : [...cause.faults, { text: appendSettings(cause, cause.settings) }];
  return lines.map(({ text }) => text).join(' ');
}

export function appendSettings({ text }: Pick<ChainLink, 'text'>, settings: readonly ChainSetting[]): string {
  // The sentence names the node of a client without a `via`.
  const cited = settings.filter(({ key, file }) => key !== 'via' || file !== null);
  const texts = [...new Set(cited.map(abbreviateSetting))].slice(0, SETTINGS_MAX);
  return texts.length === 0 ? text : `${text.slice(0, -1)} (${texts.join('; ')}).`;
}

/** Sentences about `ignore` and `autoheal` name them. */
function abbreviateSetting(setting: ChainSetting): string {
  const { key, value, file } = setting;
  const isStrategy = key === 'cluster_partition_handling';
  if (isStrategy && value.startsWith('pause_')) return [value, ...formatPlace(setting)].join(', ');
  return isStrategy && file !== null ? formatPlace(setting)[0]! : formatSetting(setting);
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

export function describeDependency(steps: Attribution['steps']): string {
  return `This depends on ${nameSteps(steps)}.`;
}

function nameSteps(steps: Attribution['steps']): string {
  const moments = [...new Set(steps.map(({ time }) => formatMoment(time)))];
  if (moments.length > MOMENTS_MAX) return `the steps from ${moments[0]} to ${moments.at(-1)}`;
  return `the ${steps.length === 1 ? 'step' : 'steps'} at ${list(moments)}`;
}

/** The written settings, or else the first default of a framework, which its users may not know. */
function chooseInherited(settings: readonly ChainSetting[]): readonly ChainSetting[] {
  const written = settings.filter(({ line }) => line !== null);
  return written.length > 0 ? written : settings.filter(({ key }) => key.startsWith('settings.')).slice(0, 1);
}

/** The settings of the causes of a link, back to the nearest key links. */
function collectSettings({ because }: ChainLink, links: readonly ChainLink[]): readonly ChainSetting[] {
  const causes = new Set(because);
  for (const index of causes)
    if (!links[index]!.key) for (const cause of links[index]!.because) causes.add(cause);
  return [...causes].flatMap((index) => (links[index]!.key ? [] : links[index]!.settings));
}

/** `reconnect: 40s, shop.yaml:12`, without the folder of the file. */
function formatSetting(setting: ChainSetting): string {
  const { key, value } = setting;
  // The place says more than a dump of nested YAML.
  const isNested = /^[[{].*\{ /.test(value);
  return [isNested ? key : `${key}: ${value || '""'}`, ...formatPlace(setting)].join(', ');
}

function formatPlace({ file, line }: ChainSetting): readonly string[] {
  return file === null ? [] : [`${file.split(/[/\\]/).at(-1)}:${line}`];
}
