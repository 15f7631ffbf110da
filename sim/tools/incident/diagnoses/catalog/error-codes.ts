/** What an error that a message or a crash gives as its reason means, and where to look next. */
import type { Prose } from '../signature.ts';

type ErrorCodeExplanation = readonly [meaning: string, step?: Prose];

const testRoute = 'Test the address and the port from this node.';
const reportBug =
  'If it recurs on the latest patch release, report it to the RabbitMQ team with the whole crash report.';
const checkNodes = 'Check with "rabbitmqctl cluster_status" that all nodes are running.';
const checkCertificates = 'Check the certificate chain of each side against the CA file of the other.';

const explanations: Readonly<Record<string, ErrorCodeExplanation>> = {
  econnrefused: [
    'The other side refused the TCP connection.',
    'Check that the server listens on that address and port.',
  ],
  connection_refused: ['A TCP connection to the other side could not be opened.'],
  econnreset: ['The TCP connection was reset from the other end or on the way.'],
  etimedout: ['The other side did not answer at the TCP level.', testRoute],
  ehostunreach: ['There was no route to the other host.', testRoute],
  enetunreach: ['There was no route to the other network.', testRoute],
  nxdomain: ['A hostname did not resolve.', 'Test the name from this node with "getent hosts".'],
  eaddrinuse: ['The port was already in use.', 'Find its owner with "ss -ltnp".'],
  incompatible_listeners: [
    'Two listeners with different options are configured on the same port.',
    (f) => `Give each listener its own port in rabbitmq.conf and advanced.config${f.needs('rabbitmq.conf')}.`,
  ],
  no_epmd_port: ['The node was not registered with epmd.', 'Check that "epmd -names" answers on its host.'],
  eacces: ['The operating system denied access.', 'Check the owner and mode of the path in that line.'],
  eperm: [
    'The operating system did not permit the operation.',
    'Check the owner and mode of the path in that line.',
  ],
  erofs: ['The file system is read-only.', 'Check how the volume is mounted.'],
  enoent: ['A file or directory did not exist.', 'Check the path in that line.'],
  eexist: ['A file already existed.'],
  ebusy: ['A file or device was busy.'],
  enospc: ['The disk was full.', 'Check "df -h" and "df -i".'],
  eio: ['The storage returned an I/O error.', 'Check "dmesg".'],
  enomem: ['The operating system had no memory left.'],
  emfile: ['The node had no file descriptors left.'],
  timeout: ['The operation did not finish in time.'],
  heartbeat_timeout: ['The other side missed its heartbeats.'],
  socket_closed_unexpectedly: ['The TCP connection ended without an AMQP close.'],
  server_initiated_close: [
    'The broker at the other end closed the connection or channel.',
    'Its reply text at that line says why.',
  ],
  nodedown: ['Another node was down or unreachable.', checkNodes],
  noconnection: ['The connection to another node was lost.', checkNodes],
  noproc: [
    'A process that it called was not running.',
    'Look for an earlier crash or shutdown, on other nodes too.',
  ],
  killed: [
    'It was killed from outside, not by an error of its own.',
    'Look for an earlier crash or shutdown.',
  ],
  reached_max_restart_intensity: [
    'It crashed so often that its supervisor gave up restarting it.',
    'Look for the first crash report before this one.',
  ],
  restart: [
    'It stopped in order to start again. The report does not say why.',
    'Read the entries just before it.',
  ],
  auth_failure: [
    'The other side refused the credentials.',
    'Check the user and password in the URI, and the log of that server.',
  ],
  access_refused: [
    'Access was refused.',
    'Check the credentials and permissions in use, and the log of the refusing side.',
  ],
  not_allowed: ['The operation was not allowed.', 'Check the vhost and the permissions of the user.'],
  not_found: ['Something that it needed was not found.'],
  unknown_ca: ["One side did not trust the CA of the other's certificate.", checkCertificates],
  bad_certificate: ["One side rejected the other's certificate.", checkCertificates],
  certificate_expired: ['A certificate has expired.', checkCertificates],
  cert_expired: ['A certificate has expired, or is not valid yet.', checkCertificates],
  hostname_check_failed: [
    'The certificate of the other side does not cover the hostname or address that was connected to.',
    'Connect by a name that the certificate lists, or reissue it with the name or address in use as a subject alternative name.',
  ],
  selfsigned_peer: ['The certificate of the other side is self-signed, and not trusted.', checkCertificates],
  invalid_ext_key_usage: [
    'The extended key usage of a certificate does not allow this role.',
    checkCertificates,
  ],
  max_path_length_reached: [
    'The certificate chain of the other side is longer than allowed.',
    'Raise "ssl_options.depth" to the number of intermediate certificates.',
  ],
  protocol_version: [
    'The two sides have no TLS version in common.',
    'Compare "ssl_options.versions" with the client.',
  ],
  insufficient_security: ['The two sides have no acceptable cipher suite or signature algorithm in common.'],
  certificate_required: ['The client sent no certificate, although one is required.'],
  no_client_certificate_provided: ['The client sent no certificate, although one is required.'],
  no_suitable_ciphers: ['The two sides have no cipher suite in common.'],
  no_exists: ['A table that the code needs does not exist on this node.'],
  handshake_failure: ['The two sides could not agree on a TLS handshake.', checkCertificates],
  function_clause: ['The code got a value that it does not handle.', reportBug],
  case_clause: ['The code got a result that it does not handle.', reportBug],
  badmatch: ['The code got a result that it did not expect.', reportBug],
  badarg: ['The code passed an invalid argument, or used a table or process that was gone.', reportBug],
  badkey: ['The code looked up a key that a map does not have.', reportBug],
  badmap: ['The code expected a map, and got something else.', reportBug],
  badarith: ['The code calculated with something that is not a valid number.', reportBug],
  undef: [
    'The code called a function that is not installed.',
    'Check that the Erlang and plugin versions fit this release.',
  ],
  http_400: ['The server rejected the request as malformed.'],
  http_401: [
    'The server did not accept the credentials.',
    'Check the token or password that RabbitMQ sends.',
  ],
  http_403: [
    'The server was reachable, but denied the request.',
    'Check the permissions of the account, such as its RBAC role.',
  ],
  http_404: [
    'The server was reachable, but does not have that resource.',
    'Check the configured path, service name and namespace.',
  ],
  http_429: ['The server is limiting the rate of requests.'],
};

export function explainError(code: string): ErrorCodeExplanation | undefined {
  if (code.startsWith('http_5'))
    return ['The server answered with an error of its own.', 'Read the log of that server.'];
  return Object.hasOwn(explanations, code) ? explanations[code] : undefined;
}

/** Errors that RabbitMQ and Erlang spell out. */
export const spelledErrors: Readonly<Record<string, string>> = {
  'permission denied': 'eacces',
  'read-only file system': 'erofs',
  'no space left on device': 'enospc',
  'too many open files': 'emfile',
  'no such file or directory': 'enoent',
  econnrefused: 'econnrefused',
  'unknown host': 'nxdomain',
  access_refused: 'access_refused',
  'access refused': 'access_refused',
  'unknown ca': 'unknown_ca',
  'bad certificate': 'bad_certificate',
  'certificate expired': 'certificate_expired',
  'handshake failure': 'handshake_failure',
};
