/**
 * The identities of real clients. A client has the name that its connections give themselves: `connection_name`, or
 * the client ID of MQTT. Its messages are numbered under this name, whichever connection they use. While a publisher
 * has no confirm for a message, another publish with the same id counts as the same message, sent again.
 */

export interface PublishedMessage {
  /** The message's number among the messages of the client, from 1. */
  readonly sequence: number;
  readonly messageId: string | undefined;
  /** The number of times that the client has published the message. */
  attempts: number;
}

/** The largest number of unconfirmed messages whose ids are remembered. Older ids are forgotten. */
const REMEMBERED_MAX = 10_000;

/** The habits of a client that decide how much of its work a failure costs. */
export interface Habits {
  /** The name of its library: `pika`. */
  library: string;
  speaksMqtt: boolean;
  usesConfirms: boolean;
  /** The client publishes messages that end with their node, if their queue is classic. */
  publishesTransient: boolean;
  /** The client consumes with automatic acknowledgement from a queue that others know, too. */
  acksAutomatically: boolean;
  /** The client lost or ended a connection while it did so. Then nobody knows what it has finished. */
  leftUnfinished: boolean;
}

export class ClientIdentity {
  readonly habits: Habits = {
    library: '',
    speaksMqtt: false,
    usesConfirms: false,
    publishesTransient: false,
    acksAutomatically: false,
    leftUnfinished: false,
  };
  /** What the client has asked for that the run does not reflect, in a sentence each. */
  readonly caveats = new Set<string>();
  /** The number of connections that have the name now. */
  connections = 0;
  private published = 0;
  private readonly unconfirmed = new Map<string, PublishedMessage>();

  constructor(readonly name: string) {}

  publish(messageId: string | undefined): PublishedMessage {
    const known = messageId === undefined ? undefined : this.unconfirmed.get(messageId);
    if (known !== undefined) {
      known.attempts += 1;
      return known;
    }
    this.published += 1;
    const message = { sequence: this.published, messageId, attempts: 1 };
    if (messageId !== undefined) {
      this.unconfirmed.set(messageId, message);
      if (this.unconfirmed.size > REMEMBERED_MAX)
        this.unconfirmed.delete(this.unconfirmed.keys().next().value!);
    }
    return message;
  }

  confirmed({ messageId }: PublishedMessage): void {
    if (messageId !== undefined) this.unconfirmed.delete(messageId);
  }
}

export class ClientIdentities {
  private readonly identities = new Map<string, ClientIdentity>();

  /** `taken` has the names of simulated clients. */
  constructor(private readonly taken: ReadonlySet<string>) {}

  /** Without a name, the client is called after its product, with a number if that name is in use. */
  enter(name: string | undefined, product: string): ClientIdentity {
    const identity = name === undefined || name === '' ? this.unnamed(product) : this.find(name);
    identity.connections += 1;
    return identity;
  }

  /** The identity with this name. It needs no connection. */
  find(name: string): ClientIdentity {
    return this.named(this.free(name));
  }

  /** A name that no simulated client has: a real client with the name of a simulated client gets an apostrophe. */
  private free(name: string): string {
    return this.taken.has(name) ? this.free(`${name}'`) : name;
  }

  private unnamed(product: string): ClientIdentity {
    const words = product.toLowerCase().match(/[a-z][\w-]*/g) ?? [];
    const base = words.find((word) => !GENERAL_WORDS.has(word)) ?? 'client';
    for (let number = 1; ; number += 1) {
      const identity = this.named(this.free(number === 1 ? base : `${base}.${number}`));
      if (identity.connections === 0) return identity;
    }
  }

  all(): Iterable<ClientIdentity> {
    return this.identities.values();
  }

  private named(name: string): ClientIdentity {
    let identity = this.identities.get(name);
    if (identity === undefined) {
      identity = new ClientIdentity(name);
      this.identities.set(name, identity);
    }
    return identity;
  }
}

/** Words in product names that do not tell one library from another. */
const GENERAL_WORDS: ReadonlySet<string> = new Set([
  'https',
  'http',
  'github',
  'com',
  'rabbitmq',
  'amqp',
  'the',
]);
