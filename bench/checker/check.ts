/** The answer checker: verifies the claims of an answer against the journal of its run. */
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { listDoubts } from '../../sim/analysis/result/services.ts';
import { isSameWorkDoubt } from '../../sim/analysis/checks/doubts.ts';
import { checkAcceptance } from './check-acceptance.ts';
import { checkAdvice } from './check-advice.ts';
import { checkConfirmedBlame } from './check-blame.ts';
import { checkBursts } from './check-bursts.ts';
import { checkCauses } from './check-causes.ts';
import { checkClaims } from './check-claims.ts';
import { checkCounts } from './check-counts.ts';
import { checkFlow } from './check-flow.ts';
import { checkImpact } from './check-problem.ts';
import { checkLead } from './check-lead.ts';
import { checkNames } from './check-names.ts';
import { listScreenFaults } from './check-screen.ts';
import { checkSizes } from './check-sizes.ts';
import { checkSum } from './check-sum.ts';
import { checkTimes } from './check-times.ts';
import { checkJobEffects, checkWork } from './check-work.ts';
import { adviseWithCommands, createCommandRunner } from './commands.ts';
import { checkPage } from './page.ts';
import { checkPictures } from './pictures.ts';
import type { RunRecording } from './recording.ts';
import { splitSentences } from './sentences.ts';
import type { Violation } from './violation.ts';
import { checkChain, checkPlaces, checkShare, isRecorded } from './check-chain.ts';
import { checkReach, omitReach } from './check-reach.ts';
import { checkSteps } from './check-steps.ts';
import { describeSameWorkDoubt } from '../../sim/output/checks/describe-doubt.ts';

/** The checks that need further runs. */
export interface Depth {
  /** Repeats the run without each blamed step. */
  readonly blame?: boolean;
  /** Searches for advice as `watership run` does, and repeats the run with it. */
  readonly advice?: boolean;
  /** False leaves out the replay and the lanes of a run that was made for a report. */
  readonly pictures?: boolean;
}

/**
 * All violations of a run's own answer, and of its page if it was made for a report. A run that hit a limit has
 * messages in flight, and is not checked.
 */
export function checkRun(
  recording: RunRecording,
  { blame = false, advice = false, pictures = true }: Depth = {},
): readonly Violation[] {
  if (recording.isIncomplete) return [];
  const { scenario, run } = recording;
  const report = run.report?.('');
  const drawn = report && pictures ? checkPictures(scenario, { ...run, report: () => report }) : [];
  return [
    ...checkWork(run.result.work, recording),
    ...checkSum(recording),
    ...checkCauses(recording),
    ...listScreenFaults(run.result).map((problem) => ({ kind: 'false timeline', claim: 'lanes', problem })),
    ...checkAnswer(run.result.answer, recording),
    ...checkLead(run.result),
    ...checkBursts(recording, report),
    ...(report ? checkPage(report) : []),
    ...drawn.map((violation) => ({ kind: 'false picture', ...violation })),
    ...(blame ? checkConfirmedBlame(recording) : []),
    ...(advice ? checkAdvised(adviseWithCommands(scenario, run).result, recording) : []),
  ];
}

/** Checks what the search has added to a result, by running its commands. */
export function checkAdvised(result: RunResult, recording: RunRecording): readonly Violation[] {
  const runCommand = createCommandRunner(recording.scenario);
  return [
    ...checkAdvice(result.answer.do_this, recording.scenario),
    ...checkClaims(result.answer, runCommand),
    ...checkAcceptance(result.answer, runCommand),
    ...checkSteps(result.answer, runCommand),
  ];
}

/** Checks the numbers, times and names of an answer, and that it omits no impact. Makes no further run. */
export function checkAnswer(answer: RunAnswer, recording: RunRecording): readonly Violation[] {
  const { chain, problems, statements } = answer;
  const why = chain?.links.filter((link) => !isRecorded(link, recording)).map(({ text }) => text) ?? [
    answer.why,
  ];
  // What the answer says about jobs is checked by its fields.
  const ofMessages = recording.run.problems
    .filter(({ evidence }) => evidence.groups.length > 0)
    .map(({ key }) => key);
  const ofJobs = [
    ...problems.flatMap(({ key, headline: own }) => (own && ofMessages.includes(key) ? own.sentence : [])),
    ...statements.slice(1).flatMap(({ problem = '', text }) => (ofMessages.includes(problem) ? text : [])),
  ];
  // The journal has no IDs as applications see them, so it cannot confirm a doubt about those.
  const ofDoubts = listDoubts(recording.run.result.services)
    .filter(isSameWorkDoubt)
    .map(describeSameWorkDoubt);
  const hasHeadline = recording.run.result.diagnosis.problems.some((problem) => problem.headline);
  const headline = hasHeadline ? [answer.sentence] : [];
  const others = headline.map((text) =>
    [...ofJobs, ...ofDoubts].reduce((rest, sentence) => rest.replace(sentence, ''), omitReach(text)).trim(),
  );
  const texts = [...others, ...why];
  const violations = [...new Set(texts)].flatMap((text) =>
    splitSentences(text, recording).flatMap((sentence, index) => [
      ...checkCounts(sentence, recording, text === answer.sentence && index === 0 ? answer.label : ''),
      ...checkTimes(sentence, recording),
      ...checkSizes(sentence, recording),
      ...checkNames(sentence, recording),
    ]),
  );
  const distinct = new Map(violations.map((each) => [`${each.kind} ${each.problem}`, each]));
  return [
    ...distinct.values(),
    ...(chain ? checkChain(chain, recording) : []),
    ...checkShare(answer, recording.run.result.services),
    ...checkPlaces(answer, recording.run.result.services),
    ...checkReach(answer.sentence, recording.run.result.services),
    ...checkJobEffects(answer, recording),
    ...checkFlow(answer, recording),
    ...checkImpact(answer, recording),
  ];
}
