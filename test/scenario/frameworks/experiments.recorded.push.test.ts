// Real frameworks were run against RabbitMQ 4.2.5, each with 40 jobs of 50 ms and one fault. The models must complete
// the same jobs as often, start as many handlers, and recover or fail to recover in the same cases.
import { expect, test } from 'vitest';
import { CONFIGURATIONS, type FrameworkExperiment, runExperiment } from './experiments.ts';

type Row = readonly [
  configuration: keyof typeof CONFIGURATIONS,
  fault: FrameworkExperiment['fault'],
  completed: readonly [never: number, once: number, more: number],
  starts: number,
  recovers: boolean,
  queued?: Readonly<Record<string, number>>,
];

const RECORDED: readonly Row[] = [
  ['celery', 'poison', [1, 39, 0], 40, true],
  ['celery hardened', 'poison', [1, 39, 0], 43, true],
  ['celery hardened', 'outage', [0, 40, 0], 130, true],
  ['celery delayed', 'outage', [0, 40, 0], 130, true],
  ['celery', 'kill', [2, 38, 0], 40, true],
  ['celery late', 'kill child', [1, 39, 0], 40, true],
  ['celery', 'SIGTERM', [0, 40, 0], 40, true],
  ['celery', 'restart', [0, 40, 0], 40, true],
  ['celery', 'restart, no worker', [0, 40, 0], 40, true],
  ['celery', 'queue deleted', [28, 22, 0], 22, true],
  ['nestjs 11', 'poison', [1, 39, 0], 40, true],
  ['nestjs 11 hardened', 'outage', [30, 10, 0], 40, true, { dead: 30 }],
  ['nestjs 11', 'kill', [30, 10, 0], 40, true],
  ['nestjs 11 hardened', 'SIGTERM', [0, 40, 0], 45, true],
  ['nestjs 11', 'restart', [0, 40, 0], 40, true],
  ['nestjs 11', 'restart, no worker', [40, 0, 0], 0, true],
  ['nestjs 11', 'queue deleted', [10, 40, 0], 40, false, { jobs: 10 }],
  ['nestjs 12 hardened', 'queue deleted', [25, 25, 0], 25, true],
  // Two real runs had 2,984 and 4,539 starts. Without `failure_time`, ten handlers of 50 ms fail 800 times in 4 s.
  ['golevelup', 'outage', [0, 40, 0], 840, true],
  ['golevelup hardened', 'SIGTERM', [0, 40, 0], 40, true],
  ['golevelup', 'queue deleted', [30, 20, 0], 20, false, { jobs: 10 }],
  ['symfony', 'poison', [1, 39, 0], 43, true],
  ['symfony DLX', 'poison', [1, 39, 0], 43, true, { dead: 4 }],
  ['symfony', 'outage', [0, 40, 0], 100, true],
  ['symfony', 'kill', [0, 40, 0], 41, true],
  ['symfony', 'SIGTERM', [0, 40, 0], 40, true],
  ['symfony', 'restart', [29, 11, 0], 11, false, { jobs: 30 }],
  ['symfony', 'queue deleted', [39, 11, 0], 11, false, { jobs: 10 }],
];

/** These were not observed. They follow from what the frameworks' sources say. */
const DERIVED: readonly Row[] = [
  ['celery late', 'kill', [0, 40, 0], 42, true],
  ['celery late', 'restart', [0, 38, 2], 42, true],
  ['celery hardened', 'kill child', [0, 40, 0], 41, true],
  ['nestjs 11', 'SIGTERM', [30, 10, 0], 40, true],
  ['nestjs 12 hardened', 'SIGTERM', [0, 40, 0], 40, true],
  ['nestjs 11 hardened', 'restart', [0, 35, 5], 45, true],
  ['golevelup', 'restart', [20, 20, 0], 20, true],
  ['golevelup hardened', 'queue deleted', [20, 30, 0], 30, true],
  ['golevelup hardened', 'restart', [0, 30, 10], 50, true],
  ['symfony DLX', 'outage', [0, 40, 0], 100, true, { dead: 60 }],
  ['symfony DLX', 'kill', [0, 40, 0], 41, true, { dead: 1 }],
];

test.for([...RECORDED, ...DERIVED])(
  '%s, %s',
  ([configuration, fault, completed, starts, recovers, queued = {}]) => {
    const observed = runExperiment({ ...CONFIGURATIONS[configuration], fault });
    expect(observed).toEqual({ completed, starts, recovers, queued });
  },
);
