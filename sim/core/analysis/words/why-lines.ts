/** A chain in words: "Why" as lines with times and settings, and as plain text. */
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import type { Attribution, Chain, ChainLink, ChainSetting } from '../result/chain.ts';
import type { Answer } from '../result/answer.ts';
import type { ColumnCause, ExplainedColumn } from '../result/column-cause.ts';
import { LONG_DELAY_US } from '../result/ordering.ts';
import { findExplainedEffect } from '../result/stated-effect.ts';
import { isFew, isImplied } from './brief.ts';
import { capitalise, formatCounted, formatMoment, formatNumber, list } from './phrases.ts';
import { formatBurstTimes } from './burst-times.ts';

export interface WhyLine {
  /** Such as `0:14`; empty for a remark on the chain. */
  readonly moment: string;
  readonly text: string;
}

/** `whole` has every link and cause. `brief` is for the default answer in a terminal. */
interface WhyExtent {
  readonly whole?: boolean;
  readonly brief?: boolean;
}

const SETTINGS_MAX = 2;
const MOMENTS_MAX = 3;
const STALL_MIN_SECONDS = LONG_DELAY_US / 1_000_000;

const NO_LINKS = 'No record shows the cause.';

const identifySetting = ({ path, key }: ChainSetting): string => path ?? key;

/** The key links of a chain, or all of them. The settings of the links in between move to the next line. */
export function listWhyLines(
  chain: Chain,
  { whole = false, brief = false }: WhyExtent = {},
): readonly WhyLine[] {
  const { links } = chain;
  const named = new Set<string>();
  const lines = links
    .filter(({ key }) => key || whole)
    .filter((link, nth, shown) => !brief || !isImplied(link, nth, shown))
    .map((link) => {
      const settings = (whole ? link.settings : listShownSettings(link, links)).filter(
        (setting) => !named.has(identifySetting(setting)) && named.add(identifySetting(setting)),
      );
      const shown = whole ? settings : settings.slice(0, SETTINGS_MAX);
      return { moment: formatMoment(link.time), text: appendSettings(link, shown, brief) };
    });
  const remarks = [...describeBursts(chain), ...describeAttribution(chain)];
  return [...lines, ...remarks.map((text) => ({ moment: '', text }))];
}

function describeBursts({ bursts }: Chain): readonly string[] {
  if (bursts === undefined) return [];
  const spans = bursts.map(({ from, until, count }) => ({
    fromUs: from * 1_000_000,
    toUs: until * 1_000_000,
    count,
  }));
  return [`Messages were affected repeatedly: ${formatBurstTimes(spans)}.`];
}

/** The settings that "Why" may show beside a key link. */
export function listShownSettings(link: ChainLink, links: readonly ChainLink[]): readonly ChainSetting[] {
  // The size of the cluster only decides how many replicas a queue has if none of its own settings does.
  const own = link.settings.filter(
    ({ key, line }, index) => index === 0 || (line !== null && key !== 'nodes'),
  );
  return [...own, ...chooseInherited(collectSettings(link, links))];
}

/**
 * One line for each cause that the chain does not state: `100 of the 102 duplicates: mq2 lost power (0:55). …`. A fault
 * or a setting that an earlier line names is not repeated. An outage too short for a stall only has a line if `whole`.
 * If `brief`, there is none for a few messages, nor for an outage or a stall that needs no other fault or setting.
 */
export function listColumnLines(
  { columns = [], chain, effects, explains }: Pick<Answer, 'columns' | 'chain' | 'effects' | 'explains'>,
  { whole = false, brief = false }: WhyExtent = {},
): readonly string[] {
  const links = chain?.links ?? [];
  const ofColumns = columns.flatMap(({ cause }) => cause?.faults.map(({ line }) => line) ?? []);
  // Without a chain, "Why" lists the faults that the run survived.
  const named = new Set(
    chain ? links.flatMap(({ key, fault }) => (key && fault ? fault.line : [])) : ofColumns,
  );
  const hasOneFault = new Set([...named, ...ofColumns]).size === 1;
  const shown = new Set(
    links.flatMap((link) =>
      link.key ? listShownSettings(link, links).slice(0, SETTINGS_MAX).map(identifySetting) : [],
    ),
  );
  const [worst, ...lesser] = effects ?? [];
  // The chain of the stall that holds every stuck message explains those too.
  const explainsStuck =
    links.length > 0 &&
    explains === undefined &&
    worst?.column === 'stuck' &&
    lesser.every(({ column }) => column !== 'stuck');
  const addsNothing = ({ column }: ExplainedColumn, { kind, faults, settings }: ColumnCause): boolean =>
    (kind === 'rerun' ||
      (column === 'outage' && faults.length > 0) ||
      (column === 'stuck' && explainsStuck)) &&
    faults.every(({ line }) => named.has(line)) &&
    settings.every((each) => shown.has(identifySetting(each)));
  const open = columns.filter((each) => {
    const { column, count, cause } = each;
    if (cause === null || (brief && (isFew(each, effects) || addsNothing(each, cause)))) return false;
    return !cause.in_chain && (whole || column !== 'outage' || count >= STALL_MIN_SECONDS);
  });
  const groups = groupBy(open, (each) => open.find(({ cause }) => isSameCause(cause!, each.cause!)));
  return [...groups.values()].map((alike) => {
    const cause = alike[0]!.cause!;
    const label = capitalise(list(alike.map(formatColumn)));
    const known = cause.faults.filter(({ line }) => named.has(line) && !hasOneFault);
    const after = known.length === 0 || cause.kind === 'rerun' ? '' : `, after ${nameSteps(known)}`;
    const faults = cause.faults.filter(({ line }) => !named.has(line));
    for (const { line } of faults) named.add(line);
    const dated = faults.map((each) => `${each.text.slice(0, -1)} (${formatMoment(each.time)}).`);
    const settings = cause.settings.filter((each) => !shown.has(identifySetting(each))).slice(0, 1);
    for (const each of settings) shown.add(identifySetting(each));
    return [`${label}${after}:`, ...dated, appendSettings(cause, settings, brief)].join(' ');
  });
}

/** The same faults, and then the same act, or the same hazard as messages and waiting clients each meet it. */
function isSameCause(a: ColumnCause, b: ColumnCause): boolean {
  const listLines = ({ faults }: ColumnCause): string => faults.map(({ line }) => line).join();
  // A reconnect delay shares the hazard of the stall that it follows, but not its length.
  const isAlike = a.hazard !== '' && a.hazard === b.hazard && ![a.kind, b.kind].includes('wait_reconnect');
  return listLines(a) === listLines(b) && ((a.kind === b.kind && a.actor === b.actor) || isAlike);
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
      : [...cause.faults, { text: appendSettings(cause, cause.settings.slice(0, SETTINGS_MAX)) }];
  return lines.map(({ text }) => text).join(' ');
}

function formatColumn({ column, count, cause, refusals }: ExplainedColumn): string {
  if (column === 'outage') return 'outage';
  if (column === 'ends') return 'final state';
  if (column === 'not_recovered') return `${formatCounted(count, 'client')} not recovered`;
  const share = (cause?.messages ?? count) < count ? `${formatNumber(cause!.messages!)} of the ` : '';
  return (
    share +
    (column === 'duplicates'
      ? formatCounted(count, 'duplicate')
      : `${formatNumber(count)} ${refusals?.join(' or ') ?? column}`)
  );
}

function appendSettings(
  { kind, text }: Pick<ChainLink, 'kind' | 'text'>,
  settings: readonly ChainSetting[],
  brief = false,
): string {
  // The sentence names the node of a client without a `via`.
  const cited = settings.filter(({ key, file }) => key !== 'via' || file !== null);
  const texts = cited.map((setting) => (brief ? abbreviateSetting(setting, kind) : formatSetting(setting)));
  return texts.length === 0 ? text : `${text.slice(0, -1)} (${texts.join('; ')}).`;
}

/** Sentences about `ignore` and `autoheal` name them, and the link of a tick timeout ends with its key. */
function abbreviateSetting(setting: ChainSetting, kind: string): string {
  const { key, value, file } = setting;
  const isStrategy = key === 'cluster_partition_handling';
  if ((isStrategy && value.startsWith('pause_')) || (key === 'net_ticktime' && kind === 'nodedown'))
    return [value, ...formatPlace(setting)].join(', ');
  return isStrategy && file !== null ? formatPlace(setting)[0]! : formatSetting(setting);
}

/** "Why" without times and settings. */
export function formatWhy(chain: Chain): string {
  return [
    ...chain.links.filter(({ key }) => key).map(({ text }) => text),
    ...describeAttribution(chain),
  ].join(' ');
}

function describeAttribution({ links, complete, attribution }: Chain): readonly string[] {
  const lack = links.length === 0 ? [NO_LINKS] : [];
  if (attribution === undefined) return complete ? [] : lack;
  const { cause, steps } = attribution;
  // A note names the mistake in the setup.
  const hasNote = links.some(({ key, kind }) => key && kind.startsWith('note_'));
  if (hasNote && (cause === 'setup' || cause === 'unknown')) return [];
  if (steps.length === 0)
    return cause === 'setup' ? ['The setup itself causes this: the scenario has no fault.'] : lack;
  const named = nameSteps(steps);
  switch (cause) {
    case 'step':
      return [describeDependency(steps)];
    case 'setup':
      return [`The setup itself causes this: it also happens without ${named}.`];
    case 'several_steps':
      return [`This does not happen without ${named}, but reruns single out none of them.`];
    case 'unknown':
      return [`Whether this is due to ${named} is not known.`];
  }
}

export function describeDependency(steps: Attribution['steps']): string {
  return `Reruns show that this depends on ${nameSteps(steps)}.`;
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
