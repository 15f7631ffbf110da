/** The inputs of a live cluster from outside, as data. The same inputs at the same moments give the same run. */
import type { NodeQuestion } from '../adapters/broker/queries.ts';
import type { FieldValue } from '../../scenario/model.ts';
import type { ClientPacket } from './mqtt/client-packets.ts';
import type { Frame } from './protocol/frames.ts';

/** A row of `chaos` without its time. */
export interface WrittenStep {
  readonly [key: string]: FieldValue;
}

/** An input. Connections are numbered from 1, in the order in which clients connected. */
export type LiveInput =
  | {
      readonly kind: 'connect';
      readonly node: string;
      /** True: the client is the management plugin on the node itself. Absent: a client elsewhere. */
      readonly isPlugin?: true;
    }
  | { readonly kind: 'connect_mqtt'; readonly node: string }
  /** The client has sent `bytes` bytes, which complete these frames. */
  | {
      readonly kind: 'frames';
      readonly connection: number;
      readonly frames: readonly Frame[];
      readonly bytes: number;
    }
  /** The same for an MQTT client. */
  | {
      readonly kind: 'packets';
      readonly connection: number;
      readonly packets: readonly ClientPacket[];
      readonly bytes: number;
    }
  /** The client has stopped or continued reading from its socket. */
  | { readonly kind: 'reads'; readonly connection: number; readonly reads: boolean }
  | { readonly kind: 'closed'; readonly connection: number }
  | { readonly kind: 'step'; readonly step: WrittenStep }
  /** Closes a connection for an operator. */
  | { readonly kind: 'close'; readonly connection: number; readonly reason: string }
  /** Closes a channel with an error, as a broker does that has waited too long for an acknowledgement. */
  | {
      readonly kind: 'close_channel';
      readonly connection: number;
      readonly channel: number;
      readonly code: number;
      readonly reason: string;
    }
  | ({ readonly kind: 'question'; readonly node: string } & NodeQuestion)
  /** Imports a definitions file, which has no passwords any more. */
  | { readonly kind: 'import'; readonly node: string; readonly text: string };
