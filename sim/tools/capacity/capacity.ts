/** Forecasts what an outage of the consumers does to memory and disk, and what it takes to survive it. */
import { type FeatureOptions, runFeature } from '../../runner/runner.ts';
import type { Rounds } from '../../runner/rounds.ts';
import type { ToolAnswer } from '../../analysis/result/answer.ts';
import type { Finding } from '../../analysis/result/finding.ts';
import { loadCluster } from '../rules/index.ts';
import { buildAnswer, type CapacityAnswer } from './answer.ts';
import { assess, type Assessment } from './assess.ts';
import { listFindings } from './findings.ts';
import { type CapacityRequest, type CapacityQuestion, readQuestion } from './request.ts';
import { type Setup, buildSetup } from './setup.ts';

export interface CapacityResult {
  readonly answer: ToolAnswer;
  /**
   * True if the cluster survives the outage and its consumers catch up. Without `consumersAway`: true if the time was
   * found. Never true if the answer rests on guesses.
   */
  readonly passed: boolean;
  /** What `watership capacity --json` prints. */
  readonly data: ReturnType<typeof buildData>;
  readonly findings: readonly Finding[];
}

/** Adds what the command's own text and pages need. */
export interface InternalCapacityResult extends CapacityResult {
  readonly internal: Assessment & CapacityAnswer;
}

/** Rejects with UsageError or ScenarioError if the request is wrong. */
export async function capacity(
  request: CapacityRequest,
  options?: FeatureOptions,
): Promise<InternalCapacityResult> {
  const question = readQuestion(request);
  const setup = buildSetup(
    await loadCluster({ ...request, settled: ['clients'] }, options?.signal),
    question,
  );
  return runFeature(() => planCapacity(setup, question), options);
}

function* planCapacity(setup: Setup, question: CapacityQuestion): Rounds<InternalCapacityResult, unknown> {
  const assessment = yield* assess(setup, question);
  const worded = buildAnswer(assessment);
  const { answer, verdict } = worded;
  const findings = listFindings(assessment, worded);
  const passed =
    (verdict === 'survives' || verdict === 'headroom') && findings.every(({ status }) => status === 'passed');
  const data = buildData(assessment, answer, findings);
  return { answer, passed, data, findings, internal: { ...assessment, ...worded } };
}

function buildData(
  { question, setup, inflows, outage }: Assessment,
  answer: ToolAnswer,
  findings: readonly Finding[],
) {
  const { asItIs, sized = null, catchUps = [] } = outage ?? {};
  return {
    answer,
    name: setup.scenario.name,
    consumers_away_seconds: question.awayS,
    guessed: setup.guesses,
    queues: inflows.map((inflow) => {
      const limit = outage?.limits.find((each) => each.inflow === inflow);
      return {
        name: inflow.queue,
        type: inflow.type,
        messages_per_second: inflow.perSecond,
        body_bytes_per_second: inflow.bytesPerSecond,
        limit: limit
          ? { setting: limit.setting, effect: limit.effect, after_seconds: Math.round(limit.afterS) }
          : null,
      };
    }),
    troubles: (question.awayS === null ? asItIs?.forecast : asItIs?.troubles) ?? [],
    needs: sized && {
      memory_bytes: sized.needs.memoryBytes,
      watermark_bytes: sized.needs.watermarkBytes,
      disk_bytes: sized.needs.diskBytes,
    },
    catch_up: catchUps,
    moved_backlogs: outage?.moved ?? [],
    simulated_seconds: asItIs?.run.reachedS ?? 0,
    speed_up: asItIs?.run.speedUp ?? 1,
    resources: asItIs?.run.resources ?? {},
    findings,
  };
}
