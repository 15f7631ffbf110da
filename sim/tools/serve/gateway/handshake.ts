/** The client's part of the handshake: its login and its properties. */
import type { FieldTable } from '../../../scenario/model.ts';
import { FieldReader } from '../protocol/fields.ts';

export interface Login {
  readonly user: string;
  readonly password: string;
}

/** The login of a client that names nobody (`ANONYMOUS`). */
export const DEFAULT_LOGIN: Login = { user: 'guest', password: 'guest' };

/** Reads the login of a client. Null for a mechanism that RabbitMQ only knows with a plugin. */
export function parseLogin(mechanism: string, response: string): Login | null {
  if (mechanism === 'PLAIN') {
    const [, user = '', password = ''] = response.split('\u0000');
    return { user, password };
  }
  if (mechanism !== 'AMQPLAIN') return null;
  const entries = Buffer.from(response);
  const length = Buffer.alloc(4);
  length.writeUInt32BE(entries.length);
  const { LOGIN: user, PASSWORD: password } = new FieldReader(Buffer.concat([length, entries])).table();
  return typeof user === 'string' && typeof password === 'string' ? { user, password } : null;
}

export function readProduct({ product }: FieldTable): string {
  return typeof product === 'string' ? product : '';
}

export function buildServerProperties(version: string, clusterName: string): FieldTable {
  return {
    capabilities: {
      publisher_confirms: true,
      exchange_exchange_bindings: true,
      'basic.nack': true,
      consumer_cancel_notify: true,
      'connection.blocked': true,
      consumer_priorities: true,
      authentication_failure_close: true,
      per_consumer_qos: true,
      direct_reply_to: true,
    },
    cluster_name: clusterName,
    information: 'A simulated cluster of Watership',
    platform: 'Watership',
    product: 'RabbitMQ',
    version,
  };
}
