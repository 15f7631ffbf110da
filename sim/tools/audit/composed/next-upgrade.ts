/** Makes the next release series the target of a cluster, so that the rules for upgrades apply. */
import type { Session } from '../../../runner/runner.ts';
import { ScenarioError } from '../../../scenario/problem.ts';
import { findNextSeries } from '../../../catalog/versions/upgrade-path.ts';
import { capitalise } from '../../../text/phrases.ts';
import { runInTime } from '../../readers/read-context.ts';
import { createUnknownOrigin } from '../../readers/value-origin.ts';
import { type Cluster, hasModel, setTarget } from '../../rules/index.ts';
import { type Allowance, formatError, OUT_OF_TIME } from '../allowance.ts';

/** The rules come afterwards, and need their part of a time budget. */
const TIME_SHARE = 0.5;

/** Each version has to load the whole cluster, so the budget can end this. The target then says why it is unknown. */
export async function aimAtNextSeries(
  cluster: Cluster,
  { signal, checkpoint }: Session,
  allowance: Allowance,
): Promise<Cluster> {
  const { source, deployment, origins, version } = cluster;
  const skip = (reason: string): Cluster => ({
    ...cluster,
    origins: { ...origins, target: createUnknownOrigin(reason) },
  });
  if (source === 'files' && deployment === null) return cluster;
  const isStated = source === 'files' ? deployment?.version !== null : origins.version.kind === 'read';
  if (!isStated) return skip('The current version is unknown.');
  if (!hasModel(cluster)) return skip('The cluster cannot be simulated.');
  try {
    await checkpoint();
    const timeLimit = allowance.shareTime(TIME_SHARE);
    const from = runInTime(timeLimit, cluster.model.load).rabbitmq ?? version.name;
    const to = findNextSeries(from);
    if (to === undefined) return cluster;
    await checkpoint();
    return runInTime(timeLimit, () => setTarget(cluster, from, [to]));
  } catch (error) {
    if (signal.aborted || error === OUT_OF_TIME) return skip(`${capitalise(allowance.leaveOut())}.`);
    if (!(error instanceof ScenarioError)) throw error;
    return skip(`The cluster could not be loaded: ${formatError(error)}.`);
  }
}
