/** Compares the problems on an open report with those of the JSON and of the terminal. */
import type { Page } from 'playwright-core';
import { follow } from '../../bench/shared/opened.ts';
import { jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import { needsCause, type RunProblem } from '../../sim/analysis/result/problems.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { flatten } from '../../sim/output/document/blocks.ts';
import { describeReasons } from '../../sim/output/document/run-answer.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';

const STATEMENTS = `[...document.querySelectorAll('.halves [data-problems]')].map((item) => ({
  keys: JSON.parse(item.dataset.problems),
  title: [...(item.querySelector(':scope > p:not(.prose)')?.childNodes ?? [])].slice(1).map((node) => node.textContent).join(''),
}))`;

const SELECTION = `({
  marks: [...document.querySelectorAll('.lane-mark')].map((mark) => mark.dataset.lane),
  rows: document.querySelector('.problem-panel .message-list small')?.textContent ?? '',
})`;

function normalise(text: string): string {
  return text.replaceAll('"', '').replaceAll(/\s+/g, ' ').trim();
}

/** The differences, in words. */
export async function comparePageProblems(page: Page, result: RunResult): Promise<readonly string[]> {
  const statements = await page.evaluate<{ keys: string[]; title: string }[]>(STATEMENTS);
  const shown = statements.flatMap(({ keys }) => keys);
  const { problems } = result.answer;
  const terminal = normalise(renderTerminal(flatten(describeReasons(result)), { details: true }));
  // Redeliveries need no attention, but get a cause if they are all that happened.
  const wanted = problems.filter(
    (each) => needsCause(each) || (each.kind === 'redelivered' && shown.includes(each.key)),
  );
  const differences = statements.flatMap(({ title }) =>
    terminal.includes(normalise(title)) ? [] : `the terminal lacks: ${title}`,
  );
  const [ofPage, ofJson] = [shown, wanted.map(({ key }) => key)].map((keys) => keys.toSorted().join());
  if (ofPage !== ofJson) differences.push(`the page has ${ofPage}, and the JSON ${ofJson}`);
  for (const problem of wanted) differences.push(...(await compareSelection(page, problem, result)));
  return differences;
}

async function compareSelection(
  page: Page,
  problem: RunProblem,
  { services }: RunResult,
): Promise<readonly string[]> {
  const { key, kind, service, heirs = [], size } = problem;
  await follow(page, `problem=${encodeURIComponent(key)}`);
  const { marks, rows } = await page.evaluate<{ marks: string[]; rows: string }>(SELECTION);
  const countsMessages = jobOutcomes.some((outcome) => outcome === kind);
  const lanes = [
    ...services!.nodes.flatMap(({ name, workloads }) =>
      [service, ...heirs].includes(name) ? workloads : [],
    ),
    ...(countsMessages ? [kind === 'duplicates' ? 'duplicated' : kind.replaceAll(' ', '-')] : []),
  ];
  const listed = Number.parseInt(rows.replaceAll(',', ''));
  return [
    ...lanes.flatMap((lane) => (marks.includes(lane) ? [] : `${key} does not mark ${lane}`)),
    ...(countsMessages && listed !== size ? [`${key} has ${size} messages, but lists ${rows}`] : []),
  ];
}
