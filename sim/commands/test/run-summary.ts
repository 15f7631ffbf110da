/** What a test report keeps of the answer of a run. */
import type { RunAnswer } from '../../analysis/result/answer.ts';
import { storeAdvice } from './advice-text.ts';
import type { ReportedAnswer, RunSummary } from './report.ts';
import { findRunHits, type RunHits } from '../../analysis/result/hit-services.ts';
import { isSystem } from '../../analysis/result/service-tree.ts';
import { formatNounWithNames } from '../../text/phrases.ts';
import { writeHeadline, writeProblems } from '../../output/document/json/write-answer.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { ScorecardColumn } from '../../analysis/result/scorecard-columns.ts';

const KEY_EVENTS_MAX = 15;
const timelineRemarks = 3;

/** A report has no lanes, so its sentence goes on to the other serious problems. */
function storeHeadline(answer: RunAnswer): ReportedAnswer['headline'] {
  return { ...writeHeadline(answer), sentence: answer.sentence };
}

function storeHits(hits: RunHits | undefined): Pick<RunSummary, 'hit_services'> {
  return hits?.isSystem && hits.names.length > 0 ? { hit_services: hits.names } : {};
}

/** A cell shows no headline, so in a system its "Why" has to say whose messages it is about. */
export function describeCellWhy({ result }: ScenarioRun): string {
  const { lead: { groups = [] } = {}, why } = result.answer;
  if (!isSystem(result.services) || why === '') return why;
  const role = groups.some(({ state, consumers }) => state === 'refused' || consumers.length === 0)
    ? 'publisher'
    : 'consumer';
  const names = [...new Set(groups.flatMap((group) => group[`${role}s`]))];
  return names.length === 0 ? why : `For ${formatNounWithNames(role, names)}: ${why}`;
}

/** What happened in a run and why, as a report keeps it. */
export function storeOutcome(answer: RunAnswer, why = answer.why): Pick<ReportedAnswer, 'headline' | 'why'> {
  return { headline: storeHeadline(answer), why };
}

export function listFailedColumns({ checked }: ScenarioRun['judgement']): readonly ScorecardColumn[] {
  return checked.flatMap(({ held, column }) => (held ? [] : (column ?? [])));
}

export function summariseRun(
  { result, judgement, story: keyEvents }: ScenarioRun,
  why = result.answer.why,
): RunSummary {
  const notes = result.notes
    .filter(({ sentence }) => !result.failures.some(({ cause }) => cause === sentence))
    .slice(0, timelineRemarks);
  const inWhy = notes.findIndex(({ sentence }) => sentence === result.answer.why);
  return {
    seed: result.seed,
    answer: {
      ...storeOutcome(result.answer, why),
      ...storeAdvice(result.answer.do_this, listFailedColumns(judgement)),
    },
    ...storeHits(findRunHits(result.services)),
    problems: [...writeProblems(result.answer)],
    remarks: notes.map(({ line, sentence }) => (line === undefined ? sentence : `line ${line}: ${sentence}`)),
    ...(inWhy >= 0 && { why_remark: inWhy }),
    lines: keyEvents
      .slice(0, KEY_EVENTS_MAX)
      .map(({ timeUs, sentence, plainSentence = sentence, because }) => ({
        time: timeUs / 1_000_000,
        sentence: plainSentence,
        rule: because?.rule ?? null,
      })),
  };
}
