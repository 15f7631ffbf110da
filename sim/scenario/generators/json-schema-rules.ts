/**
 * The checks of `build/` and `chaos/` that a JSON Schema can express, from the same tables. A rule here must never
 * reject what the loader accepts. Names of nodes and queues, and differences between versions, are left to the loader.
 */
import { knownVersions } from '../../catalog/versions/versions.ts';
import { listArgumentSchemas } from '../checks/arguments.ts';
import { advancedSettings, modelledSettings } from '../build/config.ts';
import { timelineRowKeys } from '../build/expect.ts';
import { verbs } from '../chaos/verbs.ts';
import type { DataMap } from '../text/document.ts';
import { suggestOtherPlace, listUnmodelledKeys } from '../settings/rabbitmq-conf.ts';
import { isTimeMetric, metricLabels } from '../results.ts';
import { workloadKinds } from '../schema/workloads/workload.ts';
import { TIME_UNIT } from '../values/quantity-spellings.ts';
import { KEY_SPELLINGS, PAUSE_LINE, STEP_SPELLINGS, VERSION_AFFIXES } from '../values/spellings.ts';
import { timelineEvents } from '../events/event-table.ts';

type SchemaRuleName = 'config' | 'node' | 'queue' | 'policy' | 'metrics' | 'expectations';

const refer = (name: SchemaRuleName): DataMap => ({ $ref: `#/definitions/${name}` });
const inKeys = (properties: DataMap): DataMap => ({ properties });
const inItems = (items: DataMap): DataMap => ({ items });
const allowKeys = (keys: readonly string[]): DataMap => ({ propertyNames: { enum: keys } });
const requireAny = (keys: readonly string[]): DataMap => ({
  anyOf: keys.map((key) => ({ required: [key] })),
});

/** `definitions` and `allOf`, to add to the schema of the scenario's shape. */
export function buildSchemaRules(): { readonly definitions: DataMap; readonly allOf: readonly DataMap[] } {
  const tables = listArgumentSchemas();
  const queue = refer('queue');
  const client = { declare: queue, arguments: limitExtensions(tables.consumer) };
  const nodes = { items: refer('node'), additionalProperties: refer('node') };
  const version = buildVersionRule();
  const metrics = refer('metrics');
  const expectations = refer('expectations');
  const definitions: Record<SchemaRuleName, DataMap> = {
    config: buildConfigRule(),
    node: inKeys({ config: refer('config'), rabbitmq: version }),
    queue: inKeys({ arguments: limitExtensions(tables.queue) }),
    policy: inKeys({ definition: { properties: tables.policy, additionalProperties: false } }),
    metrics: buildMetricsRule(),
    expectations: inKeys({
      messages: metrics,
      availability: metrics,
      work: { allOf: [metrics], ...inKeys({ by_consumer: { additionalProperties: metrics } }) },
      workloads: { additionalProperties: metrics },
      queues: { additionalProperties: metrics },
      timeline: inItems(buildEventRule(timelineRowKeys)),
    }),
  };
  const rules = inKeys({
    rabbitmq: version,
    config: refer('config'),
    advanced_config: allowKeys(advancedSettings),
    // The keys of a StatefulSet are no nodes.
    nodes: onlyIf({ not: { type: 'object', required: ['kind'] } }, nodes),
    other_clusters: { additionalProperties: nodes },
    queues: inItems(queue),
    exchanges: inItems(inKeys({ arguments: limitExtensions(tables.exchange) })),
    policies: inItems(refer('policy')),
    operator_policies: inItems(refer('policy')),
    workloads: inItems({
      dependencies: Object.fromEntries(
        workloadKinds.map((kind) => [
          kind,
          { propertyNames: { not: { enum: workloadKinds.filter((other) => other !== kind) } } },
        ]),
      ),
      ...inKeys({
        publish: inKeys({ declare: queue }),
        consume: inKeys(client),
        service: inKeys({ ...client, publish: inKeys({ declare: queue }) }),
      }),
    }),
    chaos: inItems(buildStepRule()),
    expect: {
      allOf: [expectations],
      ...inKeys({
        any_of: inItems(expectations),
        sometimes: { allOf: [expectations], items: expectations },
        hazard: inKeys({ shows: expectations }),
      }),
    },
  });
  const policy = inKeys({ definition: { minProperties: 1 } });
  return {
    definitions,
    allOf: [
      rules,
      requireInRows('chaos', ['at', 'after']),
      requireInRows('chaos', [...Object.keys(verbs), ...STEP_SPELLINGS.keys()]),
      requireInRows('workloads', workloadKinds),
      unlessVaried(
        'workloads',
        ['rate', 'messages', 'publish$'],
        inKeys({ publish: requireAny(['rate', 'messages']) }),
      ),
      unlessVaried('chaos', ['amqp'], inKeys({ amqp: { minProperties: 1 } })),
      unlessVaried('policies', ['definition'], policy),
      unlessVaried('operator_policies', ['definition'], policy),
    ],
  };
}

function onlyIf(condition: DataMap, rule: DataMap): DataMap {
  // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON Schema
  return { if: condition, then: rule };
}

function requireInRows(list: string, oneOfKeys: readonly string[]): DataMap {
  return unlessVaried(list, oneOfKeys, requireAny(oneOfKeys));
}

/** A rule for the rows of a list, unless a matrix supplies whole rows or keys that match one of these patterns. */
function unlessVaried(list: string, keys: readonly string[], row: DataMap): DataMap {
  const pattern = `^${list}(\\.[^.]+)?$|^${list}\\..+\\.(${keys.join('|')})(\\.|$)`;
  return onlyIf(
    inKeys({ matrix: { propertyNames: { not: { pattern } } } }),
    inKeys({ [list]: inItems(row) }),
  );
}

/** A bound as text is a comparison with a number or a metric. Only times have a unit. */
function buildMetricsRule(): DataMap {
  const metrics = Object.keys(metricLabels);
  const allow = (units: string): DataMap => ({
    pattern: String.raw`^\s*(==?|!=|[<>]=?)?\s*(-?\d[\d.]*(${units})?|${metrics.join('|')})\s*$`,
  });
  return {
    patternProperties: {
      [`^(${metrics.filter(isTimeMetric).join('|')})$`]: allow(`( ?${TIME_UNIT}( ?[\\d.]+)?)+`),
    },
    additionalProperties: allow('[kMG]'),
  };
}

/** A step has one time and one action, and only the other keys that its action takes. */
function buildStepRule(): DataMap {
  const byVerb = Object.entries(verbs).map(([verb, { takesFor, takes = [] }]) => [
    verb,
    allowKeys(['at', 'after', 'repeat', 'every', verb, ...(takesFor ? ['for'] : []), ...takes]),
  ]);
  for (const [key, meanings] of STEP_SPELLINGS) {
    const others = new Set(['for', 'downtime', ...meanings.flatMap(({ verb }) => verbs[verb].takes ?? [])]);
    byVerb.push([key, allowKeys(['at', 'after', 'repeat', 'every', key, ...others])]);
  }
  return {
    dependencies: { at: { propertyNames: { not: { const: 'after' } } }, ...Object.fromEntries(byVerb) },
    ...inKeys({
      after: buildEventRule(['event', 'plus']),
      amqp: { maxProperties: 1, ...inKeys({ 'queue.declare': refer('queue') }) },
    }),
  };
}

/** Beside `ownKeys`, the map may only have the fields of its event. */
function buildEventRule(ownKeys: readonly string[]): DataMap {
  return {
    allOf: Object.entries(timelineEvents).map(([event, { fields }]) =>
      onlyIf(
        { required: ['event'], ...inKeys({ event: { const: event } }) },
        allowKeys([...ownKeys, ...Object.keys(fields)]),
      ),
    ),
  };
}

/** Unmodelled settings are valid with `--allow-unmodelled`. As patterns, they are accepted but not suggested. */
function buildConfigRule(): DataMap {
  const others = listUnmodelledKeys().filter((key) => key !== '' && suggestOtherPlace(key) === undefined);
  const patterns = new Map<string, string[]>();
  const moved = KEY_SPELLINGS.filter(({ under }) => under === 'config').map(({ key }) => key);
  for (const key of new Set([...others, ...moved])) {
    const [first = '', ...rest] = key.split('.').map((step) => (step === '*' ? '.+' : escapePattern(step)));
    patterns.set(first, [...(patterns.get(first) ?? []), rest.map((step) => `\\.${step}`).join('')]);
  }
  return {
    properties: Object.fromEntries(modelledSettings.map((key) => [key, {}])),
    patternProperties: Object.fromEntries([
      ...[...patterns].map(([first, rests]) => [`^${first}(${rests.join('|')})$`, {}]),
      [PAUSE_LINE.source, {}],
    ]),
    additionalProperties: false,
  };
}

/** Only the names that start with `x-` are RabbitMQ's. */
function limitExtensions(properties: DataMap): DataMap {
  return { properties, patternProperties: { '^(?!x-)': {} }, additionalProperties: false };
}

/** A pattern does not apply to numbers, which is how YAML reads a version without quotes. */
function buildVersionRule(): DataMap {
  const { before, after } = VERSION_AFFIXES;
  return { pattern: `^${before}(${knownVersions.map(escapePattern).join('|')})(\\.\\d+)?${after}$` };
}

function escapePattern(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
}
