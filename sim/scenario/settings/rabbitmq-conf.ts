/** Keys of RabbitMQ's configuration files without a model. The catalog's `settings/rows.ts` has the modelled keys. */
import { recentKeys } from '../../catalog/versions/recent-keys.ts';
import { compareVersions, type Version } from '../../catalog/versions/versions.ts';
import { lasting, newIn4, upTo3 } from './rabbitmq-keys.ts';
import { hasFraction } from './value-kind.ts';

export { listDeniedFeatures } from '../../rabbitmq/broker/declarations/deprecated-features.ts';

const partitionHandling = 'move cluster_partition_handling to the top level of the scenario';
const pauseIfAllDown =
  'put it into the top-level config, next to cluster_partition_handling: pause_if_all_down';

/** Keys that have another place in a scenario, with a hint to that place. */
export const keysElsewhere: ReadonlyMap<string, string> = new Map([
  ['cluster_partition_handling', partitionHandling],
  ['cluster_partition_handling.pause_if_all_down.recover', pauseIfAllDown],
  ['cluster_partition_handling.pause_if_all_down.nodes.*', pauseIfAllDown],
  ['net_ticktime', 'move net_ticktime to the top level of the scenario, or of the node'],
]);

/** Keys of the application `rabbit` that only advanced.config has. */
export const advancedKeys: readonly string[] = (
  'autoheal_state_transition_timeout channel_tick_interval default_consumer_prefetch feature_flags_file ' +
  'lazy_queue_explicit_gc_run_operation_threshold msg_store_credit_disc_bound msg_store_file_size_limit ' +
  'msg_store_io_batch_size msg_store_shutdown_timeout queue_explicit_gc_run_operation_threshold ' +
  'queue_index_max_journal_entries quorum_commands_soft_limit quorum_tick_interval ' +
  'slave_wait_timeout trace_vhosts tracking_execution_timeout'
).split(' ');

/** A key of `rabbitmq.conf` that a scenario keeps without an effect, and that real brokers get. */
export interface UnmodelledKey {
  /** Name of the key. `*` stands for a name that the user chooses. */
  readonly name: string;
  /** Kind of the value; see `value-kind.ts`. */
  readonly kind: string;
  /** RabbitMQ refuses `1` for this key, and takes `1.0`. */
  readonly needsDecimalPoint: boolean;
  /** True if RabbitMQ 3.10 knows the key. RabbitMQ does not start with an unknown key. */
  readonly isIn3: boolean;
  /** True if the latest 4.x knows the key. */
  readonly isIn4: boolean;
  /** The first series with the key, where that is known. */
  readonly since?: string;
}

/** True if the key is known to be newer than the version. */
export function isLaterKey(
  { since }: Pick<UnmodelledKey, 'since'>,
  { name }: Pick<Version, 'name'>,
): boolean {
  return since !== undefined && compareVersions(name, since) < 0;
}

const steps = /^\{(.*)\}$/;

/** Expands `a.{b,c}` to `a.b` and `a.c`. */
function expandBraces(written: string): readonly string[] {
  let keys = [''];
  for (const part of written.match(/\{[^}]*\}|[^{}]+/g) ?? []) {
    const choices = steps.exec(part)?.[1]?.split(',') ?? [part];
    keys = keys.flatMap((key) => choices.map((choice) => key + choice));
  }
  return keys;
}

/** Reads a table in `rabbitmq-keys.ts`. Each line has keys, or begins with the kind of the keys from there on. */
function parseKeys(
  table: string,
  isIn: Pick<UnmodelledKey, 'isIn3' | 'isIn4' | 'since'>,
): readonly UnmodelledKey[] {
  let kind = '';
  return table
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [, ofLine = kind, keys = ''] = /^(?:(\S.*?):(?= |$))?\s*(.*)$/.exec(line) ?? [];
      kind = ofLine;
      return keys
        .split(' ')
        .flatMap(expandBraces)
        .map((name) => ({ name, kind, needsDecimalPoint: hasFraction(kind), ...isIn }));
    });
}

interface KeyTable {
  /** Names of all keys, in no particular order. */
  readonly names: readonly string[];
  /** Keys without a name that the user chooses. */
  readonly exact: ReadonlyMap<string, UnmodelledKey>;
  readonly patterns: readonly UnmodelledKey[];
}

let table: KeyTable | undefined;

/** Builds the table of keys at the first use, because few scenarios need it. */
function getKeyTable(): KeyTable {
  if (table !== undefined) return table;
  const keys = [
    ...parseKeys(newIn4, { isIn3: false, isIn4: true }),
    ...parseKeys(lasting, { isIn3: true, isIn4: true }),
    ...parseKeys(upTo3, { isIn3: true, isIn4: false }),
    ...Object.entries(recentKeys).flatMap(([since, text]) =>
      parseKeys(text, { isIn3: false, isIn4: true, since }),
    ),
  ];
  table = {
    names: keys.map(({ name }) => name),
    exact: new Map(keys.filter(({ name }) => !name.includes('*')).map((key) => [key.name, key])),
    patterns: keys.filter(({ name }) => name.includes('*')),
  };
  return table;
}

export function listUnmodelledKeys(): readonly string[] {
  return getKeyTable().names;
}

/** Finds a key of RabbitMQ that the simulator does not model. Returns undefined for other keys. */
export function findUnmodelledKey(key: string): UnmodelledKey | undefined {
  const { exact, patterns } = getKeyTable();
  return exact.get(key) ?? patterns.find(({ name }) => matchesKey(name, key));
}

export function suggestOtherPlace(key: string): string | undefined {
  for (const [known, hint] of keysElsewhere) if (matchesKey(known, key)) return hint;
  return undefined;
}

function matchesKey(known: string, key: string): boolean {
  if (!known.includes('*')) return known === key;
  const written = key.split(/(?<!\\)\./);
  const knownSteps = known.split('.');
  return (
    written.length === knownSteps.length &&
    knownSteps.every((step, at) =>
      step === '*' ? /^(?:\\\.|[\w-])+$/.test(written[at] ?? '') : step === written[at],
    )
  );
}
