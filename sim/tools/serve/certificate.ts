/**
 * Creates a self-signed certificate for this machine, which clients trust as a CA. It uses the ASN.1 schemas beneath
 * `@peculiar/x509`, because that package needs a global `Reflect` polyfill, which would leak into users' test
 * processes.
 */
import { createHash, generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import { AsnConvert, OctetString } from '@peculiar/asn1-schema';
import * as x509 from '@peculiar/asn1-x509';

export interface Certificate {
  /** The key and the certificate, both as PEM. */
  readonly key: string;
  readonly cert: string;
}

const VALID_DAYS = 30;
const DAY_MS = 86_400_000;
const COMMON_NAME = '2.5.4.3';
const ECDSA_WITH_SHA256 = '1.2.840.10045.4.3.2';

/** Wildcard addresses, which listen on every interface. */
const EVERY_ADDRESS: ReadonlySet<string> = new Set(['0.0.0.0', '::']);

/** The names and addresses under which clients find a cluster that listens on `host`. */
function listHostNames(host: string | null): readonly string[] {
  const names = new Set(['localhost', '127.0.0.1', '::1']);
  if (host !== null && !EVERY_ADDRESS.has(host)) names.add(host);
  else if (host !== null) {
    // Containers know the machine on which they run by the last name.
    names.add(hostname()).add('host.docker.internal');
    for (const { address } of Object.values(networkInterfaces()).flatMap((each) => each ?? []))
      names.add(address.replace(/%.*/, ''));
  }
  return [...names];
}

/** `host` is the address on which the cluster listens. Null: only clients on this machine can connect. */
export function makeCertificate(nowMs: number, host: string | null): Certificate {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' });
  const subjectKey = publicKey.export({ type: 'spki', format: 'der' });
  const algorithm = new x509.AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 });
  const value = new x509.AttributeValue({ utf8String: 'Watership' });
  const name = new x509.Name([
    new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({ type: COMMON_NAME, value })]),
  ]);
  const altNames = listHostNames(host).map(
    (each) => new x509.GeneralName(isIP(each) === 0 ? { dNSName: each } : { iPAddress: each }),
  );
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    // The leading 1 keeps the serial number positive.
    serialNumber: new Uint8Array([1, ...randomBytes(8)]).buffer,
    signature: algorithm,
    issuer: name,
    subject: name,
    validity: new x509.Validity({
      notBefore: new Date(nowMs - DAY_MS),
      notAfter: new Date(nowMs + VALID_DAYS * DAY_MS),
    }),
    subjectPublicKeyInfo: AsnConvert.parse(subjectKey, x509.SubjectPublicKeyInfo),
    extensions: new x509.Extensions([
      createExtension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: true }), true),
      createExtension(
        x509.id_ce_keyUsage,
        new x509.KeyUsage(x509.KeyUsageFlags.digitalSignature | x509.KeyUsageFlags.keyCertSign),
        true,
      ),
      createExtension(
        x509.id_ce_subjectKeyIdentifier,
        new x509.SubjectKeyIdentifier(createHash('sha1').update(subjectKey).digest()),
      ),
      createExtension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(altNames)),
    ]),
  });
  const signatureValue = new Uint8Array(sign('sha256', encodeDer(tbsCertificate), privateKey)).buffer;
  const certificate = new x509.Certificate({ tbsCertificate, signatureAlgorithm: algorithm, signatureValue });
  return {
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    cert: new X509Certificate(encodeDer(certificate)).toString(),
  };
}

function createExtension(extnID: string, value: object, critical = false): x509.Extension {
  return new x509.Extension({ extnID, critical, extnValue: new OctetString(encodeDer(value)) });
}

function encodeDer(value: object): Buffer {
  return Buffer.from(AsnConvert.serialize(value));
}
