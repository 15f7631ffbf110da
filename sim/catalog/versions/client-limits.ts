/** The largest message bodies that client libraries accept by default (CLI-36). */

export interface InboundBodyLimit {
  readonly bytes: number;
  /** The name under which applications change it. */
  readonly setting: string;
}

const MIB = 1_048_576;

// Source: https://github.com/rabbitmq/rabbitmq-java-client/pull/1063, the fix for CVE-2023-46120. A body of exactly
// 64 MiB is refused too.
const JAVA: InboundBodyLimit = { bytes: 64 * MIB - 1, setting: 'maxInboundMessageBodySize' };

const SPRING: InboundBodyLimit = { ...JAVA, setting: 'max-inbound-message-body-size' };

// Source: `DefaultMaxInboundMessageBodySize` in ConnectionFactory.cs of rabbitmq/rabbitmq-dotnet-client.
const DOTNET: InboundBodyLimit = { bytes: 64 * MIB, setting: 'MaxInboundMessageBodySize' };

/** By the name of the library. None is known for the others. */
export const INBOUND_BODY_LIMITS: Readonly<Record<string, InboundBodyLimit>> = {
  java: JAVA,
  spring: SPRING,
  'spring-3': SPRING,
  dotnet: DOTNET,
  'dotnet-7.0': DOTNET,
  masstransit: DOTNET,
};
