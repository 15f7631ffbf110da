/** Clients of the normalised scenario: a union that is distinguished by `kind`, with all defaults filled in. */
import type { HandlingClient } from '../catalog/clients/message-handling.ts';
import type { LibraryName } from '../clients/library.ts';
import type {
  ConsumeOptions,
  DeclareOptions,
  GetOptions,
  ProcessOptions,
  PublishOptions,
  ServicePublish,
} from '../clients/workload-options.ts';
import type { Duration } from './model-parts.ts';
import type { ProtocolOptions } from '../clients/protocols/protocol-options.ts';

export type Workload = WorkloadIdentity &
  (
    | ({ readonly kind: 'publish' } & PublishSpec)
    | ({ readonly kind: 'consume' } & ConsumeSpec)
    | ({ readonly kind: 'get' } & GetSpec)
    | ({ readonly kind: 'declare' } & DeclareSpec)
    | ({ readonly kind: 'service' } & ServiceSpec)
    | ({ readonly kind: 'rpc' } & RpcSpec)
  );

export interface WorkloadIdentity {
  readonly name: string;
  /** Number of independent clients. With more than one, the clients are called `name.1` and so on. */
  readonly count: number;
  /** True if `{n}` in the workload's texts stands for the number of each client; absent if it is plain text. */
  readonly numbered?: true;
  readonly zone?: string;
  readonly line: number;
}

export interface FrameworkUse {
  /** The value of `client`. */
  readonly name: HandlingClient;
  /** The name and the modelled version. */
  readonly title: string;
  /** False if the model follows the framework's source code, and was never compared with a run of it. */
  readonly wasRun: boolean;
  /** The settings that can affect messages, and are not modelled. */
  readonly ignored: readonly string[];
  /** The other settings that have no effect on a run. Absent if there are none. */
  readonly irrelevant?: readonly string[];
}

export interface ClientSpec extends ProcessOptions {
  /** Nodes and proxies, tried in turn: each attempt to connect uses the next one. Never empty. */
  readonly via: readonly ViaTarget[];
  readonly startUs: number;
  /** Time at which the client stops; null means that it runs until the drain. */
  readonly stopUs: number | null;
  /** Time between losing the connection and connecting again; null means that the client gives up. */
  readonly reconnectUs: number | null;
  /** Time limit for an attempt to connect; null means none. The library's limits if absent. */
  readonly connectionTimeoutUs?: number | null;
  /** Heartbeat that the client requests in connection.tune-ok; 0 means none. */
  readonly heartbeatUs: number;
  /** The client requests no heartbeat of its own and accepts the broker's. */
  readonly acceptsServerHeartbeat?: true;
  /** Largest frame that the client requests; the broker's value if absent. */
  readonly frameMaxBytes?: number;
  /** The protocol and its options; AMQP 0-9-1 if absent. The other fields then describe an equivalent client. */
  readonly protocol?: ProtocolOptions;
  /** Client library whose behaviour is simulated; the default client if absent. */
  readonly library?: Exclude<LibraryName, 'default'>;
  /** Framework on top of the library; none if absent. */
  readonly framework?: FrameworkUse;
  readonly user?: string;
  readonly vhost?: string;
  /** False for a client that does not understand a `basic.cancel` of the broker. */
  readonly consumerCancelNotify?: false;
}

export interface ViaTarget {
  readonly kind: 'node' | 'proxy' | 'service';
  readonly name: string;
}

export interface PublishSpec extends ClientSpec, PublishOptions {}

export interface ConsumeSpec extends ClientSpec, ConsumeOptions {
  /** Time to handle one message, or one batch. */
  readonly processingTime: Duration;
}

export interface GetSpec extends ClientSpec, GetOptions {}

export interface DeclareSpec extends ClientSpec, DeclareOptions {}

/** A service: it consumes, and publishes one message with the same headers for each handled message. */
export interface ServiceSpec extends ConsumeSpec {
  readonly publish: ServicePublish;
}

export interface RpcSpec extends ClientSpec {
  readonly role: 'client' | 'server';
  readonly queue: string;
  /** Number of requests per second. Null for a server, and for a client that waits for each reply. */
  readonly ratePerSecond: number | null;
  readonly messages: number | null;
  /** Time for which a client waits for a reply; null means no limit. */
  readonly timeoutUs: number | null;
  /** True for a client that gets its replies directly on its channel, without a queue. */
  readonly directReplyTo?: true;
  /** True for a server that acknowledges a request when its reply is confirmed. */
  readonly confirms?: true;
  readonly bodyBytes: number;
  readonly prefetch: number;
  /** The share of requests that a server rejects on every delivery; none if absent. */
  readonly poison?: number;
  /** As in `ApplicationOptions`. */
  readonly receiveTimeoutUs?: number;
  /** The number of requests that a server handles at once, 0 for no limit; one if absent. */
  readonly concurrency?: number;
  readonly processingTime: Duration;
}
