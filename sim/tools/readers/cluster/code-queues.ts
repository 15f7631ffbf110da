/** Turns the queues that an application declares or uses into rows of definitions. */
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import type { AppBinding, Application, AppQueue } from '../application-facts.ts';
import { type DefinitionFields, type DefinitionLists, readTextField } from './definitions.ts';
import type { Guess } from './guess.ts';
import { getVersion } from '../../../catalog/versions/versions.ts';
import type { ConfSetting } from './conf-file.ts';
import type { DataMap } from '../../../scenario/text/document.ts';

/** The guess about some queues, and its reason. */
const DOUBTS = {
  name: ['the name of', 'it is only known at run time'],
  declaration: ['the type and durability of', 'no declaration could be read in full'],
  details: ['the other properties of', 'only the type is known'],
  conflict: ['the least safe declaration of', 'the code has several that differ'],
  deadLetters: ['no dead-lettering from', 'no binding of the dead-letter exchange could be read'],
  exchanges: ['durable exchanges for', 'only their names and types are read from code'],
} as const;

export interface CodeQueue {
  readonly name: string;
  readonly fields: DefinitionFields;
  readonly location: FindingLocation;
  readonly bindings: readonly AppBinding[];
  readonly doubts: Readonly<Partial<Record<keyof typeof DOUBTS, boolean>>>;
}

/** The declarations, and one without any facts for each queue that clients use but nothing declares. */
export function listUsedQueues(
  { queues, publishers, consumers }: Application,
  defined: ReadonlySet<string>,
): readonly AppQueue[] {
  const declared = new Set(['', ...queues.map(({ name }) => name.text)]);
  const undeclared = [...consumers, ...publishers].flatMap(({ queue: name, location }) =>
    name?.isLiteral === true && !declared.has(name.text)
      ? { name, location, durable: null, autoDelete: null, arguments: null }
      : [],
  );
  return [...queues, ...undeclared].filter(({ name }) => !defined.has(name.text));
}

export function showsType({ arguments: table, type }: AppQueue): boolean {
  return table !== null || type !== undefined;
}

/** The lasting queues of which no declaration shows the type. Only a classic queue can be transient. */
export function listUntypedNames(queues: readonly AppQueue[]): ReadonlySet<string> {
  const typed = new Set(
    queues.filter((each) => showsType(each) || isTransient(each)).map(({ name }) => name.text),
  );
  return new Set(
    queues.flatMap(({ name, isShortLived }) => (isShortLived || typed.has(name.text) ? [] : name.text)),
  );
}

/** A queue of unknown type gets the default type of the broker. */
export function guessArguments({ arguments: table, type }: AppQueue): DataMap {
  return table ?? (type === undefined ? {} : { 'x-queue-type': type });
}

/** Those that the definitions lack. Reply queues are left out, as they are by the rules. */
export function listCodeQueues(application: Application, definitions: DefinitionLists): readonly CodeQueue[] {
  const defined = new Set(definitions.queues.map((queue) => readTextField(queue, 'name')));
  const lasting = listUsedQueues(application, defined).filter(({ isShortLived }) => !isShortLived);
  const exchanges = new Set([
    '',
    ...definitions.bindings.map((binding) => readTextField(binding, 'source')),
    ...lasting.flatMap(listLastingBindings).map(({ exchange }) => exchange),
  ]);
  return [...groupBy(lasting, ({ name }) => name.text).values()].map((own) =>
    mergeDeclarations(own, exchanges),
  );
}

function isTransient({ durable, autoDelete }: AppQueue): boolean {
  return durable?.value === false || autoDelete?.value === true;
}

/** A generated consumer redeclares a transient queue, but would not bind it again. */
function listLastingBindings(queue: AppQueue): readonly AppBinding[] {
  return isTransient(queue) || queue.isShortLived ? [] : (queue.bindings ?? []);
}

/** Higher for a declaration that is known to lose more in a failure. */
function rateRisk(queue: AppQueue): number {
  if (isTransient(queue)) return 3;
  if (!showsType(queue)) return 0;
  return (guessArguments(queue)['x-queue-type'] ?? 'classic') === 'classic' ? 2 : 1;
}

function mergeDeclarations(declarations: readonly AppQueue[], exchanges: ReadonlySet<unknown>): CodeQueue {
  const chosen = declarations.toSorted((a, b) => rateRisk(b) - rateRisk(a))[0]!;
  const { name, location, durable, autoDelete, arguments: table } = chosen;
  const bindings = isTransient(chosen) ? [] : declarations.flatMap(listLastingBindings);
  const hasRoute = exchanges.has(table?.['x-dead-letter-exchange'] ?? '');
  const kept = Object.entries(guessArguments(chosen)).filter(
    ([key]) => hasRoute || !key.startsWith('x-dead-letter-'),
  );
  return {
    name: name.text,
    fields: {
      name: name.text,
      vhost: '/',
      durable: durable?.value ?? true,
      auto_delete: autoDelete?.value ?? false,
      arguments: Object.fromEntries(kept),
    },
    location,
    bindings,
    doubts: {
      name: !name.isLiteral,
      declaration: rateRisk(chosen) === 0,
      details: rateRisk(chosen) > 0 && (durable === null || autoDelete === null || table === null),
      conflict: declarations.some((other) => rateRisk(other) !== rateRisk(chosen)),
      deadLetters: !hasRoute,
      exchanges: bindings.length > 0,
    },
  };
}

export function listQueueGuesses(queues: readonly CodeQueue[]): readonly Guess[] {
  return Object.entries(DOUBTS).flatMap(([doubt, [guess, reason]]) => {
    const names = queues.filter(({ doubts }) => doubts[doubt as keyof typeof DOUBTS]).map(({ name }) => name);
    if (names.length === 0) return [];
    const entry = `${guess} ${formatNounWithNames('queue', names)}`;
    return { kind: 'declarations', entry, sentence: `The scenario assumes ${entry}: ${reason}.` };
  });
}

const TRANSIENT_FEATURE = 'transient_nonexcl_queues';
export const TRANSIENT_PERMIT = `deprecated_features.permit.${TRANSIENT_FEATURE}`;

/**
 * An application whose queues the version denies can only be running where they are permitted. Null if none is
 * denied.
 */
export function permitTransientQueues(
  queues: readonly CodeQueue[],
  series: string,
  settings: readonly ConfSetting[],
): { readonly setting: ConfSetting; readonly guess: Guess } | null {
  const key = TRANSIENT_PERMIT;
  const names = queues.filter(({ fields }) => fields['durable'] === false).map(({ name }) => name);
  const isDenied = getVersion(series).defaults.deniedFeatures?.includes(TRANSIENT_FEATURE) === true;
  if (names.length === 0 || !isDenied || settings.some((each) => each.key === key)) return null;
  return {
    setting: { key, value: 'true' },
    guess: {
      kind: 'declarations',
      entry: `a permit for transient queues, which RabbitMQ ${series} refuses by default`,
      sentence: `RabbitMQ ${series} refuses ${formatNounWithNames('transient queue', names)}. The scenario sets ${key}, which your files do not.`,
    },
  };
}
