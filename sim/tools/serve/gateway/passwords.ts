/**
 * The passwords of users. They come from the scenario's text: `password`, or a `password_hash` as RabbitMQ exports it.
 * The HTTP API changes them. A user without either may log in with any password, as after an import without secrets.
 * RabbitMQ refuses empty passwords.
 */
import { createHash, timingSafeEqual } from 'node:crypto';
import { type Data, readYaml } from '../../../scenario/text/document.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Login } from './handshake.ts';

const SALT_BYTES = 4;

/** The hash of a user who cannot log in with a password. */
const NO_LOGIN = '';

export class Passwords {
  /** Hashes in RabbitMQ's form. A user who is not in here may use any password. */
  private readonly hashes = new Map<string, string>();
  /** The last password of each user who may use any. */
  private readonly used = new Map<string, string>();

  constructor({ source }: Scenario) {
    this.set('guest', 'guest');
    const { users } = readYaml(source.file, source.text) as { readonly users?: Data };
    for (const user of Array.isArray(users) ? (users as readonly Data[]) : []) {
      const { name, password, password_hash: hash } = user as { readonly [key: string]: Data };
      if (typeof name !== 'string') continue;
      if (typeof password === 'string') this.set(name, password);
      else if (typeof hash === 'string' && hash !== '') this.setHash(name, hash);
    }
  }

  set(user: string, password: string): void {
    this.hashes.set(user, password === '' ? NO_LOGIN : hashPassword(user, password));
  }

  /** Sets a hash in Base64. With an empty hash the user cannot log in. */
  setHash(user: string, hash: string): void {
    this.hashes.set(user, hash);
  }

  forget(user: string): void {
    this.hashes.delete(user);
    this.used.delete(user);
  }

  /** False if the user may log in with any password. */
  knows(user: string): boolean {
    return this.hashes.has(user);
  }

  areRight({ user, password }: Login): boolean {
    if (password === '') return false;
    const hash = this.hashes.get(user);
    if (hash !== undefined) return isHashedAs(hash, password);
    this.used.set(user, password);
    return true;
  }

  /** The hash of the user's password. Undefined: nobody has named a password of this user yet. */
  hashFor(user: string): string | undefined {
    const used = this.used.get(user);
    return this.hashes.get(user) ?? (used === undefined ? undefined : hashPassword(user, used));
  }
}

/** A hash in Base64: four bytes of salt, then the SHA-256 of salt and password. Each user has a salt. */
function hashPassword(user: string, password: string): string {
  const salt = createHash('sha256').update(user).digest().subarray(0, SALT_BYTES);
  return Buffer.concat([salt, hashSalted(salt, password)]).toString('base64');
}

function isHashedAs(hash: string, password: string): boolean {
  const bytes = Buffer.from(hash, 'base64');
  const expected = bytes.subarray(SALT_BYTES);
  const found = hashSalted(bytes.subarray(0, SALT_BYTES), password);
  return found.length === expected.length && timingSafeEqual(found, expected);
}

function hashSalted(salt: Buffer, password: string): Buffer {
  return createHash('sha256').update(salt).update(password).digest();
}
