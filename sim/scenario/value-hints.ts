/** Hints for values that belong to another key, or have a syntax of their own. */
import type { z } from 'zod';
import { PROTOCOL_NAMES, PROTOCOL_TITLES } from '../world/records/protocols.ts';
import { COUNT_FORMS, OUTAGE_FORMS } from './build/bounds.ts';
import { findKeys } from './checks/schema-keys.ts';
import { clusterEndings, countLabels } from './results.ts';
import type { Path } from './text/document.ts';
import { didYouMean } from './text/suggest.ts';

export const VARYING_TIME =
  'there are no uniform ranges: a time that varies has a median and a 99th percentile, as in { median: 100ms, p99: 300ms }';

/** Keys whose value users mistake for something else, with the hint for any value that does not fit. */
const otherValues: Readonly<Record<string, (value: unknown) => string | false>> = {
  'workloads.publish.client': suggestProtocol,
  'workloads.consume.client': suggestProtocol,
  'workloads.publish.protocol': suggestNoProtocol,
  'workloads.consume.protocol': suggestNoProtocol,
  'workloads.publish.rate': (value) =>
    (isRange(value) || value instanceof Object) &&
    'a rate is constant: for a burst or a ramp, add publishers with their own "rate", "start" and "stop"',
  'workloads.publish.body': (value) =>
    isRange(value) && 'the messages of a publisher have one size: add a publisher for each size',
  'workloads.publish.confirms': suggestConfirms,
  'workloads.consume.queue': suggestQueueName,
  'workloads.service.queue': suggestQueueName,
  'queues.name': suggestQueueName,
  'chaos.for': (value) =>
    isEndless(value) && 'leave out "for": the fault then lasts until another step ends it',
  'workloads.consume.stop': (value) =>
    isEndless(value) && 'leave out "stop": the consumer then runs until the end',
  cluster_partition_handling: (value) =>
    value === 'pause_if_all_down' &&
    'it needs its nodes: write cluster_partition_handling: { pause_if_all_down: { nodes: [NODE], recover: autoheal } }',
  'proxies.options': (value) =>
    typeof value === 'string' && value.includes('\n')
      ? 'paste the whole "listen" section in place of the list of proxies, as in proxies: |'
      : JSON.stringify(value).includes('on-marked-down') &&
        'on-marked-down belongs to the health check: write check: inter 2s on-marked-down shutdown-sessions',
  'expect.ends': (value) =>
    !(typeof value === 'string' && didYouMean(value, clusterEndings)) &&
    'for a cluster that has recovered, write healthy',
  'chaos.heal': (value) =>
    Array.isArray(value) &&
    value.some(Array.isArray) &&
    'write heal: all, or list pairs of nodes, as in heal: [[a, c], [b, c]]',
};

function suggestProtocol(value: unknown): string | false {
  const protocol =
    typeof value === 'string' && PROTOCOL_NAMES.findLast((name) => value.toLowerCase().startsWith(name));
  return (
    !!protocol &&
    `"client" names an AMQP 0-9-1 library: for ${PROTOCOL_TITLES[protocol]}, write protocol: ${protocol}`
  );
}

function suggestNoProtocol(value: unknown): string | false {
  if (/^amqp[ _-]?1/i.test(String(value))) return 'for AMQP 1.0, write protocol: amqp10';
  return /^amqp[ _-]?(?:0.?9.?1)?$/i.test(String(value)) && 'for AMQP 0-9-1, leave out "protocol"';
}

function suggestConfirms(value: unknown): string | false {
  return (
    /sync|wait|batch|individual|simple|correlated/i.test(String(value)) &&
    'confirms: true is asynchronous; add max_in_flight: 1 to wait for each confirm, or a higher limit for batches'
  );
}

function suggestQueueName(value: unknown): string | false {
  return (
    value === '' &&
    'for a server-named queue, let the consumer declare one under any name, as in queue: inbox, declare: { exclusive: true }; with "count", write "inbox-{n}"'
  );
}

function isEndless(value: unknown): boolean {
  return /^(?:(?:for ?)?ever|never|always|permanent(?:ly)?|indefinite(?:ly)?|inf(?:inite|inity)?|end)$/i.test(
    String(value),
  );
}

function isRange(value: unknown): boolean {
  return Array.isArray(value) || (typeof value === 'string' && /\d.*(?:-|\.\.|±|~|, | to ).*\d/.test(value));
}

/** Hint for an invalid value at `path` that belongs to another key; undefined if there is none. */
export function findValueHint(schema: z.ZodType, path: Path, value: unknown): string | undefined {
  const { within, keys } = findKeys(schema, path);
  const key = within.findLast((each) => each !== 'min' && each !== 'max') ?? '';
  if (within[0] === 'expect' && key === 'outage') return OUTAGE_FORMS;
  if (within[0] === 'expect' && Object.hasOwn(countLabels, key)) return COUNT_FORMS;
  if (keys.includes('p99') && isRange(value)) return VARYING_TIME;
  if (key === 'reconnect' && typeof value === 'boolean')
    return value ? 'write the delay before reconnecting, as in reconnect: 5s' : 'write reconnect: never';
  return otherValues[within.join('.')]?.(value) || undefined;
}
