/** Checks that advice can be applied and does what it says, by running the scenario with the advised settings. */
import { isDeepStrictEqual } from 'node:util';
import { countMessages } from '../../sim/core/analysis/result/job-outcomes.ts';
import { measureDamage } from '../../sim/core/analysis/result/ordering.ts';
import { compareDamage, NO_DAMAGE } from '../../bench/planted/damage-order.ts';
import type { Damage } from '../../sim/core/analysis/result/damage.ts';
import { tryIfValid } from '../../sim/core/fixes/edits/change.ts';
import type { Scenario } from '../../sim/core/scenario/model.ts';
import type { Advice, AdviceCheck, AnswerRow, AnswerTable } from '../../sim/core/analysis/result/answer.ts';
import type { RunResult } from '../../sim/core/analysis/result/result.ts';
import { ScenarioError } from '../../sim/core/scenario/problem.ts';
import { getVersion } from '../../sim/model/catalog/versions/versions.ts';
import { notLost } from './check-counts.ts';
import { byConfirm, counters, duplicated, lost, type Scope, wholeRun, countByFate } from './counts.ts';
import { RunRecording } from './recording.ts';
import { longestWait, spansOf } from './spans.ts';
import { prolongFault, applySettings } from './variants.ts';
import { contains, nearestText, type AllowedRange, type Violation } from './violation.ts';

export function checkAdvice(result: RunResult, recording: RunRecording): readonly Violation[] {
  const { do_this: advice, table } = result.answer;
  const row = table?.rows.find(({ role }) => role === 'advice');
  const unchanged = table?.rows.find(({ role }) => role === 'as_it_is');
  const violations = [
    ...(advice === null ? [] : checkApplicable(advice, row, recording)),
    ...(table === null || unchanged === undefined ? [] : checkRow(table, unchanged, recording)),
  ];
  if (table === null || row === undefined) return violations;
  let trial: RunRecording;
  try {
    trial = new RunRecording(applySettings(recording.scenario, row.set), recording.seed);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return [
      ...violations,
      { kind: 'advice cannot be applied', claim: row.set.join(' '), problem: error.message },
    ];
  }
  if (trial.isIncomplete) return violations;
  return [
    ...violations,
    ...checkRow(table, row, trial),
    ...(advice === null
      ? []
      : [
          ...checkDamage(advice, trial, recording),
          ...checkNovelty(advice, row, recording),
          ...checkCoverage(advice, trial, recording),
        ]),
    ...checkLongerFault(result, trial),
  ];
}

function checkApplicable(
  { sentence, lines }: Advice,
  row: AnswerRow | undefined,
  { scenario }: RunRecording,
): Violation[] {
  const settings = [...(row?.set ?? []), ...lines.map(({ text }) => text)].join(' ');
  const addsMirrors = /ha-mode\W+(?:all|exactly|nodes)/.test(settings) || /^mirror\b/i.test(sentence);
  const replicates = addsMirrors || /pause.minority|autoheal/.test(settings);
  const problems = [
    ...(replicates && scenario.nodes.length === 1 ? ['the cluster has a single node'] : []),
    ...(addsMirrors && !getVersion(scenario.rabbitmq).mirrorsQueues
      ? ['this version has no mirrored queues']
      : []),
  ];
  return problems.map((problem) => ({ kind: 'advice cannot be applied', claim: sentence, problem }));
}

/** What a column of the table counts, by its heading. The first pattern that matches decides. */
const COLUMNS: readonly (readonly [RegExp, (scope: Scope) => readonly AllowedRange[]])[] = [
  [/unconfirmed.*lost|lost.*unconfirmed/, (scope) => [lost(byConfirm(scope, false))]],
  [/unconfirmed/, counters.unconfirmed],
  [/lost/, ({ recording }) => [countStated(recording, 'lost')]],
  [/reach|unavailable/, (scope) => [countByFate(byConfirm(scope, true), ['unreachable'])]],
  [/duplicate/, ({ recording }) => [countStated(recording, 'duplicates')]],
  [/dropped/, counters.dropped],
  [/nack/, counters.nacked],
  [/blocked/, counters.blocked],
  [/never read/, counters.unread],
  [/returned/, counters.returned],
  [/unroutable/, counters.unroutable],
  [/stuck/, counters.heldBack],
  [/skipped/, counters.skipped],
  [/wait|downtime/, ({ recording }) => [longestWaitSeconds(recording)]],
];

/** The count of the headline. `checkWork` compares the jobs behind it with the journal. */
function countStated({ run }: RunRecording, outcome: 'lost' | 'duplicates'): AllowedRange {
  const count = countMessages(run.result, outcome, outcome === 'lost' ? { confirmed: true } : {});
  return { min: count, max: count };
}

function longestWaitSeconds(recording: RunRecording): AllowedRange {
  const { min, max } = longestWait(spansOf(recording));
  return { min: min / 1_000_000, max: max / 1_000_000 };
}

function checkRow(
  { columns }: AnswerTable,
  { name, cells }: AnswerRow,
  recording: RunRecording,
): readonly Violation[] {
  return cells.flatMap(({ value, text }, index) => {
    const column = columns[index] ?? '';
    const ranges = COLUMNS.find(([pattern]) => pattern.test(column))?.[1](wholeRun(recording));
    if (value === null || ranges === undefined || ranges.some((range) => contains(range, value, 1e-6)))
      return [];
    const finding = (/lost/.test(column) ? notLost(value, recording) : null) ?? {
      kind: `wrong cell: ${column}`,
      problem: `a run with these settings has ${nearestText(ranges, value)}`,
    };
    return [{ ...finding, claim: `${name}: ${column} ${text}` }];
  });
}

/** The damage that the advice states has to be that of fresh runs, and the fix has to rank above no change. */
function checkDamage(
  { sentence, damage, checks = [], seeds = [] }: Advice,
  trial: RunRecording,
  original: RunRecording,
): readonly Violation[] {
  const before = measureDamage(original.run.result);
  const after = measureDamage(trial.run.result);
  // The metrics of a long run come from a shortened one, which `checks` names.
  const isShortened = (checks[0]?.set.length ?? 0) > (trial.scenario.source.overrides?.length ?? 0);
  const isTrue = damage === undefined || isShortened || isDeepStrictEqual(damage, { before, after });
  return [
    ...(isTrue
      ? []
      : [{ kind: 'advice: wrong damage', problem: `fresh runs have ${JSON.stringify({ before, after })}` }]),
    // Advice for many runs may cost this one a few seconds or duplicates, which its table shows. It never costs jobs.
    ...((seeds.length > 1
      ? compareDamage(keepUndone(after), keepUndone(before))
      : compareDamage(after, before)) > 0
      ? [{ kind: 'advice: makes it worse', problem: `a run with it has ${JSON.stringify(after)}` }]
      : []),
  ].map((violation) => ({ ...violation, claim: sentence }));
}

function keepUndone({ gone, unfinished }: Damage): Damage {
  return { ...NO_DAMAGE, gone, unfinished };
}

/** No part of a fix may be what the scenario has already. */
function checkNovelty(
  { sentence }: Advice,
  { set }: AnswerRow,
  { scenario }: RunRecording,
): readonly Violation[] {
  const describe = (changed: Scenario): string =>
    JSON.stringify(changed, (key: string, value: unknown) =>
      key === 'source' || key === 'line' ? undefined : value,
    );
  const own = describe(applySettings(scenario, []));
  const [first = ''] = set;
  const changed = tryIfValid(() => applySettings(scenario, [first]));
  return changed !== null && describe(changed) === own
    ? [{ kind: 'advice: already set', claim: sentence, problem: `${first} changes nothing` }]
    : [];
}

/** Repeats each test that the advice cites. */
function checkCoverage(
  { checks = [] }: Advice,
  trial: RunRecording,
  original: RunRecording,
): readonly Violation[] {
  return checks
    .flatMap((check) =>
      checkMetrics(
        check,
        new RunRecording(applySettings(original.scenario, check.set), original.seed),
        trial,
      ),
    )
    .map((violation) => ({ ...violation, kind: `advice: ${violation.kind}` }));
}

function checkMetrics(check: AdviceCheck, run: RunRecording, trial: RunRecording): readonly Violation[] {
  if (run.isIncomplete) return [];
  const all = wholeRun(run);
  const confirmedLost = (each: RunRecording): AllowedRange =>
    countByFate(byConfirm(wholeRun(each), true), ['gone', 'unreachable'], ['unroutable', 'unwanted']);
  const metrics = [
    ['confirmed_lost', confirmedLost(run)],
    // As in `messages.unconfirmed_lost`, this metric may include nacked and blocked messages.
    [
      'unconfirmed_lost',
      countByFate(
        byConfirm(all, false),
        [],
        ['gone', 'unreachable', 'unroutable', 'unwanted', 'nacked', 'retried', 'blocked', 'unread'],
      ),
    ],
    ['duplicated', duplicated(all)],
    ['longest_wait', longestWaitSeconds(run)],
  ] as const;
  const wrong = metrics.flatMap(([name, range]) => {
    const value = check[name];
    if (value === null || contains(range, value, 1e-6)) return [];
    const problem = `a run with these settings has ${nearestText([range], value)}`;
    return [{ kind: `wrong figure: ${name}`, claim: `with ${check.fault}: ${name} ${value}`, problem }];
  });
  const loss = confirmedLost(run).min;
  if (!check.holds || loss === 0 || confirmedLost(trial).max > 0) return wrong;
  const problem = `${loss} confirmed messages are lost or unreachable`;
  return [...wrong, { kind: 'does not hold', claim: `it holds with ${check.fault}`, problem }];
}

/** A fix that ends a loss without stating a limit has to hold if the fault outlasts every timeout of the cluster. */
function checkLongerFault(
  { answer: { do_this: advice }, causes, standstills: stalls }: RunResult,
  trial: RunRecording,
): readonly Violation[] {
  const line = (causes[0] ?? stalls[0])?.fault?.line;
  const { damage, checks = [], steps } = advice ?? {};
  const endsLoss = damage !== undefined && damage.before.gone > 0 && damage.after.gone === 0;
  const isUnqualified =
    checks.some(({ kind }) => kind === 'longer_fault') &&
    checks.every(({ holds }) => holds) &&
    steps?.rows.at(-1)!.cells.some(({ mark }) => mark === 'lost') !== true;
  if (line === undefined || !endsLoss || !isUnqualified) return [];
  // A node detects a silent peer after at most 1.25 times `net_ticktime`.
  const extraUs = 2 * trial.scenario.netTicktimeUs;
  const longer = prolongFault(trial.scenario, line, extraUs);
  if (longer === null) return [];
  const recording = new RunRecording(longer, trial.seed);
  const count = recording.isIncomplete ? 0 : lost(byConfirm(wholeRun(recording), true)).min;
  const problem = `${count} confirmed messages are lost if the fault of line ${line} lasts ${extraUs / 1_000_000} s longer`;
  return count === 0 ? [] : [{ kind: 'advice: fails with a longer fault', claim: advice!.sentence, problem }];
}
