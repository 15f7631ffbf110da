/** Says why an application does not work even without a failover, as far as the drill can see. */
import type { DrillApplication } from './application.ts';
import type { DrilledCluster, DrillMessage } from './drilled-cluster.ts';

/**
 * `down`: the application ends by itself. `refused`: the broker refuses it. `idle`: it does nothing. `stuck`: it does
 * not finish its messages.
 */
export type NotWorkingVerdict = 'down' | 'refused' | 'idle' | 'stuck';

/** Thrown if the application does not work even without a failover. */
export class NotWorking extends Error {
  constructor(
    readonly verdict: NotWorkingVerdict,
    message: string,
    /** The last lines that the application has printed. */
    readonly said: string,
    /** The change that helps, as an instruction. */
    readonly hint: string,
  ) {
    super(message);
  }
}

/** The error for an application that neither consumes nor publishes. */
export function createIdleError(
  application: DrillApplication,
  { clients, hasMetClients }: DrilledCluster,
): NotWorking {
  const lastOutput = application.lastOutput();
  const end = application.ends.at(-1);
  if (application.isMissing === true && end !== undefined)
    return new NotWorking('down', end, lastOutput, 'check the spelling of the command, and your PATH');
  const refusal = clients.events.findLast(
    ({ event, code = 0 }) =>
      event === 'connection_refused' || (['connection_lost', 'channel_closed'].includes(event) && code > 0),
  );
  if (refusal !== undefined) {
    const { code, text = '' } = refusal;
    const answer = text.replace(/\. For details see the broker logfile\.?$/, '');
    return new NotWorking(
      'refused',
      `the broker refused the application: ${code === undefined ? '' : `${code} `}${answer}`,
      lastOutput,
      suggestRemedy(text),
    );
  }
  if (/certificate/i.test(lastOutput))
    return new NotWorking(
      'refused',
      'the application does not trust the cluster’s certificate',
      lastOutput,
      'trust the CA certificate in the file named by AMQP_CA_FILE',
    );
  if (end !== undefined && hasMetClients)
    return new NotWorking(
      'down',
      `the application exited before any failover: ${end}`,
      lastOutput,
      'a drill needs a long-running service. For a one-off job, use: watership serve -- COMMAND',
    );
  if (end !== undefined)
    return new NotWorking(
      'down',
      `the application exited before connecting to the broker: ${end}`,
      lastOutput,
      'check that the command works on its own',
    );
  if (hasMetClients)
    return new NotWorking(
      'idle',
      'the application connects, but neither consumes from a queue that others can reach nor keeps publishing',
      lastOutput,
      'if it only publishes on request, pass --poke with a command that triggers a publish',
    );
  return new NotWorking(
    'idle',
    'the application never connected to the broker',
    lastOutput,
    'read the broker address from AMQP_URL, RABBITMQ_URL, RABBITMQ_HOST or a similar variable. localhost:5672 also works if that port is free. For MQTT, pass --mqtt and read MQTT_URL',
  );
}

/** The remedy for a refusal with this text. */
function suggestRemedy(text: string): string {
  if (/Login was refused/.test(text))
    return 'use the credentials in AMQP_URL, or add your user to the cluster file: users: [{ name: shop, password: secret }]';
  if (/vhost .* not found$/.test(text))
    return 'use the virtual host in AMQP_URL, or add yours to the cluster file: vhosts: [{ name: shop }]';
  if (text.startsWith('NOT_FOUND'))
    return 'declare it in the cluster file, or have the application declare it before use';
  if (text.startsWith('ACCESS_REFUSED')) return 'grant the user this permission in the cluster file';
  if (/inequivalent arg/.test(text)) return 'declare it with the same arguments everywhere';
  return 'fix the error that the broker reports';
}

/** The error for an application that has not finished a message of the drill in time. */
export function createStuckError(
  application: DrillApplication,
  { taken, requeued }: DrilledCluster,
  { body }: DrillMessage,
): NotWorking {
  const text = body.toString();
  const shown = text.length > BODY_CHARACTERS ? `${text.slice(0, BODY_CHARACTERS)}…` : text;
  const error = (what: string, hint: string): NotWorking =>
    new NotWorking('stuck', `the application ${what}: ${shown}`, application.lastOutput(), hint);
  if (application.ends.length > 0 && taken > 0) return error('exits on the test message', UNDERSTOOD);
  if (requeued > 0) return error('keeps requeueing the test message', UNDERSTOOD);
  if (taken > 0)
    return error(
      'received the test message but did not acknowledge it',
      `acknowledge each message after processing it. ${UNDERSTOOD}`,
    );
  return error(
    'did not receive the test message',
    'acknowledge earlier messages: the broker sends no more than the prefetch allows',
  );
}

const BODY_CHARACTERS = 100;
const UNDERSTOOD = 'If the application cannot process this message, supply a valid one with --message';
