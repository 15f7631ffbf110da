/** "Do this", with what each step gains and costs, and what remains. */
import { type ChangeLine, groupByRun } from '../words/change-lines.ts';
import { capitalise } from '../../text/phrases.ts';
import type { WordedAction, WordedAdvice, WordedStep } from '../fix-text/worded-advice.ts';
import { type Blocks, code, column, item, only, prose, table, tint, topic, IN_FULL } from './blocks.ts';
import type { Block, Inline } from './document.ts';

/** The name of the run with all advised steps, in every table, card and picture. */
export const WITH_FIX = 'With the fix';

interface StepOptions {
  /** Names the run of the figures, if the answer is about several. */
  readonly run?: string | undefined;
}

export function describeSteps(advice: WordedAdvice, { run }: StepOptions = {}): Blocks {
  const { opening, steps, remarks, open } = advice;
  return [
    topic(
      run === undefined ? 'Do this' : `Do this (${run})`,
      opening.map(prose),
      steps.map(describeStep),
      remarks.map(prose),
      describeOpen(open),
    ),
    only(IN_FULL, describeResult(advice)),
  ];
}

export function describeOpen(open: readonly string[]): Blocks {
  return open.map((text, nth) =>
    item(nth === 0 ? [{ text: 'Still open:', style: 'lead' }, ` ${text}`] : text),
  );
}

export function describeStep({ actions, note, changes, set }: WordedStep, nth: number): Block {
  const [first, ...others] = actions;
  const describeLines = (action: WordedAction): Blocks => {
    const lines = action.lines.flatMap((line) => line.split('\n'));
    return [only('brief', code(lines.map((line) => `  ${line}`))), only('page', code(lines))];
  };
  // If the step is one action without configuration lines, its note goes on the same line.
  const hasRoom = others.length === 0 && first!.lines.length === 0;
  const step = item(
    [...formatAction(first!), ...(hasRoom && note !== '' ? [tint('muted', ` ${note}`)] : [])],
    describeLines(first!),
    others.map((action) => [prose(formatAction(action)), describeLines(action)]),
    !hasRoom && prose([tint('muted', note)]),
    groupByRun(changes).map(([run, own]) => describeChanges(run, own)),
  );
  return { ...step, mark: { text: `${nth + 1}.` }, set };
}

/** Lists the gains and costs in one run. The run is named above several lines, or at the end of a single one. */
function describeChanges(run: string, changes: readonly ChangeLine[]): Blocks {
  const suffix = run !== '' && changes.length === 1 ? ` ${run}` : '';
  return [
    run !== '' && suffix === '' && prose(`${capitalise(run)}:`),
    changes.map(({ is_gain: isGain, text }) => ({
      ...item(text + suffix),
      ...(isGain !== null && { mark: isGain ? tint('good', '+') : tint('bad', '-') }),
    })),
  ];
}

function formatAction({ text, mark }: WordedAction): Exclude<Inline, string> {
  return [text, ...(mark === '' ? [] : [tint('muted', ` (${mark})`)]), '.'];
}

function describeResult({ rows }: WordedAdvice): Block {
  const heading = rows.findIndex(({ now }) => now === '');
  const cells = rows.map(({ label, now, fixed }, nth) => [
    heading >= 0 && nth > heading ? `  ${label}` : label,
    now,
    fixed,
  ]);
  const hasFigures = rows.some(({ now }) => now !== '');
  const columns = [column('text'), column('number', 'now'), column('number', 'fixed')];
  return topic(
    WITH_FIX,
    hasFigures
      ? { ...table(columns, cells), isByMeasure: true }
      : rows.map(({ label }) => prose(`${label}.`)),
  );
}
