import {
  concernQueues,
  groupAlike,
  type RuleCheck,
  estimateExposure,
  formatSubjectAndVerb,
} from '../rule.ts';
import { buildSettingLines } from './fix-lines.ts';

/** When the disk fills up is arithmetic, which needs no run. */
export const checkStreamRetention: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter(
      ({ type, settings }) =>
        type === 'stream' && !('max-age' in settings) && !('max-length-bytes' in settings),
    ),
    estimateExposure,
  ).map((queues) => ({
    kind: 'stream_without_retention',
    title: `${formatSubjectAndVerb('stream', queues, 'has', 'have')} no retention limit`,
    message:
      'Consuming from a stream removes nothing. Without retention it grows on every replica until a disk alarm blocks all publishers.',
    hazard: 'HAZ-55',
    ...concernQueues(cluster, queues),
    fix: {
      lines: buildSettingLines(
        cluster,
        queues,
        { 'max-age': '7D', 'max-length-bytes': 20_000_000_000 },
        'retention',
      ),
    },
    trials: [],
  }));
