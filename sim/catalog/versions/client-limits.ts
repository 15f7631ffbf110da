/** Default limits of client libraries that the model does not enforce. A run that exceeds one gets a caveat. */

/** The size from which a library refuses a delivery, and closes the connection. */
export interface InboundBodyLimit {
  readonly bytes: number;
  /** The releases that have this default, as the subject of a sentence. */
  readonly releases: string;
  /** The name under which applications change it. */
  readonly setting: string;
}

const MIB = 1_048_576;

// Source: https://github.com/rabbitmq/rabbitmq-java-client/pull/1063, the fix for CVE-2023-46120.
const JAVA: InboundBodyLimit = {
  bytes: 64 * MIB,
  releases: 'the Java client since 5.18',
  setting: 'maxInboundMessageBodySize',
};

const SPRING: InboundBodyLimit = { ...JAVA, setting: 'max-inbound-message-body-size' };

// Source: `DefaultMaxInboundMessageBodySize` in ConnectionFactory.cs of rabbitmq/rabbitmq-dotnet-client.
const DOTNET: InboundBodyLimit = {
  bytes: 64 * MIB,
  releases: 'the current .NET client',
  setting: 'MaxInboundMessageBodySize',
};

/** By the name of the library. None is known for the others. */
export const INBOUND_BODY_LIMITS: Readonly<Record<string, InboundBodyLimit>> = {
  java: JAVA,
  spring: SPRING,
  'spring-3': SPRING,
  dotnet: DOTNET,
  'dotnet-7.0': DOTNET,
  masstransit: DOTNET,
};
