/** Sizes of memory and disk that cannot work, for the cluster of a project. */
import { loadText } from '../../../scenario/load.ts';
import { capitalise } from '../../../text/phrases.ts';
import { type SizeProblem, findFileSizeProblems } from './resource-warnings.ts';
import { reportUnknown, createProblem, type StaticCheck } from './problem.ts';

/** `%` stands for the quoted name of the cluster. */
const titles: Readonly<Record<SizeProblem['kind'], string>> = {
  watermark_above_limit: 'The memory watermark of % is not below its memory limit',
  watermark_below_idle: 'The memory watermark of % is too low for an idle node',
  wal_above_watermark: 'The WAL of % does not fit below its memory watermark',
  wal_recovery: 'A node of % may need more memory than it has to restart',
  wal_above_volume: 'The volume of % is too small for its WAL',
  free_limit_above_volume: 'The volume of % is smaller than its disk_free_limit',
};

export const checkSizes: StaticCheck = ({
  name,
  nodes,
  scenario,
  declared,
  location,
  settings,
  brokers,
  hasQuorumQueues,
}) => {
  if (scenario === null) return [];
  // Only quorum queues fill the WAL, and without definitions, the cluster may have some that no file shows.
  const isQueueInvented = declared.queues.length === 0 && !hasQuorumQueues;
  const has = (pattern: RegExp): boolean =>
    settings.some(({ key, place }) => place !== undefined && pattern.test(key));
  const hasOperator = scenario.set?.dialect === 'RabbitmqCluster';
  const isHostAssumed = !hasOperator && !settings.some(({ key }) => key.startsWith('total_memory_available'));
  // The check of the containers reports a limit that RabbitMQ does not know.
  const isLimitUnknown =
    isHostAssumed &&
    !has(/watermark\.absolute/) &&
    brokers.some(({ memoryLimit }) => memoryLimit !== undefined);
  const aboutFreeLimit = [
    hasOperator &&
      !has(/^disk_free_limit\.absolute/) &&
      ' That is the absolute limit that the cluster operator sets, which overrides a relative one.',
    isHostAssumed &&
      !has(/^disk_free_limit\.absolute/) &&
      has(/^disk_free_limit\.relative/) &&
      " That limit is relative to the host's memory, for which 8 GiB is assumed.",
    ' This assumes that the storage class enforces the size of a volume.',
  ]
    .filter(Boolean)
    .join('');
  const isSizeOpen =
    scenario.set?.keys.some(({ key, value }) => key === 'volumes' && value === 'local') === true;
  return findFileSizeProblems(scenario, loadText('cluster', scenario.text), isQueueInvented)
    .filter(({ kind }) => kind !== 'watermark_above_limit' || !isLimitUnknown)
    .map(({ kind, message, hint, place, isClose = false }) => {
      if (isSizeOpen && kind.endsWith('_above_volume'))
        return reportUnknown(
          kind,
          `Cannot tell whether the volume of "${name}" is large enough for its ${kind === 'wal_above_volume' ? 'WAL' : 'disk_free_limit'}`,
          'The requested size is too small, but node-local storage usually does not enforce it.',
          location,
        );
      const cited = place ?? scenario.set?.home.place;
      const isOfWal = kind.startsWith('wal_');
      const title = isClose ? 'The memory watermark of % may be too low for an idle node' : titles[kind];
      return createProblem({
        kind,
        ...(isClose && { severity: 'warning' }),
        ...(isOfWal && isQueueInvented && { severity: 'info' }),
        title: `${title.replace('%', () => `"${name}"`)}${isOfWal && isQueueInvented ? ', if you use quorum queues' : ''}`,
        message: `${isOfWal && isQueueInvented ? `If you use quorum queues, ${message}` : toSentence(message)}.${kind === 'free_limit_above_volume' ? aboutFreeLimit : ''}`,
        location: place === null ? location : { file: place.file, line: place.line, column: place.column },
        fix: `${capitalise(hint)}.`,
        nodes,
        detail: { warning: cited && { ...cited, message, hint } },
      });
    });
};

/** The name of a setting keeps its case. */
function toSentence(clause: string): string {
  return /^\w+_/.test(clause) ? `The setting ${clause}` : capitalise(clause);
}
