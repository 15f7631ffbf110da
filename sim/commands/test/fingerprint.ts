/**
 * Recognises a scenario that was only renamed or reordered. Names seed the random streams, so such an edit acts like
 * another seed. Whatever is not known to be a name or a set stays as it is, and so counts as a real change.
 */
import { hashText } from '../../kernel/digest.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { compilePattern } from '../../rabbitmq/broker/amqp/pattern.ts';
import { toPlainName } from '../../world/records/resource-name.ts';
import { predeclaredExchanges } from '../../scenario/checks/names.ts';
import { collectDeclarations } from '../../scenario/declared.ts';
import type { Scenario } from '../../scenario/model.ts';
import { createPolicyMatcher } from '../../scenario/queries/policies-in-force.ts';
import { type StructureTerm, toCanonicalForm } from './canonical-form.ts';
import type { ScenarioFingerprint } from './report.ts';

const NAME_KINDS = ['host', 'client', 'queue', 'exchange', 'policy'] as const;
type RenamableKind = (typeof NAME_KINDS)[number];
type RenamableNames = Readonly<Record<RenamableKind, ReadonlySet<string>>>;
type ScenarioFields = Readonly<Record<string, unknown>>;

/** What `name` means in the rows of each list. */
const ROW_KINDS: Readonly<Record<string, RenamableKind>> = {
  nodes: 'host',
  proxies: 'host',
  workloads: 'client',
  queues: 'queue',
  exchanges: 'exchange',
  policies: 'policy',
  operatorPolicies: 'policy',
};

/** Fields that do not affect the run of a given seed. */
const IGNORED: ReadonlySet<string> = new Set<keyof Scenario>([
  'name',
  'description',
  'assumed',
  'bootCaveats',
  'lacking',
  'warnings',
  'source',
  'seed',
  'seeds',
  'matrix',
  'sweepsNodes',
  'isMajorOnly',
  'expect',
]);

/** Fields at any depth that only say where or how something was written, or that hold a secret. */
const IGNORED_WITHIN: ReadonlySet<string> = new Set(['line', 'writtenFields', 'firstPassword']);

/** Names also occur within roles, commands and URIs, and before the number of a client. */
const SEPARATORS = /([\s@/:"',]+|\.\d+$)/;
const HASH_DIGITS = 16;

export function computeFingerprint(scenario: Scenario): ScenarioFingerprint {
  const facts = listFacts(scenario);
  return {
    structure: hashText(toCanonicalForm(facts)).slice(0, HASH_DIGITS),
    written: hashText(JSON.stringify(facts)).slice(0, HASH_DIGITS),
  };
}

export function isOnlyRenamed(before?: ScenarioFingerprint, after?: ScenarioFingerprint): boolean {
  return before?.structure === after?.structure && before?.written !== after?.written;
}

function listFacts(scenario: Scenario): readonly StructureTerm[] {
  const {
    topology,
    nodes,
    proxies,
    workloads,
    chaos,
    links,
    clientLinks,
    intendedLoss = [],
    ...rest
  } = scenario;
  const { policies, operatorPolicies = [] } = topology;
  const { queues, exchanges } = collectDeclarations(scenario);
  const collect = (rows: readonly { readonly name: string }[]) =>
    new Set(rows.map(({ name }) => toPlainName(name)).filter((name) => name !== ''));
  const writer = new TermWriter({
    host: collect([...nodes, ...proxies]),
    client: collect(workloads),
    queue: collect(queues),
    exchange: collect(exchanges),
    policy: collect([...policies, ...operatorPolicies]),
  });
  // Names and order decide between policies of equal priority.
  const inForce = [policies, operatorPolicies].flatMap((own) =>
    own
      .flatMap(createPolicyMatcher(own, queues, scenario.rabbitmq))
      .map((match) => ({ queue: toPlainName(match.queue.name), policy: match.inForce?.name })),
  );
  const lists: Readonly<Record<string, readonly object[] | undefined>> = {
    nodes,
    proxies,
    workloads,
    ...topology,
    intendedLoss,
    inForce,
    // Only steps of the same time depend on their order.
    chaos: [...groupBy(chaos, ({ when }) => (when.kind === 'at' ? when.atUs : -1)).values()].map((rows) =>
      rows.map(({ when, forUs, action }) => ({
        when,
        forUs,
        action:
          action.verb === 'partition'
            ? { ...action, groups: action.groups.map((group) => new Set(group)) }
            : action,
      })),
    ),
    links: [
      links.map((row) => ({
        ...row,
        pairs: new Set(row.pairs.map((pair) => (row.isOneWay ? pair : new Set(pair)))),
      })),
    ],
    clientLinks: [clientLinks.map((row) => ({ ...row, nodes: new Set(row.nodes) }))],
    settings: [Object.fromEntries(Object.entries(rest).filter(([key]) => !IGNORED.has(key)))],
  };
  return Object.entries(lists).flatMap(([list, rows = []]) =>
    rows.map((row) => ({ parts: [list, writer.write(row, ROW_KINDS[list])] })),
  );
}

/** The kinds of things that the texts in a field can name. A queue and its exchange often share their name. */
function listKinds(key: string, row: ScenarioFields): readonly RenamableKind[] {
  if (/^(?:kind|verb|type|x-queue-type|code)$/.test(key)) return [];
  if (/^routingKeys?$/.test(key)) return (row['exchange'] ?? row['source'] ?? '') === '' ? ['queue'] : [];
  if (key === 'destination') return [row['destinationType'] === 'exchange' ? 'exchange' : 'queue'];
  if (/exchange$|^source$/.test(key)) return ['exchange'];
  if (/queues?$/i.test(key)) return ['queue'];
  return key === 'policy' ? ['policy'] : NAME_KINDS;
}

class TermWriter {
  constructor(private readonly names: RenamableNames) {}

  write(
    value: unknown,
    rowKind?: RenamableKind,
    kinds: readonly RenamableKind[] = NAME_KINDS,
  ): StructureTerm {
    if (typeof value === 'string') return this.findName(value, kinds) ?? this.writeWords(value, kinds);
    if (typeof value !== 'object' || value === null) return String(value);
    if (Symbol.iterator in value) {
      const parts = [...(value as Iterable<unknown>)].map((each) => this.write(each, undefined, kinds));
      return value instanceof Set ? { parts, isSet: true } : joinTerms(parts);
    }
    const row = value as ScenarioFields;
    const writeField = (key: string): StructureTerm => {
      if (key === 'pattern' && rowKind === 'policy') return this.writeMatches(row[key] as string);
      return this.write(row[key], undefined, key === 'name' && rowKind ? [rowKind] : listKinds(key, row));
    };
    const keys = Object.keys(row).filter((key) => !IGNORED_WITHIN.has(key));
    return joinTerms(keys.toSorted().flatMap((key) => [JSON.stringify(key), writeField(key)]));
  }

  private findName(text: string, kinds: readonly RenamableKind[]): StructureTerm | null {
    const parts = kinds
      .filter((kind) => this.names[kind].has(text))
      .flatMap((kind) => [kind, { name: `${kind} ${text}` }]);
    return parts.length === 0 ? null : { parts };
  }

  private writeWords(text: string, kinds: readonly RenamableKind[]): StructureTerm {
    return joinTerms(
      text.split(SEPARATORS).map((word) => this.findName(word, kinds) ?? JSON.stringify(word)),
    );
  }

  /** A pattern stands for what it matches, including the names that the broker gives. */
  private writeMatches(text: string): StructureTerm {
    const pattern = compilePattern(text);
    const select = (names: Iterable<string>) => [...names].filter((name) => pattern.matches(name));
    const own = (['queue', 'exchange'] as const).flatMap((kind) =>
      select(this.names[kind]).map((name) => this.findName(name, [kind])!),
    );
    return { parts: [...own, ...select([...predeclaredExchanges, 'amq.gen-'])], isSet: true };
  }
}

/** Parts without names become one text, which no round of the refinement has to visit again. */
function joinTerms(parts: readonly StructureTerm[]): StructureTerm {
  return parts.every((part) => typeof part === 'string') ? `(${parts.join()})` : { parts };
}
