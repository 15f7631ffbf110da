/** The gain and the price of the recommended configuration, compared with the others. */
import type { Criterion } from '../report-data/sweep/recommendation-words.ts';
import type { Recommendation, SweepCell } from '../report-data/sweep/sweep.ts';
import { list, secondsText } from '../words/phrases.ts';

/** A share in percent without needless digits: `46 %`, `0.3 %`, `0`. */
export function percentText(share: number): string {
  if (share === 0) return '0';
  if (share > 0 && share < 0.001) return 'less than 0.1 %';
  const percent = share * 100;
  return `${percent < 10 ? Number(percent.toFixed(1)) : Math.round(percent)} %`;
}

/** The gain of the choice: its best figure beside that of the others. */
export function gainOfChoice({ cell, reasons, parted }: Recommendation, cells: readonly SweepCell[]): string {
  const own = cells[cell]!;
  const others = cells.filter((each) => each !== own && each.lostShare !== null);
  const lossy = others.filter(({ lostShare }) => (lostShare ?? 0) > (own.lostShare ?? 0));
  if (lossy.length > 0) {
    const lost = own.lostShare === 0 ? 'It lost nothing' : `It lost ${percentText(own.lostShare ?? 0)}`;
    return `${lost}; ${lossText(lossy)} of the confirmed messages.`;
  }
  if (parted.length > 0) {
    const names = parted.map((nth) => cells[nth]!.name);
    return `With ${names.length > 2 ? 'the others' : list(names)}, the cluster was still split at the end.`;
  }
  const [reason] = reasons;
  return reason === undefined
    ? 'No other configuration is better in any figure.'
    : `${reasonTexts[reason.criterion](reason.value)}.`;
}

function lossText(lossy: readonly SweepCell[]): string {
  const shares = lossy.map(({ lostShare }) => lostShare ?? 0);
  if (lossy.length <= 2)
    return list(lossy.map(({ name }, nth) => `${name} lost ${percentText(shares[nth]!)}`));
  return `${lossy.length} others lost ${percentText(Math.min(...shares))} to ${percentText(Math.max(...shares))}`;
}

const reasonTexts: { readonly [criterion in Criterion]: (value: number) => string } = {
  confirmed_loss: (share) => `It lost the least: ${percentText(share)} of the confirmed messages`,
  without_confirm: (seconds) => `Its publishers wait for the shortest time: ${secondsText(seconds)}`,
  unconfirmed_loss: (count) => `It lost the fewest unconfirmed messages: ${rounded(count)} per run`,
  passed_over: (count) => `Its consumers passed over the fewest messages: ${rounded(count)} per run`,
  without_delivery: (seconds) => `Its consumers wait for the shortest time: ${secondsText(seconds)}`,
  duplicates: (count) => `The fewest messages came twice: ${rounded(count)} per run`,
};

const priceTexts: { readonly [criterion in Criterion]: (value: number) => string } = {
  confirmed_loss: (share) => `${percentText(share)} of the confirmed messages are lost`,
  without_confirm: (seconds) => `publishers wait ${secondsText(seconds)}`,
  unconfirmed_loss: (count) => `${rounded(count)} unconfirmed messages are lost per run`,
  passed_over: (count) => `consumers pass over ${rounded(count)} messages per run`,
  without_delivery: (seconds) => `consumers wait ${secondsText(seconds)}`,
  duplicates: (count) => `${rounded(count)} messages come twice per run`,
};

function rounded(count: number): string {
  return String(count < 10 ? Number(count.toFixed(1)) : Math.round(count));
}

/** Shortest wait in seconds that is a price, whatever the others cost. */
const PRICE_SECONDS = 1;

/** The price of the choice: where another configuration does better, or how long its publishers wait. */
export function priceOfChoice(
  { cell, prices, reasons }: Recommendation,
  cells: readonly SweepCell[],
): string {
  const told = prices.map(
    ({ criterion, value, better, cell: other }) =>
      `${priceTexts[criterion](value)} (${cells[other]!.name}: ${valueText(criterion, better)})`,
  );
  const wait = cells[cell]!.withoutConfirm?.mean ?? 0;
  const isToldAsGain = reasons[0]?.criterion === 'without_confirm';
  if (told.length === 0 && !isToldAsGain && wait >= PRICE_SECONDS)
    told.push(priceTexts.without_confirm(wait));
  const text = list(told);
  return text === '' ? '' : `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}

function valueText(criterion: Criterion, value: number): string {
  if (criterion === 'confirmed_loss') return percentText(value);
  return criterion.startsWith('without') ? secondsText(value) : rounded(value);
}
