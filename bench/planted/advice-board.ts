/**
 * Scores the advice on trouble that nobody planted: textbook scenarios, or the bundled hazards in their order. The seed
 * draws the textbook scenarios, and for both kinds the faults and seeds with which the advice is checked.
 */
import { stdout } from 'node:process';
import { readHazardDemoFiles } from '../../sim/commands/gallery/hazard-demos.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { StoredScores } from '../shared/stored-scores.ts';
import { drawTextbookCase } from '../textbook/draw.ts';
import { type AdviceScore, scoreAdvice } from './advice-score.ts';
import { SetupDice } from './dice.ts';

interface BoardOptions {
  readonly cases: 'textbook' | 'hazards';
  readonly seed: number;
  readonly from: number;
  readonly count: number;
  readonly results: string | undefined;
}

type NamedScore = AdviceScore & { readonly name: string; readonly isHazard: boolean };

const HARMLESS_SHARE_MIN = 0.99;
const ANSWERED_SHARE_MIN = 0.99;
const PREVENTED_SHARE_MIN = 0.9;

/** Prints each answer and the totals. Returns true if they meet the goals. */
export function printAdviceBoard(options: BoardOptions): boolean {
  const { cases, seed, results } = options;
  const stored = new StoredScores<NamedScore>(results);
  for (const scenario of listScenarios(options)) {
    const { name } = scenario;
    if (stored.has(name)) continue;
    const dice = new SetupDice(`advice/${seed}/${name}`);
    const score = { name, isHazard: cases === 'hazards', ...scoreAdvice(scenario, dice) };
    stored.add(score);
    stdout.write(`${name}: ${score.text}\n`);
  }
  const scores = stored.list();
  const advised = scores.filter(({ harms }) => harms !== null);
  const losses = scores.filter(({ loss }) => loss !== null);
  const hazards = scores.filter(({ isHazard, prevention }) => isHazard && prevention !== null);
  for (const { name, harms } of advised) for (const harm of harms!) stdout.write(`HARM ${name}: ${harm}\n`);
  for (const { name, loss } of losses) if (loss === 'missed') stdout.write(`MISSED LOSS ${name}\n`);
  for (const { name, prevention } of hazards)
    if (prevention === 'none') stdout.write(`NO PREVENTION ${name}\n`);
  const countLosses = (kind: AdviceScore['loss']): number =>
    losses.filter(({ loss }) => loss === kind).length;
  const tested = hazards.filter(({ prevention }) => prevention === 'tested').length;
  const named = hazards.filter(({ prevention }) => prevention === 'named').length;
  const harmless = advised.filter(({ harms }) => harms!.length === 0).length;
  const answered = losses.length - countLosses('missed');
  stdout.write(
    `${scores.length} scenarios\n` +
      `${harmless} of ${advised.length} changes lose no more messages\n` +
      `${answered} of ${losses.length} losses of confirmed messages are fixed (${countLosses('fixed')}) or have no known fix\n` +
      `${tested + named} of ${hazards.length} hazards with damage get a prevention: ${tested} tested, ${named} only named\n`,
  );
  return (
    harmless >= HARMLESS_SHARE_MIN * advised.length &&
    answered >= ANSWERED_SHARE_MIN * losses.length &&
    tested + named >= PREVENTED_SHARE_MIN * hazards.length
  );
}

function listScenarios({ cases, seed, from, count }: BoardOptions): readonly Scenario[] {
  if (cases === 'hazards')
    return readHazardDemoFiles()
      .slice(from, from + count)
      .flatMap(({ cells }) => cells.find(({ expect }) => expect.hazard.here) ?? []);
  return Array.from({ length: count }, (_, nth) => {
    const { name, text } = drawTextbookCase(seed, from + nth);
    return loadText(`${name}.yaml`, text)[0]!;
  });
}
