/**
 * Promise: clients that compare the certificate with the address of the cluster accept it, whatever the cluster listens
 * on.
 */
import { X509Certificate } from 'node:crypto';
import { hostname, networkInterfaces } from 'node:os';
import { expect, test } from 'vitest';
import { makeCertificate } from '../../../sim/tools/serve/certificate.ts';

const certificateFor = (host: string | null): X509Certificate =>
  new X509Certificate(makeCertificate(Date.now(), host).cert);

test.each([null, '127.0.0.2', '2001:db8::a:1', 'broker.example'])(
  'the certificate is valid for localhost and for the configured host: %s',
  (host) => {
    const certificate = certificateFor(host);
    expect(certificate.checkHost('localhost')).toBe('localhost');
    for (const address of ['127.0.0.1', '::1']) expect(certificate.checkIP(address)).toBe(address);
    if (host === 'broker.example') expect(certificate.checkHost(host)).toBe(host);
    else if (host !== null) expect(certificate.checkIP(host)).toBe(host);
  },
);

test('the certificate is a CA that is signed by its own key', () => {
  const certificate = certificateFor(null);
  expect([certificate.ca, certificate.verify(certificate.publicKey)]).toEqual([true, true]);
});

test('the certificate of a cluster on 0.0.0.0 is valid for all addresses of the machine', () => {
  const certificate = certificateFor('0.0.0.0');
  expect(certificate.checkHost(hostname())).toBe(hostname());
  for (const { address } of Object.values(networkInterfaces()).flatMap((each) => each ?? []))
    expect(certificate.checkIP(address)).toBe(address);
});
