/** Explains why a request to the management API got no HTTP reply. */
import { UsageError } from '../../../inputs/usage-error.ts';

type SocketError = NodeJS.ErrnoException & { readonly rawPacket?: Buffer };

const PORTS = 'the management API usually listens on port 15672 for http and 15671 for https';
const TLS_ALERT = 0x15;

export function toConnectionError(
  { code = 'unknown error', rawPacket, message }: SocketError,
  url: URL,
): UsageError {
  const { host, hostname, protocol } = url;
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return new UsageError(`cannot resolve the host name ${hostname}`);
  if (code === 'ECONNREFUSED') return new UsageError(`cannot connect to ${host}: connection refused`, PORTS);
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return new UsageError(
      `the certificate of ${host} was not issued for ${hostname}`,
      'use a host name that the certificate lists',
    );
  if (code === 'CERT_HAS_EXPIRED') return new UsageError(`the certificate of ${host} has expired`);
  if (code === 'CERT_NOT_YET_VALID') return new UsageError(`the certificate of ${host} is not valid yet`);
  if (/CERTIFICATE_REQUIRED|BAD_CERTIFICATE/.test(code))
    return new UsageError(`the server at ${host} requires a client certificate, which is not supported`);
  if (/CERT|UNABLE_TO_VERIFY|INVALID_CA/.test(code))
    return new UsageError(
      `the certificate of ${host} is not trusted`,
      "pass your CA's certificate with --ca FILE",
    );
  if (/wrong.version.number|packet.length.too.long/i.test(`${code} ${message}`))
    return new UsageError(`the server at ${host} does not speak TLS`, `try http://; ${PORTS}`);
  if (code.startsWith('HPE_')) {
    if (rawPacket?.toString('latin1').startsWith('AMQP') === true)
      return new UsageError(`the server at ${host} speaks AMQP, not HTTP`, PORTS);
    return rawPacket?.[0] === TLS_ALERT
      ? new UsageError(`the server at ${host} expects TLS`, `try https://; ${PORTS}`)
      : new UsageError(`the server at ${host} does not speak HTTP`, PORTS);
  }
  if (code === 'ECONNRESET' || code === 'EPIPE')
    return new UsageError(
      `the server at ${host} closed the connection without a complete reply`,
      protocol === 'http:' ? `if it expects TLS, use https://; ${PORTS}` : PORTS,
    );
  return new UsageError(`cannot connect to ${host} (${code})`);
}
