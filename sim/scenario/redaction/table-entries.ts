/**
 * Finds the secrets in the tables whose keys users choose: message headers, and the arguments of queues, exchanges,
 * bindings and consumers. Unlike a password, such a value can affect the run.
 */
import { isSecretName } from '../text/secret-name.ts';

/** The path may be one of the scenario language or of the model, where `call` is the method of an `amqp` step. */
const HEADER = /(?:publish|settings|properties|[oO]ptions|call|workloads\..+)\.headers\.(?:\d+\.)?(.+)/s;
const ARGUMENT = /arg(?:ument)?s\.(.+)/is;

const CREDENTIAL =
  /(?:^|[-_.])(?:auth|bearer|hmac|jwt|otp|sig)(?:$|[-_.])|authori[sz]ation|signature|session/i;

/** The name of the message header whose value is at this dotted path. */
export function findHeaderName(path: string): string | undefined {
  return HEADER.exec(path)?.[1];
}

export function findArgumentName(path: string): string | undefined {
  return ARGUMENT.exec(path)?.[1];
}

/** True for a header or an argument with a name such as `Authorization`, `x-api-key` or `token`. */
export function isSecretEntry(path: string): boolean {
  const name = findHeaderName(path) ?? findArgumentName(path);
  return name !== undefined && (isSecretName(name) || CREDENTIAL.test(name));
}
