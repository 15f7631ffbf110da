/** What the default answer in a terminal leaves to `--details`: minor figures, and whatever it would say twice. */
import type { Answer, ServiceEffect } from '../result/answer.ts';
import type { ChainLink } from '../result/chain.ts';
import type { ExplainedColumn } from '../result/column-cause.ts';
import type { HeadlineKind } from '../result/headline-kind.ts';
import type { ScorecardColumn } from '../result/scorecard-columns.ts';
import { findExplainedEffect, findLargerEffect, type StatedEffect } from '../result/stated-effect.ts';
import { splitHeadline } from './headline.ts';
import { formatSeconds } from './phrases.ts';

/** Any failover refuses or repeats a few messages. Up to this share and this number, they need no explanation. */
export const FEW_SHARE = 0.05;
const FEW_MAX = 100;

/** One length describes waits of which the shorter has this share of the longer. */
export const ALIKE_SHARE = 0.8;

const COLUMNS: Partial<Record<HeadlineKind, ScorecardColumn>> = {
  duplicated: 'duplicates',
  refused: 'refused',
};

export function isFew({ column, count }: ExplainedColumn, effects: readonly StatedEffect[] = []): boolean {
  const total = Math.max(0, ...effects.map(({ of = 0 }) => of));
  const isMinor =
    column === 'refused' ||
    column === 'duplicates' ||
    (column === 'unroutable' && effects[0]?.column === 'lost');
  return isMinor && count <= Math.min(total * FEW_SHARE, FEW_MAX);
}

/** True for `mq1 was stopped`, between a fault and a consequence that say as much, and for a repeated error. */
export function isImplied(link: ChainLink, nth: number, shown: readonly ChainLink[]): boolean {
  const [before, after] = [shown[nth - 1], shown[nth + 1]];
  if (link.kind === 'channel_closed' && before?.kind === 'found_channel_closed')
    return link.actor === before.actor && link.time === before.time && link.settings.length === 0;
  const isPlain = link.kind === 'outage_began' && link.role === undefined && link.settings.length === 0;
  return isPlain && before?.fault !== undefined && after?.actor === link.actor;
}

/** The text of "Also": the rest of `in_short` and the effects on the service, as far as a reader would miss them. */
export function abridgeOtherEffects(answer: Answer): string {
  const { effects = [], service_effects: ofService = [] } = answer;
  const [worst, ...lesser] = effects;
  const stated = new Set([findExplainedEffect(answer), findLargerEffect(effects)]);
  const omitted = lesser.filter((each) => !stated.has(each) && isCovered(each, answer));
  const further = splitHeadline(answer).further.filter(
    ({ effect }) => effect === undefined || !omitted.includes(effects[effect]!),
  );
  const longest = Math.max(0, ...omitted.map(({ seconds = 0 }) => seconds));
  const known = [worst, ...stated].map((each) => (each && isWait(each) ? each.seconds! : 0));
  const isLonger = longest * ALIKE_SHARE > Math.max(...known);
  const outage = answer.columns?.find(({ column }) => column === 'outage');
  const isEndless = effects.some(({ stall, level }) => stall !== undefined && level === 'unfinished');
  const inWhy = new Set([
    ...(answer.chain?.links ?? []).flatMap(({ key, text }) => (key ? text : [])),
    ...(answer.columns ?? []).flatMap(({ column, cause }) =>
      column === 'stuck' && cause?.in_chain === false ? cause.text : [],
    ),
  ]);
  const all = [
    ...further.flatMap(({ text, cause_sentences: sentences = [text] }) =>
      inWhy.has(text) ? [] : sentences.filter((each) => !inWhy.has(each)),
    ),
    isLonger && !isEndless ? `Clients waited up to ${formatSeconds(outage?.count ?? longest)}.` : '',
    ...ofService.filter((each) => isNews(each, answer)).map(({ sentence }) => sentence),
  ];
  return all.filter((text) => text !== '').join(' ');
}

/** A wait of clients that has ended. */
function isWait({ kind, seconds }: StatedEffect): boolean {
  return seconds !== undefined && (kind === 'long_wait' || kind === 'not_published');
}

/** True if the length of the outage, or a line of "Why", says enough about the effect, or if it is too small. */
function isCovered(effect: StatedEffect, { columns = [], effects }: Answer): boolean {
  const { kind, state } = effect;
  if (kind === 'long_wait') return isWait(effect);
  // Nobody can consume what is stranded in a cluster that is down.
  if (kind === 'not_consumed' && effects?.[0]?.kind === 'confirmed_unreachable')
    return effect.count === effects[0].count && effects.some((each) => each.kind === 'cluster_down');
  const name = isWait(effect) ? 'refused' : COLUMNS[kind];
  const column = columns.find((each) => each.column === name);
  // The column has no part of the effects that it merely resembles, such as duplicates that are still queued.
  if (column === undefined || (state === undefined && !isWait(effect))) return false;
  return isFew(column, effects) || (column.cause?.in_chain === false && column.cause.kind !== 'rerun');
}

function statesStrategy({ key, role, kind }: ChainLink): boolean {
  return key && (role === 'strategy' || kind === 'found_autoheal');
}

function isNews({ kind, count, is_expected: isExpected }: ServiceEffect, answer: Answer): boolean {
  const { chain, effects = [] } = answer;
  // The headline of a run without traffic, or with a cluster that is down, names the pauses.
  if (kind === 'paused' && (effects.length === 0 || effects[0]!.kind === 'cluster_down')) return false;
  // "Why" names one pause, and the nodes that autoheal restarted last.
  if (kind === 'autoheal' || (kind === 'paused' && count === 1)) return !chain?.links.some(statesStrategy);
  if (kind === 'disconnections') return !chain?.links.some(({ fault }) => fault !== undefined);
  return isExpected !== true;
}
