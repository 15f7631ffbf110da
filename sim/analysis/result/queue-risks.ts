/** Which queues are at risk, as `result.queue_risks` has it. Outside the default vhost, names are `vhost/name`. */
import type { QueueTypeName } from '../../world/records/queue-types.ts';

/** With fewer queues, the answer itself names them. */
export const SURVEYED_QUEUES_MIN = 3;

/** The findings of `audit` of one kind, across virtual hosts. No run has proven them. */
export interface QueueRisk {
  /** The name of the check, such as `unreplicated_queue`. */
  readonly kind: string;
  readonly severity: 'critical' | 'warning' | 'info';
  /** The risk in a few words. Its wording may change. */
  readonly label: string;
  readonly queues: readonly string[];
}

export interface SurveyedQueue {
  readonly name: string;
  readonly type: QueueTypeName;
  /** Including the leader. */
  readonly replicas: number;
  /** What it uses that quorum queues lack. Absent if nothing in its declaration prevents a conversion. */
  readonly quorum_obstacle?: string;
}

export interface QueueSurvey {
  /** The queues that the rules judged. Exclusive queues, server-named ones and a second cluster are left out. */
  readonly queues: readonly SurveyedQueue[];
  /** The most severe first. */
  readonly risks: readonly QueueRisk[];
}

export interface QueueRisks {
  readonly as_written: QueueSurvey;
  /** With `answer.do_this.set` applied. Absent if there is no such change. */
  readonly with_advice?: QueueSurvey;
  /** The queues that got no message in this run. */
  readonly untested: readonly string[];
}
