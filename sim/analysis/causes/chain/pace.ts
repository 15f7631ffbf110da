/** Explains a backlog whose consumers kept working: it was there from the start, or they were too slow. */
import type { Scenario } from '../../../scenario/model.ts';
import { toQueueKey } from '../../../world/records/queue-key.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { History } from '../../facts/cluster/history.ts';
import type { JobGroup } from '../../result/work.ts';
import { conclude } from '../evidence/chain-finding.ts';
import type { Explanation } from '../evidence/explanation.ts';
import { createOrigin, listKeys } from './conclusions.ts';

/** "Why" only has room for the first few that are written, so the limits come before what they limit. */
const PACE_KEYS = ['processing_time', 'poll', 'global_prefetch', 'prefetch', 'concurrency', 'start'];

export class PaceExplainer {
  constructor(
    private readonly history: History,
    private readonly scenario: Pick<Scenario, 'topology'>,
  ) {}

  explain(group: Pick<JobGroup, 'reason' | 'queue' | 'from' | 'consumers'>): Explanation {
    const { queue, consumers } = group;
    const written = listKeys(consumers, PACE_KEYS);
    const messages = this.countStartingBacklog(queue);
    // Arrivals are to blame if they added more to the queue than it began with.
    const isInherited = messages > 0 && 2 * messages >= this.history.queue(queue).depthMax;
    return isInherited
      ? createOrigin({ ...group, from: 0 }, conclude('startingBacklog', queue, messages, consumers), {
          written: [...listKeys([queue], ['backlog'], 'queue'), ...written],
        })
      : createOrigin(group, conclude('slowConsumers', queue, consumers), { written });
  }

  private countStartingBacklog(queue: string): number {
    const declared = this.scenario.topology.queues.find(
      ({ cluster = '', vhost, name }) => toQueueKey(cluster, formatDisplayName(vhost, name)) === queue,
    );
    return declared?.backlog?.messages ?? 0;
  }
}
