/** Encodes a message of the simulation as a content header frame and body frames. */
import type { BasicMessage } from '../../../rabbitmq/broker/amqp/basic-message.ts';
import { ClientContent, writeSimulated } from './content.ts';
import { encodeBodyFrames, encodeFrame, FrameType } from './frames.ts';

export const BASIC_CLASS = 60;

interface Encoding {
  readonly channel: number;
  readonly payloadMax: number;
  /** The Unix time at which the run began. */
  readonly epochSeconds: number;
  /** The `message_id` for a message of a simulated publisher, which has no content of its own. */
  readonly simulatedId: () => string;
}

export function encodeMessageFrames(
  { properties, bodyBytes }: BasicMessage,
  { channel, payloadMax, epochSeconds, simulatedId }: Encoding,
): readonly Buffer[] {
  const content = properties.content instanceof ClientContent ? properties.content : undefined;
  const body = content?.body ?? Buffer.alloc(bodyBytes);
  const header = encodeFrame(FrameType.header, channel, (writer) => {
    writer.short(BASIC_CLASS);
    writer.short(0);
    writer.longlong(body.length);
    if (content === undefined) writeSimulated(writer, properties, simulatedId(), epochSeconds);
    else content.write(writer, properties, epochSeconds);
  });
  return [header, ...encodeBodyFrames(channel, body, payloadMax)];
}
