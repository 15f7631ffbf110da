/** Runs every command behind `Worse`, `Checked`, `Remains` and a possible loss, and compares it with the claim. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { Claim, ClaimedMeasure } from '../../sim/analysis/result/claim.ts';
import { measureScorecard, type Scorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { formatNumber, formatSeconds } from '../../sim/text/phrases.ts';
import { type CommandRunner, readFlag } from './commands.ts';
import { largest, type Violation } from './violation.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';

/** What a variation may change beside the advice: steps, traffic, the clients' nodes, and the end of the run. */
const VARIED =
  /^(?:chaos[.=]|workloads\..+\.(?:rate|messages|body|start|stop|handler|via)=|(?:settle|limits|fast_forward|expect)=)/;

export function readMetric(run: Scorecard, measure: ClaimedMeasure): number {
  if (measure === 'outage') return run.outage.end === 'never' ? Infinity : run.outage.seconds;
  if (measure === 'ends') return Math.min(1, run.ends.length);
  return measure === 'at_stake' ? (run.atStake ?? 0) : run[measure];
}

export function checkClaims(answer: RunAnswer, runCommand: CommandRunner): readonly Violation[] {
  const { claims = [], do_this: advice, variations, caveats } = answer;
  const written = variations?.[0]?.command ?? '';
  const all = [...claims, ...(advice?.claims ?? [])];
  const unbacked = caveats.filter(
    (text) => /could lose|would be lost/.test(text) && !all.some((claim) => claim.text === text),
  );
  return [
    ...unbacked.map((claim) => ({ kind: 'claim: no run', claim, problem: 'the caveat has no command' })),
    ...all.flatMap((claim) =>
      [
        ...checkSetup(
          claim,
          claims.includes(claim) || claim.as_written || advice!.kind === 'repair'
            ? written
            : advice!.command || written,
        ),
        ...checkMetric(claim, runCommand),
      ].map(([kind, problem]) => ({ kind: `claim: ${kind}`, claim: claim.text, problem })),
    ),
  ];
}

type ClaimProblem = readonly [kind: string, problem: string];

/** Each run has every override of `reference`, and otherwise differs only as a variation may. */
function checkSetup({ runs }: Claim, reference: string): readonly ClaimProblem[] {
  const wanted = readFlag(reference, '--set');
  return runs.flatMap(({ command }): readonly ClaimProblem[] => {
    const given = readFlag(command, '--set');
    const differences = [
      ...wanted.filter((each) => !given.includes(each)),
      ...given.filter((each) => !wanted.includes(each) && !VARIED.test(each)),
    ];
    return reference === '' || differences.length === 0 ? [] : [['another setup', differences.join(' ')]];
  });
}

function checkMetric(claim: Claim, runCommand: CommandRunner): readonly ClaimProblem[] {
  const { kind, text, measure, value, runs } = claim;
  const commands = [...new Set(runs.map(({ command }) => command))].filter((command) => command !== '');
  if (commands.length === 0) return [['no run', 'it has no command']];
  const isOpen = ({ unsettled, steps = [] }: RunResult): boolean =>
    unsettled !== undefined || steps.some(({ outcome }) => outcome === 'unfinished');
  const open = kind === 'could_lose' ? undefined : commands.find((each) => isOpen(runCommand(each)));
  if (open !== undefined) return [['unsettled run', open]];
  const metric = largest(commands.map((each) => readMetric(measureScorecard(runCommand(each)), measure)));
  if (metric !== (value ?? Infinity)) return [['wrong figure', `its commands show ${measure} ${metric}`]];
  const isPresent = metric > 0;
  // A stated maximum is compared with the runs below.
  const statesMaximum =
    measure === 'outage' ||
    /at most [\d,]+ duplicate/.test(text) ||
    (measure === 'duplicates' && new RegExp(`duplicates [\\d,]+ → ${metric}\\b`).test(text));
  if (!statesMaximum && isPresent === (kind === 'checked'))
    return [['wrong figure', `its commands show ${measure} ${metric}`]];
  const statements = [
    [/([\d,]+) (?:of [\d,]+ )?other runs?/, () => formatNumber(commands.length)],
    [/(\d[\d,]*) (?:message|client|duplicate)/, () => formatNumber(metric)],
    [
      /(?:wait|above|least|: outage(?: ≥)?) ((?:[\d.]+ (?:ms|s|min|h)\b ?)+)/,
      () => (metric === Infinity ? 'no end' : formatSeconds(metric)),
    ],
  ] as const;
  return statements.flatMap(([pattern, format]): readonly ClaimProblem[] => {
    const stated = pattern.exec(text)?.[1]!.trim();
    return stated === undefined || stated === format() ? [] : [['wrong text', `${stated} is ${format()}`]];
  });
}
