/** Declares types of journal records. A field has the same type in all of them. */
import type { Rule } from '../../catalog/rules/registry.ts';
import type { HeardFields } from '../../kernel/heard-record.ts';
import { recordType, type FieldType, type RecordType } from '../../kernel/record-type.ts';
import type {
  OfKind,
  PlainNumber,
  RecordedMessage,
  RecordNumber,
  TextId,
} from '../../kernel/record-values.ts';
import type { ClientName, LinkName, NodeName, ProxyName, QueueId, WorkloadName, PeerName } from './names.ts';

/** The fields that are not names. */
const fieldTypes = {
  message: 'message',
  cause: 'message',
  elapsed: 'us',
  duration: 'us',
  delay: 'us',
  latency: 'us',
  autoAck: 'flag',
  durable: 'flag',
  emptied: 'flag',
  follower: 'flag',
  kept: 'flag',
  poison: 'flag',
  redelivered: 'flag',
  requeue: 'flag',
  synchronised: 'flag',
  because: 'record',
  ended: 'record',
  explains: 'record',
  fault: 'record',
  forced: 'record',
  leadership: 'record',
  within: 'record',
  acquired: 'int',
  attempt: 'int',
  bytes: 'int',
  code: 'int',
  delegate: 'int',
  exit: 'int',
  expected: 'int',
  failed: 'int',
  highest: 'int',
  late: 'int',
  line: 'int',
  messages: 'int',
  offset: 'int',
  ready: 'int',
  receivers: 'int',
  retriesLeft: 'int',
  rounds: 'int',
  rule: 'int',
  stride: 'int',
  term: 'int',
  unacknowledged: 'int',
  usedBytes: 'int',
} as const satisfies Readonly<Record<string, FieldType>>;

type RecordFieldTypes = typeof fieldTypes;

type TypeOfField<Field> = Field extends keyof RecordFieldTypes ? RecordFieldTypes[Field] : 'name';

/** The words of a text that are separated by single spaces. */
type SplitWords<Text extends string> = Text extends `${infer First} ${infer Rest}`
  ? First | SplitWords<Rest>
  : Text;

/** The types of the fields that are named in this text. */
type TypesOf<Fields extends string> = { readonly [Field in SplitWords<Fields>]: TypeOfField<Field> };

/** A record with at least these fields, as listeners get it, such as `HeardRecord<'queue node'>`. */
export type HeardRecord<Fields extends string> = HeardFields<TypesOf<Fields>>;

/** What is written into the fields that take more than any text or any number. */
interface ValuesByField {
  /** Empty for none. */
  readonly queue: QueueId | '';
  readonly from: QueueId;
  readonly node: NodeName;
  readonly peer: PeerName;
  readonly leader: NodeName;
  readonly winner: PeerName;
  readonly by: NodeName;
  readonly of: PeerName;
  readonly server: NodeName;
  readonly client: ClientName;
  readonly link: LinkName;
  readonly proxy: ProxyName;
  readonly resource: 'memory' | 'disk';
  /** Listeners and the trace get the rule's index in the registry. */
  readonly rule: Rule;
}

interface ValuesByType {
  readonly message: RecordedMessage;
  readonly us: PlainNumber;
  readonly int: PlainNumber;
  readonly record: RecordNumber;
  readonly flag: boolean;
  readonly name: OfKind<string, 'text'>;
}

/** A record about a message has the client in `workload`, unless it has a field for each. */
interface WorkloadValue<Names> {
  readonly workload: 'message' extends Names
    ? 'client' extends Names
      ? WorkloadName
      : ClientName
    : WorkloadName;
}

/** The value of a field: as the record type says in `Own`, or else by the field's name, or else by its type. */
type ValueOfField<Field, Names, Own> = Field extends keyof Own
  ? Own[Field]
  : Field extends keyof ValuesByField | 'workload'
    ? (ValuesByField & WorkloadValue<Names>)[Field]
    : ValuesByType[TypeOfField<Field>];

/** A text can also be written as its number. */
type OrTextId<Value> = [Value] extends [string] ? Value | TextId<Value> : Value;

/** The fields as `journal.record` takes them. All are required. */
type WrittenFields<Names extends string, Own> = {
  readonly [Field in Names as TypeOfField<Field> extends 'us' ? `${Field}Us` : Field]: OrTextId<
    ValueOfField<Field, Names, Own>
  >;
};

type SlotsOfValue<Value> = [Value] extends [RecordedMessage]
  ? [publisher: number, sequence: PlainNumber]
  : [Value] extends [boolean]
    ? [0 | 1]
    : [Extract<OrTextId<Value>, number>];

/** The numbers of the fields, in their order. */
type WrittenSlots<Fields extends string, Names, Own> = Fields extends `${infer First} ${infer Rest}`
  ? [...SlotsOfValue<ValueOfField<First, Names, Own>>, ...WrittenSlots<Rest, Names, Own>]
  : SlotsOfValue<ValueOfField<Fields, Names, Own>>;

/** Tells the compiler what some fields of one record type take, such as `takes<{ reason: PeerLoss }>()`. */
export function takes<Own>(): Own | undefined {
  return undefined;
}

/** A type of record. `fields` are names, separated by spaces. `_own` comes from `takes`. */
export function record<const Fields extends string, Own = unknown>(
  name: string,
  fields: Fields,
  _own?: Own & Record<Exclude<keyof Own, SplitWords<Fields>>, never>,
): RecordType<
  HeardRecord<Fields>,
  WrittenFields<SplitWords<Fields>, Own>,
  WrittenSlots<Fields, SplitWords<Fields>, Own>
> {
  const known: Readonly<Record<string, FieldType>> = fieldTypes;
  const types = fields.split(' ').map((field) => [field, known[field] ?? 'name'] as const);
  return recordType(name, Object.fromEntries(types) as TypesOf<Fields>) as never;
}
