/** A finished run in a playground. It describes itself in plain data, which a worker can send to its page. */
import { formatVersions, listVersions } from '../../../../reports/data/versions.ts';
import {
  drawDetails,
  drawLive,
  drawReasons,
  type LiveDetails,
  type LiveOutcome,
} from '../../../../reports/draw-live.ts';
import { DEFAULT_VERSION, getVersion, versions as allVersions } from '../../../catalog/versions/versions.ts';
import type { RunReport } from '../../../output/report-data/format/run-report.ts';
import { toOverrides } from '../../../fixes/edits/change.ts';
import { fixRun } from '../../../fixes/fix-run.ts';
import type { ScenarioRunner } from '../../../fixes/trials/trials.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { type ChaosStep, listSteps } from './chaos-steps.ts';
import { isChanged, loadAllCells, type PlayExperiment } from './experiment.ts';
import { type PlaySummary, summariseResult } from './summary.ts';
import { buildRunAnswer } from '../../../output/describe-run.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';
import { describeFix } from '../../../output/advice/describe-fix.ts';

/** The answer and the charts of a run. They are quick enough to draw while a fault is dragged. */
export interface PlayedOutcome extends LiveOutcome {
  readonly seed: number;
  readonly summary: PlaySummary;
  readonly steps: readonly ChaosStep[];
  readonly netTicktimeUs: number;
}

/** A node of the run, with its versions of RabbitMQ. */
export interface PlayedNode {
  readonly name: string;
  readonly cluster: string;
  /** The versions that the node runs, in order. Empty if the whole run has one version. */
  readonly versions: readonly string[];
  /** The version after the node's last one; null if there is none. */
  readonly next: string | null;
}

/** The parts of a run that take longer to draw: its replay, metrics, key events and rules. */
export interface PlayedDetails extends LiveDetails {
  /** The version of RabbitMQ: `4.3`, or `3.10 (the default)` where the scenario names none. */
  readonly rabbitmq: string;
  readonly nodes: readonly PlayedNode[];
}

interface PlayedRunData {
  readonly experiment: PlayExperiment;
  /** The expectations that were left out, because an edit has made them invalid. */
  readonly outdated: readonly Problem[];
  readonly run: Pick<ScenarioRun, 'result' | 'narration' | 'causes' | 'problems' | 'events'>;
  readonly report: RunReport;
  /** Runs a changed scenario with the seed of this run. */
  readonly runVariant: ScenarioRunner['run'];
}

/** A run that `PlayRunner` has finished. */
export class PlayedRun {
  constructor(
    private readonly scenario: Scenario,
    private readonly kept: PlayedRunData,
  ) {}

  /** `before` is the run that the charts compare this one with. */
  describeOutcome(before: PlayedRun | null): PlayedOutcome {
    const { experiment, outdated, run, report } = this.kept;
    return {
      ...drawLive(report, before && before.kept.report, { isChanged: isChanged(experiment), outdated }),
      seed: run.result.seed,
      summary: summariseResult(run.result),
      steps: listSteps(this.scenario),
      netTicktimeUs: this.scenario.netTicktimeUs,
    };
  }

  describeDetails(): PlayedDetails {
    const { experiment, report } = this.kept;
    return {
      ...drawDetails(report, isChanged(experiment)),
      rabbitmq: formatVersions(report) ?? this.scenario.rabbitmq ?? `${DEFAULT_VERSION} (the default)`,
      nodes: listNodes(this.scenario, report),
    };
  }

  /**
   * Starts the search for a fix. Each call of the returned function tries one more change, so that other work can run
   * in between. It returns null until the search ends, and then the outcome's `reasons` with the advice.
   */
  startFixSearch(): () => string | null {
    const { experiment, outdated, run, report, runVariant } = this.kept;
    // This text lacks the outdated expectations.
    const { text } = this.scenario.source;
    const runner: ScenarioRunner = {
      read: (reading) => loadAllCells({ ...experiment, text }, toOverrides(reading)),
      run: runVariant,
      command: () => '',
    };
    const search = fixRun(this.scenario, run, { createRunner: () => runner }, { goal: 'damage' });
    return () => {
      const step = search.next();
      if (step.done !== true) return null;
      return drawReasons(
        {
          ...report,
          result: {
            ...report.result,
            answer: buildRunAnswer(run.result, run.narration, {
              ...(step.value && { search: describeFix(step.value) }),
            }),
          },
        },
        { isChanged: isChanged(experiment), outdated },
      );
    };
  }
}

function listNodes({ nodes, rabbitmq }: Scenario, { nodeLanes }: RunReport): readonly PlayedNode[] {
  return nodes.map(({ name, cluster = '' }) => {
    const lane = nodeLanes.find(({ node }) => node === name);
    const versions = lane === undefined ? [] : listVersions(lane).map(({ version }) => version);
    const last = getVersion(versions.at(-1) ?? rabbitmq);
    const next = allVersions[allVersions.indexOf(last) + 1]?.name ?? null;
    return { name, cluster, versions, next };
  });
}
