/** Reads the declarations, publishers and consumers of one client library from the calls in one file. */
import { groupBy } from '../../../kernel/get-or-insert.ts';
import type {
  AppBinding,
  AppConsumer,
  Application,
  AppPublisher,
  AppQueue,
  QueueName,
  Stated,
} from '../application-facts.ts';
import {
  addArgumentOptions,
  type FieldSet,
  findField,
  mergeFields,
  nameArguments,
  readFields,
  readTable,
} from './arguments.ts';
import type { MissingEvidence } from '../value-origin.ts';
import type { Codebase } from './codebase.ts';
import { exempt } from './exemptions.ts';
import type { Construction, Expression } from './expressions.ts';
import type { AdviceTopic, CallShape, ClientLibrary, Meaning } from './libraries.ts';
import { describeName, toKey, toQueueName } from './names.ts';
import type { SourceFile } from './source-file.ts';
import { createBinding } from './bindings.ts';

interface LibraryCall {
  readonly call: Construction;
  readonly shape: CallShape;
  readonly given: FieldSet;
}

const DIRECT_REPLY = 'amq.rabbitmq.reply-to';
const PERSISTENT_MODE = 2;
const CHANNEL_NAME = /(?:^|[._])(?:ch|chan|model)\d*$|channel\w*$/i;
/** The ways to get the name from the result of a declaration. */
const NAME_OF_RESULT = /\.(?:Name|QueueName|(?:method\.)?queue)$/;
const REPLY_ADDRESS = /reply_?to(?:_?(?:queue|address|name))*$/i;
const UNKNOWN_QUEUE =
  'This consumer was not judged, because its queue may be the temporary one that the file declares.';
const EARLY_ACK =
  'Cannot tell whether this handler acknowledges before its work. If it does, a crash loses that work, and no prefetch limits it.';

export class CallReader {
  /** The queues that the file asks replies to be sent to. */
  readonly replyQueues: readonly QueueName[];
  readonly temporaryQueues: readonly QueueName[];
  /** What the methods have left unjudged so far. */
  readonly exemptions: MissingEvidence[] = [];
  private readonly calls: ReadonlyMap<CallShape['role'], readonly LibraryCall[]>;

  constructor(
    private readonly library: ClientLibrary,
    readonly source: SourceFile,
    private readonly codebase: Codebase,
    private readonly hasLookalike: boolean,
  ) {
    const calls = source.constructions.flatMap((call) => {
      const shape = this.findShape(call);
      if (shape === undefined) return [];
      const named = nameArguments(call, shape.parameters);
      return { call, shape, given: mergeFields(named, this.readOptions(findField(named, 'options'))) };
    });
    this.calls = groupBy(calls, ({ shape }) => shape.role);
    this.temporaryQueues = this.select('declare')
      .filter((each) => this.isTemporary(each))
      .map((each) => this.readName(each, 'queue'));
    this.replyQueues = this.select('publish')
      .map((each) => ({ ...each, given: this.readMessage(each) }))
      .flatMap((each) => (this.asksForReply(each.given) ? this.readName(each, 'replyTo') : []));
  }

  select(role: CallShape['role']): readonly LibraryCall[] {
    return this.calls.get(role) ?? [];
  }

  /** True if the file binds a queue to this exchange. */
  bindsTo({ text, isLiteral }: QueueName): boolean {
    const isIt = (argument: Expression): boolean => {
      const value = this.source.resolve(argument);
      return value.kind === 'literal' && value.value === text;
    };
    return (
      isLiteral &&
      text !== '' &&
      this.source.constructions.some(
        ({ name, positional, fields }) =>
          /bind/i.test(name) && [...positional, ...fields.values()].some(isIt),
      )
    );
  }

  readExchangeTypes(): readonly (readonly [exchange: string, type: string])[] {
    return this.select('exchange')
      .filter((each) => this.readFlag(each, 'passive', 'durable')?.value !== true)
      .map((each) => [this.readName(each, 'exchange').text, this.readName(each, 'exchangeType').text]);
  }

  readBindings(types: ReadonlyMap<string, string>): readonly (AppBinding & { readonly queue: string })[] {
    return this.select('bind').flatMap((each) => {
      const queue = toKey(this.readName(each, 'queue'));
      const exchange = this.readLiteral(each, 'exchange');
      // The libraries differ in what an omitted key means.
      const key = findField(each.given, 'routingKey') && this.readLiteral(each, 'routingKey');
      return createBinding(exchange, types.get(exchange ?? ''), key).map((binding) => ({
        ...binding,
        queue,
      }));
    });
  }

  private readLiteral(call: LibraryCall, meaning: Meaning): string | undefined {
    const { text, isLiteral } = this.readName(call, meaning);
    return isLiteral ? text : undefined;
  }

  private isTemporary(declaration: LibraryCall): boolean {
    return (
      this.readName(declaration, 'queue').text === '' ||
      this.readFlag(declaration, 'exclusive', 'durable')?.value === true
    );
  }

  readQueues(otherReplyQueues: readonly QueueName[]): readonly AppQueue[] {
    const replyQueues = [...otherReplyQueues, ...this.replyQueues];
    return this.select('declare')
      .filter((each) => !this.isTemporary(each) && this.readFlag(each, 'passive', 'durable')?.value !== true)
      .map((each) => {
        const table = addArgumentOptions(
          this.readFields(findField(each.given, 'arguments')),
          each.given,
          this.library,
        );
        const name = this.readName(each, 'queue');
        const durable = this.readFlag(each, 'durable', 'durable');
        const isPerClient = !name.isLiteral && durable?.value === false && table.fields.has('x-expires');
        // The name of a reply queue is often handed from one function to another.
        const isForReplies = replyQueues.some(
          (other) =>
            (toKey(other) === toKey(name) && durable?.value !== true) ||
            (other.text === name.text && durable?.value === false),
        );
        const keepsNothing =
          this.isZero(table.fields.get('x-message-ttl')) && !table.fields.has('x-dead-letter-exchange');
        if (isForReplies) this.exempt(each, 'this queue, because it is a reply_to address');
        else if (isPerClient)
          this.exempt(
            each,
            'this queue, because its computed name and x-expires suggest that it serves one client',
          );
        else if (keepsNothing) this.exempt(each, 'this queue, because its message TTL is 0');
        return {
          name,
          location: this.source.locate(each.call),
          durable,
          autoDelete: this.readFlag(each, 'autoDelete', 'autoDelete'),
          ...readTable(this.source, table),
          isShortLived: isForReplies || isPerClient || keepsNothing,
          mayBeExclusive: this.readFlag(each, 'exclusive', 'durable') === null,
        };
      });
  }

  /** A caller notices a lost request or reply by its timeout, and nobody waits for a message that expires at once. */
  readPublishers(
    transient: ReadonlySet<string>,
    needsPersistence: (exchange: QueueName) => boolean,
  ): readonly AppPublisher[] {
    return this.select('publish').map((each) => {
      const all = this.readMessage(each);
      const key = findField(each.given, 'routingKey');
      const exchange = this.readName(each, 'exchange');
      const queue = exchange.text === '' ? this.readName(each, 'routingKey') : null;
      const client = { name: this.source.file, location: this.source.locate(each.call), queue: null };
      const reason = [
        this.asksForReply(all) && 'it sets reply_to, and a caller that times out notices a lost request',
        [key, key && this.source.resolve(key)].some((spelling) =>
          REPLY_ADDRESS.test(describeName(spelling)),
        ) && 'the name of its routing key suggests a reply',
        this.isZero(findField(all, 'expiration')) && 'its messages expire at once',
        queue !== null && transient.has(toKey(queue)) && 'its queue is temporary',
      ].find((text) => text !== false);
      if (reason !== undefined) {
        this.exempt(each, `the confirms and delivery mode of this publisher, because ${reason}`);
        return client;
      }
      const mustPersist = queue?.isLiteral === true || needsPersistence(exchange);
      if (!mustPersist)
        this.exempt(
          each,
          'the delivery mode of this publisher, because the code declares only temporary queues for it',
        );
      return {
        ...client,
        queue,
        exchange: this.readLiteral(each, 'exchange'),
        routingKey: this.readLiteral(each, 'routingKey'),
        confirms: this.findAbsence(each, this.library.confirms, 'confirms', false),
        ...(mustPersist && {
          persistent: this.readPersistence(each, all),
        }),
      };
    });
  }

  readConsumers(
    transient: ReadonlySet<string>,
    declared: readonly AppQueue[],
  ): Pick<Application, 'consumers' | 'unread'> {
    const known = new Set(declared.map(({ name }) => toKey(name)));
    const hasTemporary = this.temporaryQueues.length > 0 || declared.some(({ isShortLived }) => isShortLived);
    const unread: MissingEvidence[] = [];
    const consumers = this.select('consume').map((each): AppConsumer => {
      const queue = this.readName(each, 'queue');
      const client = { name: this.source.file, location: this.source.locate(each.call), queue: null };
      if (transient.has(toKey(queue)) || [DIRECT_REPLY, ''].includes(queue.text)) {
        this.exempt(each, 'this consumer, because its queue is unnamed, temporary or a reply address');
        return { ...client, mayHaveTemporaryQueue: true };
      }
      const autoAck = this.readFlag(each, 'autoAck', 'autoAck');
      if (hasTemporary && !queue.isLiteral && !known.has(toKey(queue))) {
        unread.push({ reason: UNKNOWN_QUEUE, location: client.location });
        return { ...client, mayHaveTemporaryQueue: true };
      }
      if (each.shape.polls === true) {
        const advice = `turn off the automatic acknowledgement in ${each.call.name}, and acknowledge after the work`;
        return { ...client, queue, polls: true, autoAck: autoAck && { ...autoAck, advice } };
      }
      const acknowledges =
        autoAck?.value === false ? this.findAbsence(each, this.library.settles, 'acknowledges', false) : null;
      const earlyAck = this.findEarlyAck(each);
      if (earlyAck !== undefined) unread.push({ reason: EARLY_ACK, location: this.source.locate(earlyAck) });
      // A prefetch would stop a consumer that never acknowledges, and does not limit one that does so first.
      const isLimitable = acknowledges === null && earlyAck === undefined;
      return {
        ...client,
        queue,
        autoAck,
        prefetch: isLimitable ? this.readPrefetch(each) : null,
        acknowledges,
      };
    });
    return { consumers, unread };
  }

  /** The calls that reject a message for good. Whether the others loop depends on conditions that are not read. */
  readRejections(): readonly { readonly call: Construction; readonly stated: Stated<true> }[] {
    return this.select('reject').flatMap((each) => {
      const { call } = each;
      if (this.readFlag(each, 'requeue', 'acknowledges')?.value !== false) {
        this.exempt(
          each,
          `this call of ${call.name}, which may requeue a message that always fails, or discard it`,
        );
        return [];
      }
      const evidence = `The call of ${call.name} rejects a message without requeueing it.`;
      return { call, stated: { value: true, location: this.source.locate(call), evidence, advice: '' } };
    });
  }

  private exempt({ call }: LibraryCall, reason: string): void {
    this.exemptions.push(exempt(reason, this.source.locate(call)));
  }

  /** An empty reply_to asks for nothing. */
  private asksForReply(message: FieldSet): boolean {
    const written = findField(message, 'replyTo');
    if (written === undefined) return false;
    const value = this.source.resolve(written);
    if (value.kind === 'literal') return typeof value.value === 'string' && value.value.trim() !== '';
    return !/^(?:string\.Empty|undefined)$/i.test(describeName(value));
  }

  /** The arguments of a publishing call, with the fields of its properties. */
  private readMessage({ given }: LibraryCall): FieldSet {
    return mergeFields(given, this.readFields(findField(given, 'properties')));
  }

  private isZero(written: Expression | undefined): boolean {
    const value = written && this.source.resolve(written);
    return value?.kind === 'literal' && String(value.value) === '0';
  }

  /** The acknowledgement in an inline handler, if it is the first of several calls. */
  private findEarlyAck({ call }: LibraryCall): Construction | undefined {
    const handler = call.positional.find((each) => each.kind === 'opaque');
    if (handler === undefined) return undefined;
    const [first, next] = this.source.constructions.filter(
      ({ offset }) => offset > handler.offset && offset < handler.endOffset,
    );
    return first?.name === this.library.settles[0] && next !== undefined && next.line > first!.line
      ? first
      : undefined;
  }

  private findShape({ name, receiver, positional, fields, isOpen }: Construction): CallShape | undefined {
    const hasExtra =
      this.library.extraArgument?.test([...fields.keys()].at(-1) ?? describeName(positional.at(-1))) === true;
    const count = positional.length + fields.size - Number(hasExtra);
    const shape = this.library.calls.find(
      ({ names, arity: [least, most] }) =>
        names.includes(name) && (isOpen || count >= least) && count <= most,
    );
    if (receiver === null || shape === undefined) return undefined;
    this.codebase.checkTime();
    // An application's wrapper often has the name of the method that it wraps.
    const isWrapped = this.codebase.parsed.some(({ definedNames }) => definedNames.has(name));
    if (shape.isAmbiguous !== true && !isWrapped) return shape;
    return CHANNEL_NAME.test(describeName(receiver)) || this.opensChannel(receiver) ? shape : undefined;
  }

  private opensChannel(receiver: Expression | null): boolean {
    const value = receiver && this.source.resolve(receiver);
    return value?.kind === 'construction' && this.library.opens.includes(value.name);
  }

  /** True if the file opens a channel for each of the two calls. */
  private usesOtherChannel(...calls: readonly [LibraryCall, LibraryCall]): boolean {
    const receivers = calls.map(({ call }) => call.receiver);
    if (!receivers.every((each) => this.opensChannel(each))) return false;
    const [one, other] = receivers.map((each) => this.source.resolve(each!).endOffset);
    return one !== other;
  }

  private readFields(expression: Expression | undefined): FieldSet {
    return readFields(this.source, expression, (call) => this.findShape(call) !== undefined);
  }

  private readOptions(expression: Expression | undefined): FieldSet {
    const { fields, isOpen } = this.readFields(expression);
    const { optionKeys, argumentOptions = {} } = this.library;
    const isRead = (key: string): boolean => optionKeys?.includes(key) !== false || key in argumentOptions;
    return { fields: new Map([...fields].filter(([key]) => isRead(key))), isOpen };
  }

  private state<Value>(value: Value, at: Expression, topic: AdviceTopic, evidence: string): Stated<Value> {
    const { advice, otherGeneration } = this.library;
    const isOther = otherGeneration?.identifiers.some((name) => this.source.identifiers.has(name)) === true;
    const own = (isOther ? otherGeneration.advice[topic] : undefined) ?? advice[topic];
    return { value, location: this.source.locate(at), evidence, advice: own };
  }

  private readFlag(
    { call, given }: LibraryCall,
    meaning: Meaning,
    topic: AdviceTopic,
  ): Stated<boolean> | null {
    const written = findField(given, meaning);
    if (written === undefined) {
      const usual = this.library.defaults[meaning];
      if (given.isOpen || typeof usual !== 'boolean') return null;
      return this.state(
        usual,
        call,
        topic,
        `The call of ${call.name} does not set ${meaning}, which is ${usual} by default in ${this.library.name}.`,
      );
    }
    const value = this.source.resolve(written);
    if (value.kind !== 'literal' || typeof value.value !== 'boolean') return null;
    return this.state(
      value.value,
      value,
      topic,
      `The call of ${call.name} sets ${meaning} to ${value.value}.`,
    );
  }

  private readName({ given }: LibraryCall, meaning: Meaning): QueueName {
    const written = findField(given, meaning);
    if (written === undefined)
      return given.isOpen
        ? toQueueName(this.source, undefined)
        : { text: String(this.library.defaults[meaning] ?? ''), isLiteral: true };
    const value = this.source.resolve(written);
    if (value.kind === 'literal') return { text: String(value.value ?? ''), isLiteral: true };
    if (/^string\.Empty$/i.test(describeName(value))) return { text: '', isLiteral: true };
    let result =
      value.kind === 'name'
        ? this.source.resolve({ ...value, path: value.path.replace(NAME_OF_RESULT, '') })
        : value;
    while (result.kind === 'construction') {
      const { offset, name, receiver } = result;
      const declaration = this.select('declare').find(
        ({ call }) => call.offset === offset && call.name === name,
      );
      if (declaration !== undefined && declaration.given !== given)
        return this.readName(declaration, 'queue');
      if (receiver === null) break;
      result = this.source.resolve(receiver);
    }
    return toQueueName(this.source, written);
  }

  private readPersistence({ call, given }: LibraryCall, all: FieldSet): Stated<boolean> | null {
    const properties = findField(given, 'properties');
    const flag = findField(all, 'persistent') ?? findField(all, 'deliveryMode');
    const constant = properties && this.source.resolve(properties);
    const isConstant = constant?.kind === 'name' && /\bMessageProperties\.[A-Z_]+$/.test(constant.path);
    const written = isConstant ? constant : flag && this.source.resolve(flag);
    if (written === undefined) {
      // An overload that takes an address has its properties where the others have the routing key.
      const key = findField(given, 'routingKey');
      if (all.isOpen || this.hasLookalike || /prop/i.test(describeName(key).split('.').at(-1)!)) return null;
      return this.state(
        false,
        call,
        'persistent',
        `The call of ${call.name} sets no delivery mode, so its messages are transient.`,
      );
    }
    const isPersistent = isConstant ? describeName(written).includes('PERSISTENT') : interpretMode(written);
    return isPersistent === null
      ? null
      : this.state(
          isPersistent,
          written,
          'persistent',
          `The call of ${call.name} publishes ${isPersistent ? 'persistent' : 'transient'} messages.`,
        );
  }

  private readPrefetch(consume: LibraryCall): Stated<number> | null {
    const names = this.library.calls.flatMap((shape) => (shape.role === 'prefetch' ? shape.names : []));
    const own = this.select('prefetch');
    const [only, another] = own;
    if (own.length > 0 && own.every((each) => this.usesOtherChannel(each, consume))) return null;
    // Only a prefetch for the whole channel reaches a consumer that has started.
    const isLate = (each: LibraryCall): boolean =>
      this.source.precedes(consume.call, each.call) &&
      (findField(each.given, 'global') === undefined ||
        this.readFlag(each, 'global', 'prefetch')?.value === false);
    if (only !== undefined && own.every(isLate)) {
      const evidence = `The call of ${only.call.name} comes after ${consume.call.name}, and only applies to new consumers.`;
      const isAlone = this.listCallers(consume, names).length <= 1;
      return isAlone ? this.state(0, consume.call, 'prefetch', evidence) : null;
    }
    const written = only && another === undefined ? findField(only.given, 'prefetch') : undefined;
    const value = written && this.source.resolve(written);
    if (value?.kind === 'literal' && typeof value.value === 'number')
      return this.state(
        value.value,
        value,
        'prefetch',
        `The call of ${only!.call.name} sets a prefetch of ${value.value}.`,
      );
    return this.findAbsence(consume, names, 'prefetch', 0);
  }

  /** The files that may call one of these methods on the channel of this call. */
  private listCallers({ call: { receiver } }: LibraryCall, methods: readonly string[]): readonly string[] {
    const { source, library, codebase } = this;
    const users = codebase.findUsers(methods, library.grammars, (other) =>
      callsChannel(other, methods, library),
    );
    if (!this.opensChannel(receiver)) return users;
    const isPrivate =
      receiver?.kind === 'name' &&
      !receiver.path.includes('.') &&
      source.findUses(receiver, 'argument').length === 0;
    return users.filter((file) =>
      isPrivate ? file === source.file : codebase.sharesModule(file, source.file),
    );
  }

  /** States `value` if no code that can reach the call's channel calls any of these methods. */
  private findAbsence<Value>(
    each: LibraryCall,
    methods: readonly string[],
    topic: AdviceTopic,
    value: Value,
  ): Stated<Value> | null {
    const { library, codebase } = this;
    // A delivery can be handed to any other file, so only the whole code base shows that none settles it.
    const isEverywhere = topic === 'acknowledges';
    const callers = isEverywhere
      ? codebase.findUsers(methods, library.grammars)
      : this.listCallers(each, methods);
    const isOwn = !isEverywhere && this.opensChannel(each.call.receiver);
    if (callers.length > 0 || (this.hasLookalike && !isOwn)) return null;
    const evidence = `No code that can reach this channel calls ${methods[0]} of ${library.name}.`;
    return this.state(value, each.call, topic, evidence);
  }
}

/** Other code has methods whose name is a single word, such as `Confirm`, so their call has to fit a channel. */
function callsChannel(source: SourceFile, methods: readonly string[], library: ClientLibrary): boolean {
  const isDistinctive = (method: string): boolean => /_|.[A-Z]/.test(method);
  if (methods.some((method) => isDistinctive(method) && source.identifiers.has(method))) return true;
  const importsLibrary = source.imports.some((text) => library.module.test(text));
  return source.constructions.some(({ name, receiver, positional: [first] }) => {
    if (!methods.includes(name) || receiver === null || first === undefined) return false;
    const value = source.resolve(first);
    if (value.kind === 'literal') return typeof value.value !== 'string';
    return importsLibrary || CHANNEL_NAME.test(describeName(receiver));
  });
}

/** True for a persistent delivery mode; null if it cannot be determined. */
function interpretMode(mode: Expression): boolean | null {
  if (mode.kind === 'literal') return mode.value === true || mode.value === PERSISTENT_MODE;
  const constant = /\.(persistent|transient)(?:_delivery_mode|\.value)?$/i.exec(describeName(mode))?.[1];
  // A member in lower case is the application's own setting.
  return constant === undefined || constant === constant.toLowerCase() ? null : /^p/i.test(constant);
}
