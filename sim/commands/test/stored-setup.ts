/** What test reports and baselines store about a setup: who gets what, its coverage, and how it survives faults. */
import * as z from 'zod';
import { scorecardColumns } from '../../analysis/scorecard/scorecard.ts';
import {
  addedFaultKinds,
  serviceMeasures,
  coverageGapKinds,
  unavoidableHazardNames,
} from '../../scenario/results.ts';
import { cellStates } from '../survival/index.ts';
import { storedScorecard } from './stored-scorecard.ts';

const names = z.array(z.string()).readonly();
/** The rule set that first reported a risk; absent for the first rule set. */
const since = z.int().optional();
const flowKey = { vhost: z.string().optional(), exchange: z.string(), key: z.string() };

/** As `RunFlows`, for the first seed. */
export const storedFlows = z.strictObject({
  published: z.array(z.strictObject(flowKey)),
  consumers: z.array(
    z.strictObject({
      name: z.string(),
      queues: names,
      flows: z.array(
        z.strictObject({
          ...flowKey,
          share: z.number(),
          queues: names,
          delivered: z.enum(['none', 'some']).optional(),
        }),
      ),
      competitors: z.array(z.strictObject({ name: z.string(), queue: z.string(), active: z.boolean() })),
    }),
  ),
});

export const storedCoverage = z.strictObject({
  /** The nodes that no fault hit. */
  spared_nodes: names,
  gaps: z.array(
    z.strictObject({
      kind: z.enum(coverageGapKinds),
      /** How `accept` names it. */
      subject: z.string(),
      line: z.int().optional(),
      sentence: z.string(),
      allowed: z.boolean(),
    }),
  ),
  /** All that the rules found, also what fails nothing. Absent from earlier versions. */
  risks: z
    .array(
      z.strictObject({
        kind: z.string(),
        severity: z.enum(['critical', 'warning', 'info']),
        title: z.string(),
        /** These two are as in `LeadingRisk`. */
        text: z.string().optional(),
        effect: z.string().optional(),
        /** Its names in `accept`. */
        subjects: names.optional(),
        fix: z.string().nullable(),
        location: z.strictObject({ file: z.string(), line: z.int() }).nullable(),
      }),
    )
    .optional(),
});

const safeguards = z.record(z.string(), names);

/** By queue and by client: the settings that matter only when something goes wrong. */
export const storedSafeguards = z.strictObject({
  queues: safeguards,
  publishers: safeguards,
  consumers: safeguards.optional(),
});

const seconds = z.record(z.string(), z.number());

const route = z.strictObject({
  queues: names,
  /** The TTL of a queue, or the first delay of a consumer that sets its own. */
  delay_seconds: z.number().optional(),
  /** Absent if nothing in the scenario limits them. */
  attempts: z.number().optional(),
});

/** What a baseline compares under `survives`. It names no node, so that moving a leader or a client changes nothing. */
export const storedResilience = z.strictObject({
  /** The kinds of faults that were added, and the seeds of each cell. */
  faults: z.array(z.enum(addedFaultKinds)).readonly(),
  seeds: z.strictObject({ first: z.int(), count: z.int().min(0) }),
  /** The worst of all cells. */
  scorecard: storedScorecard.optional(),
  /** By workload: its proxies, and its longest outage under each kind of fault. Absent from earlier versions. */
  outages: z
    .record(
      z.string(),
      z.strictObject({ proxies: names, seconds: z.partialRecord(z.enum(addedFaultKinds), z.number()) }),
    )
    .optional(),

  /** By consumer: the median time from a publish to its delivery, in the first run as written. */
  latencies: seconds,
  /** For each service and column: the cell in which it has most such damage. Absent from 2.8.0 and earlier. */
  damage: z
    .array(
      z.strictObject({
        service: z.string(),
        column: z.enum(scorecardColumns),
        size: z.number(),
        fault: z.string(),
      }),
    )
    .optional(),
  /** By consumer: whether it guards against duplicates. */
  deduplicates: z.record(z.string(), z.boolean()),
  /** Only in the files of 3.0.0 and earlier. A case now has its own `safeguards`. */
  safeguards: storedSafeguards.optional(),
  /** Where the dead letters of each queue and the copies of each consumer go. Absent from earlier versions. */
  routes: z
    .strictObject({
      dead_letters: z.record(z.string(), route.extend({ has_consumers: z.boolean().optional() })),
      retries: z.record(z.string(), route.extend({ unconfirmed_copies: z.boolean() })),
    })
    .optional(),
  /** Only on Kubernetes. `risks` has titles by kind. Absent from earlier versions. */
  pods: z.strictObject({ safeguards: names, risks: z.record(z.string(), z.string()) }).optional(),
  /** As `StoredRisk`. Absent from earlier versions. */
  latent_risks: z
    .array(
      z.strictObject({
        kind: z.string(),
        queue: z.string().optional(),
        publisher: z.string().optional(),
        limit: z.number().optional(),
        text: z.string(),
        since,
      }),
    )
    .readonly()
    .optional(),
  /** The queues that were full, so that they rejected messages. */
  full_queues: names.optional(),
  /** The queues that the rules of `audit` judged, and what they found. */
  queues: names,
  risks: z.array(z.strictObject({ kind: z.string(), label: z.string(), queues: names, since })),
  /** The newest rule set that the release had. Absent from earlier versions, which had the first. */
  rule_set: z.int().optional(),
});

const storedCells = z.array(
  z.strictObject({
    fault: z.enum(addedFaultKinds),
    /** Null for a fault of all nodes, or of the consumers. */
    node: z.string().nullable(),
    verdict: z.enum(['passed', 'failed', 'unknown']),
    /** Tells accepted cells from those that passed. Absent in reports of earlier versions. */
    state: z.enum(cellStates).optional(),
    /** The damage that the file allows, and the names of `accept` that were needed. */
    accepted: z
      .strictObject({
        columns: z.array(z.enum(scorecardColumns)).readonly(),
        hazards: z.array(z.enum(unavoidableHazardNames)).readonly(),
      })
      .optional(),
    /** Only for a cell that failed. It includes the repeats, which decide nothing. */
    seeds: z.strictObject({ failed: z.int().min(1), tried: z.int().min(1) }).optional(),
    /** The number of seeds that passed or were accepted. */
    passed: z.int().min(0),
    /** The worst of all seeds; absent if no run ended. */
    scorecard: storedScorecard.optional(),
    /** The outage of each workload. Absent from earlier versions. */
    outages: seconds.optional(),
    failed_columns: z.array(z.enum(scorecardColumns)).readonly(),
    /** Present if the worst failure is that of a workload's limit. `size` is in messages or seconds. */
    failed_workload: z
      .strictObject({
        name: z.string(),
        measure: z.enum(serviceMeasures),
        size: z.number(),
        is_exact: z.boolean(),
      })
      .optional(),
    /** Present if the outage failed because clients had to wait until the node was back. */
    lacks_failover: z.literal(true).optional(),
    first_failure: z.strictObject({ seed: z.int(), trace_hash: z.string() }).optional(),
    /** The run with the worst failure, or else with the longest outage. Absent from earlier versions. */
    shown_run: z.strictObject({ seed: z.int(), trace_hash: z.string() }).optional(),
    outage_cause: z.string().optional(),
    /** The command for `shown_run`. */
    replay: z.string(),
  }),
);

/** The parts of a grid that depend on its seeds. */
const storedGridRuns = z.strictObject({
  cells: storedCells,
  resilience: storedResilience.pick({
    seeds: true,
    scorecard: true,
    outages: true,
    damage: true,
    full_queues: true,
  }),
});

export const storedSurvival = z.strictObject({
  cells: storedCells,
  resilience: storedResilience,
  /** Present if the cells have several seeds: each by itself, for a baseline that has only some of them. */
  by_seed: z.array(storedGridRuns).optional(),
  /** Absent from earlier versions, which ran each cell with all seeds of its case. */
  seeds_per_cell: z.int().min(1).optional(),
  /** How long a killed node stays down. Absent from earlier versions. */
  downtime_seconds: z.number().optional(),
});
