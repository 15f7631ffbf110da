/** The handshake of a real client: who it is, and the limits that it agrees on with its node. */
import type { ClientMethod, ConnectionMethodFromServer } from '../../../rabbitmq/broker/amqp/methods.ts';
import type { ClientRecorder } from '../../adapters/broker/client-recorder.ts';
import type { SimulatedNode } from '../../adapters/broker/simulated-node.ts';
import { maskUrlPasswords } from '../../../scenario/redaction/secret-mask.ts';
import { getVersion, parseMinorVersion } from '../../../catalog/versions/versions.ts';
import { FRAME_OVERHEAD_BYTES } from '../protocol/frames.ts';
import type { GivenFields, WireMethod } from '../protocol/methods.ts';
import type { ClientIdentities, ClientIdentity } from './clients.ts';
import { DEFAULT_LOGIN, type Login, parseLogin, readProduct, buildServerProperties } from './handshake.ts';
import { identifyLibrary } from './libraries.ts';

/** The largest frame size that the server offers to clients. */
export const FRAME_MAX = 131_072;

/** What a handshake needs of the cluster that the client connects to. */
export interface NegotiationHost {
  readonly clusterName: string;
  readonly identities: ClientIdentities;
  /** The speed of the virtual clock, as a multiple of the clients' clock. */
  readonly speed: number;
  accepts(login: Login): boolean;
}

export class Negotiation {
  /** Undefined until the client has sent `connection.start-ok`. */
  identity: ClientIdentity | undefined;
  user = '';
  clientProperties: Readonly<Record<string, unknown>> = {};
  channelMax = 0;
  heartbeatUs = 0;
  private frameMaxBytes = FRAME_MAX;

  constructor(
    private readonly cluster: NegotiationHost,
    private readonly node: SimulatedNode,
    private readonly recorder: ClientRecorder,
  ) {}

  get payloadMax(): number {
    return this.frameMaxBytes - FRAME_OVERHEAD_BYTES;
  }

  private get hasAnonymousLogin(): boolean {
    return getVersion(parseMinorVersion(this.node.release)).hasAnonymousLogin;
  }

  /** True if the client has announced this capability. */
  supports(capability: string): boolean {
    const { capabilities } = this.clientProperties;
    return (capabilities as Readonly<Record<string, unknown>> | undefined)?.[capability] === true;
  }

  start(): GivenFields<'connection.start'> {
    return {
      versionMinor: 9,
      mechanisms: this.hasAnonymousLogin ? 'ANONYMOUS PLAIN AMQPLAIN' : 'PLAIN AMQPLAIN',
      locales: 'en_US',
      serverProperties: buildServerProperties(this.node.release, this.cluster.clusterName),
    };
  }

  /** Returns the method for the node; null if the client uses an unsupported mechanism. */
  startOk({
    clientProperties,
    mechanism,
    response,
  }: WireMethod & { type: 'connection.start-ok' }): ClientMethod | null {
    this.clientProperties = clientProperties;
    const { connection_name: name } = clientProperties;
    this.identity = this.cluster.identities.enter(
      // Some applications name a connection after its URL.
      typeof name === 'string' ? maskUrlPasswords(name) : undefined,
      readProduct(clientProperties),
    );
    this.recorder.nameClient(this.identity.name);
    this.identity.habits.library = identifyLibrary(clientProperties).name;
    const login =
      mechanism === 'ANONYMOUS' && this.hasAnonymousLogin ? DEFAULT_LOGIN : parseLogin(mechanism, response);
    if (login === null) return null;
    this.user = login.user;
    return {
      type: 'connection.start-ok',
      // The engine knows users without their passwords. A wrong password is passed on as an unknown user, which the
      // engine refuses in the same way.
      user: this.cluster.accepts(login) ? login.user : `${login.user}\u0000`,
      consumerCancelNotify: this.supports('consumer_cancel_notify'),
      connectionBlocked: this.supports('connection.blocked'),
    };
  }

  tune({
    channelMax,
    heartbeatUs,
  }: ConnectionMethodFromServer & { type: 'connection.tune' }): GivenFields<'connection.tune'> {
    this.channelMax = channelMax;
    // The heartbeat timeout is in the client's time, which does not run faster.
    return {
      channelMax,
      frameMax: FRAME_MAX,
      heartbeat: Math.ceil(heartbeatUs / 1_000_000 / this.cluster.speed),
    };
  }

  /** Returns the method for the node; null if the client asks for more than the server offered. */
  tuneOk({
    channelMax,
    frameMax,
    heartbeat,
  }: WireMethod & { type: 'connection.tune-ok' }): ClientMethod | null {
    if (exceeds(frameMax, FRAME_MAX) || exceeds(channelMax, this.channelMax)) return null;
    this.frameMaxBytes = frameMax;
    this.channelMax = channelMax;
    this.heartbeatUs = heartbeat * 1_000_000 * this.cluster.speed;
    return { type: 'connection.tune-ok', channelMax, heartbeatUs: this.heartbeatUs, frameMaxBytes: frameMax };
  }
}

/** 0 means unlimited. */
function exceeds(asked: number, offered: number): boolean {
  return offered > 0 && (asked === 0 || asked > offered);
}
