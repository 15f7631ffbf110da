/** The file with certificates that clients of a served cluster trust, and the variables that name the file. */
import { readFileSync } from 'node:fs';
import process from 'node:process';

/** Node.js trusts the certificates in the file of this variable, without a change of the program. */
const extraOfNode = 'NODE_EXTRA_CA_CERTS';

/** The certificate of a cluster, with those that the user has for Node.js: the variable names only one file. */
export function bundleAuthorities(certificate: string): string {
  const own = process.env[extraOfNode];
  if (own === undefined) return certificate;
  try {
    return `${certificate.trimEnd()}\n${readFileSync(own, 'utf8')}`;
  } catch {
    // Node.js itself warns of a file that is not there.
    return certificate;
  }
}

/** `file` has the certificates; null: the cluster has none. */
export function buildAuthorityVariables(file: string | null): Readonly<Record<string, string>> {
  return file === null ? {} : { [extraOfNode]: file, AMQP_CA_FILE: file };
}
