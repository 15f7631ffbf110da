/** Makes a first scenario from the files of a real cluster, or from a running one. */
import type { CommandOptions } from '../../runner/runner.ts';
import { surveyQueues } from '../../runs/setup-risks.ts';
import { formatCounted } from '../../text/phrases.ts';
import { UsageError } from '../../inputs/usage-error.ts';
import type { Warning } from '../../scenario/problem.ts';
import { type QueueRisk, SURVEYED_QUEUES_MIN } from '../../analysis/result/queue-risks.ts';
import { type ClusterFiles, importClusterFiles } from '../readers/cluster-scenario.ts';
import { type ClusterSources, readChosenSource } from '../readers/read-cluster.ts';
import {
  describeNamedFiles,
  describeSource,
  findDecidingFacts,
  listOverruledAnswers,
  listOverrulingAnswers,
  type ModelledCluster,
  requireModel,
  collectSetupRisks,
} from '../rules/index.ts';
import { markGuesses } from '../readers/cluster/guess.ts';
import { writeFirstCheck } from './first-check.ts';
import { listAssumed, summariseImport } from './imported.ts';
import { type FactQuestion, listQuestions } from '../review/questions.ts';

export interface InitOptions extends CommandOptions {
  /** Where the caller will save the scenario. It then loads a definitions file in that folder or below it. */
  readonly out?: string | undefined;
  /** Called before each stage of the work, which takes many seconds for thousands of queues. */
  readonly onStage?: (description: string) => void;
}

export interface InitResult {
  /** The text of the scenario file. */
  readonly scenario: string;
  /** The nodes, version and queues that were imported, as a sentence. */
  readonly summary: string;
  /** Whether the scenario loads its sources or is a copy of them, as its first comment says. */
  readonly freshness: string;
  /** What was guessed because the files do not say it. */
  readonly caveats: readonly string[];
  /** The guesses that decide most verdicts, each with the line that replaces it. */
  readonly questions: readonly FactQuestion[];
  /** Misspelt values of a chart, and settings with which RabbitMQ does not start. */
  readonly warnings: readonly Warning[];
  readonly notes: readonly string[];
  /** Number of parts that are not modelled, or not exactly. Comments in the scenario name them. */
  readonly leftOut: number;
  /** What the rules of `audit` find, without simulating. Absent for fewer than three queues. */
  readonly queueRisks?: readonly QueueRisk[];
}

/** Simulates nothing. Rejects with UsageError or ScenarioError if the input is wrong. */
export async function init(
  cluster: string | ClusterFiles | ClusterSources,
  { signal, ...options }: InitOptions = {},
): Promise<InitResult> {
  signal?.throwIfAborted();
  const given = typeof cluster === 'string' ? { sources: [cluster] } : cluster;
  if (!('sources' in given))
    return writeFirstScenario(describeNamedFiles(importClusterFiles(given)), options);
  const notes: string[] = [];
  const chosen = await readChosenSource({ signal, ...given, readsExample: true }, (note) => notes.push(note));
  if (chosen.source === 'scenario')
    throw new UsageError(`${chosen.file} is already a scenario`, 'run it with watership run');
  const result = writeFirstScenario(requireModel(describeSource(chosen)), options, chosen.factsFile);
  return { ...result, notes: [...notes, ...result.notes] };
}

function writeFirstScenario(
  cluster: ModelledCluster,
  { out, onStage }: InitOptions,
  factsFile: string | null = null,
): InitResult {
  const { model, queues } = cluster;
  const { warnings, notes, leftOut } = model.generated!;
  const unread = model.assumptions.filter(({ kind }) => kind === 'not_read').map(({ message }) => message);
  const size = formatCounted(queues.length, 'queue');
  onStage?.(`Writing the scenario for ${size}`);
  const { text, freshness, unchecked } = writeFirstCheck(cluster, out);
  onStage?.(`Looking for the risks of ${size}`);
  const scenario = markGuesses(
    text.replace('\n', () => `\n# ${freshness}\n`),
    [...listAssumed(cluster), ...unchecked],
    unread,
  );
  return {
    scenario,
    summary: summariseImport(cluster),
    freshness,
    caveats: model.assumptions.map(({ message }) => message),
    warnings,
    questions: listQuestions(
      [{ name: cluster.name, version: cluster.deployment?.version, facts: findDecidingFacts(cluster) }],
      factsFile,
    ),
    notes: [...notes, ...listOverruledAnswers(cluster), ...listOverrulingAnswers(cluster)],
    leftOut,
    ...(queues.length >= SURVEYED_QUEUES_MIN && {
      queueRisks: surveyQueues(collectSetupRisks(cluster)).risks,
    }),
  };
}
