/** Clients cannot connect, or lose their connections. */
import { formatCounted } from '../../../../text/phrases.ts';
import type { DiagnosisFacts, Signature } from '../signature.ts';

const isGuest = (f: DiagnosisFacts): boolean => f.value('user', 'guest') === 'guest';

/** Detected from the rate of connections, not from a single line. */
export const connectionChurn: Signature = {
  kind: 'connection_churn',
  label: 'Connection churn',
  severity: 'warning',
  summary: (f) =>
    `clients opened and dropped ${formatCounted(f.count, 'connection')} to ${f.node} in quick succession${f.aside('client', 'from ')}`,
  cause: 'They are in a reconnect loop, or open one connection per message or request.',
  fix: 'Check the logs of those clients. Reuse one long-lived connection per process, and reconnect with exponential backoff.',
  prevention:
    'Alert on the connection churn rate, and put an AMQP proxy in front of clients that cannot keep connections open.',
  explains: ['abrupt_disconnects', 'file_descriptors', 'socket_errors'],
  followsOutage: true,
};

export const connectionSignatures: readonly Signature[] = [
  connectionChurn,
  {
    kind: 'missed_heartbeats',
    label: 'Missed heartbeats',
    severity: 'warning',
    formats: [
      /[Mm]issed heartbeats from client, timeout: (?<amount>\d+)s/,
      /heartbeat_timeout, ?running/,
      /closing (?:Web )?MQTT connection .{0,200}?\(keepalive timeout\)/,
      /keepalive timeout in Web MQTT/,
      /STOMP detected missed client heartbeat/,
    ],
    context: ['client'],
    summary: (f) =>
      `${f.node} closed ${formatCounted(f.count, 'connection')}${f.from} after missed heartbeats${f.aside('amount', 'timeout ', ' s')}`,
    cause:
      'The client sent nothing for too long. Usually it blocks its I/O loop with slow work, or a proxy or firewall drops idle connections. Its unacknowledged messages are redelivered.',
    fix: 'Move long-running work off the thread that serves the connection, and check the idle timeouts of load balancers on the path.',
    prevention:
      'Keep heartbeats enabled and shorter than those idle timeouts, and let clients reconnect automatically.',
    followsOutage: true,
  },
  {
    kind: 'abrupt_disconnects',
    label: 'Dropped connections',
    severity: 'warning',
    formats: [
      /client unexpectedly closed TCP connection(?<!:\d+(?:, duration: '[^']*')?\): client unexpectedly closed TCP connection)/,
      /connection_closed_abruptly/,
    ],
    minCount: 20,
    isCommon: true,
    context: ['client'],
    summary: (f) =>
      `${formatCounted(f.count, 'connection')}${f.from} to ${f.node} ended without an AMQP close`,
    cause:
      'The client exited or crashed without closing its connection, or a proxy cut it. The broker did not close it.',
    fix: 'Check those clients for crashes and restarts, and the idle timeout of any load balancer on the path.',
    prevention:
      'Close connections on shutdown, and use heartbeats shorter than the idle timeouts of proxies.',
    followsOutage: true,
  },
  {
    kind: 'connections_forced',
    label: 'Closed connections',
    severity: 'info',
    formats: [
      /operation none caused a connection exception connection_forced/,
      /\{amqp_error, ?connection_forced/,
    ],
    isCommon: true,
    context: ['client'],
    summary: (f) =>
      `${f.node} closed ${formatCounted(f.count, 'connection')}${f.from} on request, or because it was shutting down`,
    meaning: 'Their unacknowledged deliveries are requeued. The reply text at that line gives the reason.',
    fix: (f) =>
      `Check "${f.term('rabbitmq-diagnostics check_running')}", and that the clients have reconnected.`,
    prevention: 'Let clients reconnect automatically, and give them the addresses of several nodes.',
  },
  {
    kind: 'closed_before_login',
    label: 'Health checks',
    severity: 'info',
    isFallback: true,
    formats: [/client unexpectedly closed TCP connection/],
    context: ['client'],
    summary: (f) =>
      `${formatCounted(f.count, 'connection')}${f.from} closed before logging in, as health checks do`,
    cause:
      'A probe or load balancer tested the port. A real client that gives up during the handshake looks the same.',
    fix: 'If these addresses belong to applications, check their logs. Otherwise nothing needs to be done.',
    prevention: 'Use plain TCP health checks, which RabbitMQ does not log.',
  },
  {
    kind: 'socket_errors',
    label: 'Dropped connections',
    severity: 'warning',
    formats: [
      /inet_error, ?(?<reason>e[a-z]+|timeout|closed)/,
      /send_failed, ?(?:\{error, ?)?(?!timeout|\{)(?<reason>\w+)/,
      /(?:MQTT|STOMP) detected network error(?:.{0,120}: (?<reason>e[a-z]+|timeout|closed)$)?/,
    ],
    minCount: 5,
    context: ['client'],
    summary: (f) =>
      `${formatCounted(f.count, 'connection')}${f.from} to ${f.node} failed with a socket error${f.aside('reason')}`,
    cause: 'The client, a proxy or the network reset the connection, or the path went dead.',
    fix: 'Check those clients for restarts, and the proxies and firewalls on the path.',
    prevention: 'Use heartbeats, and let clients reconnect automatically.',
    followsOutage: true,
  },
  {
    kind: 'slow_reader',
    label: 'Slow consumer',
    severity: 'warning',
    formats: [/send_failed, ?(?:\{error, ?)?timeout/],
    context: ['client'],
    summary: (f) =>
      `${f.node} closed ${formatCounted(f.count, 'connection')}${f.from}, because writing to the client timed out`,
    cause:
      'The client stopped reading from its socket, usually a busy consumer without a prefetch limit. Messages delivered in automatic acknowledgement mode may be lost.',
    fix: 'Use manual acknowledgements with a prefetch limit, and move slow work off the thread that reads the socket.',
    prevention: 'Set a prefetch limit on every consumer.',
    explains: ['abrupt_disconnects'],
    followsOutage: true,
  },
  {
    kind: 'handshake_timeout',
    label: 'Handshake timeout',
    severity: 'warning',
    formats: [
      /handshake_timeout, ?(?:handshake|frame_header|frame_payload)/,
      /(?:Web STOMP: )?closing .{0,200}?\(login timeout\)/,
      /closing STOMP connection that never completed connection handshake/,
    ],
    minCount: 5,
    context: ['client'],
    summary: (f) =>
      `${formatCounted(f.count, 'connection')}${f.from} to ${f.node} never completed the handshake`,
    cause:
      'Something opened a socket and then went silent: a health check or port scan, a starved client, or slow DNS or authentication.',
    fix: 'If these are probes, let them close the socket at once. If they are clients, check their CPU, their TLS setting and the network.',
    prevention: 'Raise "handshake_timeout" only for clients on slow networks.',
    followsOutage: true,
  },
  {
    kind: 'guest_not_local',
    label: 'Login refused',
    severity: 'warning',
    formats: [
      /(?:MQTT login failed: )?[Uu]ser '(?<user>[^']*)' can only connect via localhost/,
      /HTTP access denied: .{0,200}?User can only log in via localhost/,
      /(?:MQTT|STOMP) login failed .{0,300}?(?:(?:access must be from|restricted to) localhost|over loopback)/,
    ],
    context: ['client', 'user'],
    summary: (f) => `${f.node} refused ${f.user}${f.from}, who may only connect from localhost`,
    meaning: (f) =>
      isGuest(f)
        ? 'The default user "guest" is restricted to the loopback interface. Clients fall back to it when they are given no credentials.'
        : `The setting "loopback_users" restricts ${f.user} to the loopback interface. Some images add their default user to it.`,
    fix: (f) =>
      isGuest(f)
        ? 'Create a user with "rabbitmqctl add_user" and "set_permissions", and configure the client with it.'
        : 'Take the user out of "loopback_users" and restart the node (not tested), or connect as a user that is not listed there.',
    prevention: (f) =>
      `Give each application its own user, and leave the restriction on ${isGuest(f) ? '"guest"' : 'default users'} in place.`,
    explains: ['connection_churn'],
  },
  {
    kind: 'auth_backend_failed',
    label: 'Auth backend',
    severity: 'warning',
    formats: [
      /ldap_(?:connect|bind)_error/,
      /LDAP connect error/,
      /\w+ failed authenticating .{0,300}?(?:failed_connect|econnrefused|timeout|nxdomain)/,
    ],
    summary: (f) => `${f.node} could not use its authentication backend${f.times}`,
    cause:
      'The LDAP, HTTP or OAuth 2 server is unreachable or rejects RabbitMQ, or its plugin is not enabled.',
    fix: 'Test the backend from this node, and check "auth_backends" and the enabled plugins.',
    prevention: 'Configure several servers, and cache results with rabbitmq_auth_backend_cache.',
    explains: ['login_refused', 'connection_churn'],
  },
  {
    kind: 'token_expired',
    label: 'Token refused',
    severity: 'warning',
    formats: [
      /(?:.{0,200}? )?Provided JWT token has expired/,
      /credential (?:has )?expired/,
      /Authentication using an OAuth 2\/JWT token failed/,
    ],
    context: ['client'],
    summary: (f) => `${f.node} found an OAuth 2 token expired or invalid${f.from}${f.times}`,
    cause:
      'The client did not renew its token, or the audience or signing key of the token does not match the configuration.',
    fix: 'Check the expiry and audience of the token, the signing keys, and the clocks of both hosts.',
    prevention: 'Let clients refresh the token on open connections with update-secret.',
    explains: ['login_refused', 'permission_refused', 'connection_churn'],
  },
  {
    kind: 'login_refused',
    label: 'Login refused',
    severity: 'warning',
    formats: [
      /\w+ login refused: (?!user '[^']*' can only connect)/,
      /MQTT login failed(?!.{0,300}(?:localhost|provided))/,
      /MQTT connection failed: access refused for user '[^']*':/,
      /STOMP login failed(?!.{0,300}(?:localhost|loopback|virtual host access))/,
      /HTTP access denied: user '[^']*' - invalid credentials/,
    ],
    context: ['client', 'user'],
    summary: (f) => `${f.node} refused ${formatCounted(f.count, 'login')} by ${f.user}${f.from}`,
    cause:
      'The password is wrong, or the user does not exist or may not use the vhost. Default users and passwords from the configuration apply only to a blank node.',
    fix: 'Test the credentials with "rabbitmqctl authenticate_user", and check that special characters in the URI are percent-encoded.',
    prevention: 'Rotate credentials by adding a new user before you remove the old one.',
    explains: ['connection_churn'],
  },
  {
    kind: 'vhost_not_found',
    label: 'No such vhost',
    severity: 'warning',
    formats: [
      /vhost (?<vhost>[^\s']*) not found/,
      /MQTT connection failed: virtual host '(?<vhost>[^']*)' does not exist/,
    ],
    context: ['client'],
    summary: (f) => `clients${f.from} asked for ${f.vhost}, which does not exist`,
    cause: 'The vhost was never created, or the URI is wrong. The default vhost "/" is written %2F in a URI.',
    fix: 'Compare the URI with "rabbitmqctl list_vhosts", and correct it or create the vhost.',
    prevention: 'Provision vhosts from a definitions file.',
    explains: ['connection_churn'],
  },
  {
    kind: 'vhost_access_refused',
    label: 'Access refused',
    severity: 'warning',
    formats: [
      /access to vhost '(?<vhost>[^']*)' refused for user '(?<user>[^']*)'(?!: )/,
      /MQTT connection failed: access refused for user '(?<user>[^']*)' to vhost '(?<vhost>[^']*)'/,
    ],
    context: ['client'],
    summary: (f) => `${f.node} refused ${f.user} access to ${f.vhost}${f.times}`,
    meaning: 'The login succeeded, but the user has no permissions in that vhost.',
    fix: (f) =>
      `Grant them with "rabbitmqctl set_permissions ${f.vhostOption}", or correct the vhost in the client.`,
    prevention: 'Provision users and permissions together from a definitions file.',
    explains: ['connection_churn'],
  },
  {
    kind: 'management_access_refused',
    label: 'Access refused',
    severity: 'warning',
    formats: [/HTTP access denied: user '(?<user>[^']*)' - (?:Not \w+ user|User not authori[sz]ed)/],
    minCount: 3,
    summary: (f) => `the management API refused ${f.user}${f.times}`,
    meaning: 'The user lacks the tag or the vhost permission that the request needs.',
    fix: 'Give the user the management, monitoring or administrator tag with "rabbitmqctl set_user_tags".',
    prevention: 'Use a dedicated user with the monitoring tag for monitoring tools.',
  },
  {
    kind: 'connection_limit',
    label: 'Connection limit',
    severity: 'warning',
    formats: [
      /(?:MQTT connection failed: |connection refused[^:]*: )?(?:(?:user|vhost|node) )?connection limit \(?(?<amount>\d+)\)? is reached/,
    ],
    context: ['client', 'user', 'vhost'],
    summary: (f) =>
      `${f.node} refused ${formatCounted(f.count, 'connection')}${f.from}, because a connection limit${f.aside('amount')} was reached`,
    cause: 'A vhost, user or node has as many connections as it may. Often a client leaks them.',
    fix: 'Find the owner with "rabbitmqctl list_connections user vhost peer_host". Fix the leak, or raise the limit.',
    prevention: 'Share one connection per process, and alert before the limit is reached.',
    explains: ['connection_churn'],
  },
  {
    kind: 'tls_on_plain_port',
    label: 'TLS mismatch',
    severity: 'warning',
    formats: [/bad_header, ?<<22, ?3,/, /TLS client detected on non-TLS/, /detected_unexpected_tls_header/],
    minCount: 3,
    context: ['client'],
    summary: (f) => `clients${f.from} tried TLS on a plain AMQP port${f.times}`,
    meaning: 'The client uses amqps, but connects to a listener without TLS.',
    fix: 'Connect to the TLS listener (usually port 5671), or turn TLS off in the client.',
    prevention: 'Configure the scheme and the port together, as one URI.',
  },
  {
    kind: 'plain_on_tls_port',
    label: 'TLS mismatch',
    severity: 'warning',
    formats: [/(?:TLS server: .{0,200}?)?unsupported_record_type(?<!tls_alert.{0,300})/],
    minCount: 3,
    summary: (f) => `clients connected without TLS to a TLS port of ${f.node}${f.times}`,
    cause: 'The client, or a proxy that already terminated TLS, sends plain AMQP or HTTP to a TLS listener.',
    fix: 'Enable TLS in the client (amqps), or connect to the plain listener.',
    prevention: 'Configure the scheme and the port together, as one URI.',
  },
  {
    kind: 'tls_handshake_failed',
    label: 'TLS failure',
    severity: 'warning',
    formats: [
      /SSL: \w+: \S*Fatal error: (?<reason>[a-z][a-z ]{4,30})/,
      /TLS server: .{0,200}?ALERT: Fatal - (?<!tls_alert.{0,300})(?<reason>Unknown CA|Certificate \w+|Bad Certificate|Handshake Failure|Insufficient Security|Protocol Version|Unsupported Certificate|Bad Record MAC|Decrypt Error|Internal Error|Illegal Parameter)/,
      /tls_alert, ?\{?"?(?!unexpected_message)(?<reason>[a-z][a-z_ ]{4,30})/,
    ],
    minCount: 3,
    explainsReason: true,
    summary: (f) => `${formatCounted(f.count, 'TLS handshake')} failed on ${f.node}${f.aside('reason')}`,
    cause:
      'One side has no certificate, an expired one, or one from a CA that the other does not trust, or they share no TLS version or cipher.',
    fix: 'Test with "openssl s_client -connect HOST:5671". Check the expiry and chain of both certificates, and "ssl_options.verify".',
    prevention: (f) =>
      `Monitor "rabbitmq-diagnostics check_certificate_expiration", and serve the full chain${f.needs('rabbitmq-diagnostics check_certificate_expiration')}.`,
  },
  {
    kind: 'wrong_protocol',
    label: 'Wrong protocol',
    severity: 'warning',
    formats: [
      /bad_header, ?<<(?!22, ?3,)/,
      /bad_version, ?\{/,
      /amqp1_0_plugin_not_enabled/,
      /HTTP GET request detected on/,
      /detected_unexpected_http_header/,
      /client did not start with AMQP protocol header/,
      /Unparseable MQTT packet/,
      /MQTT cannot parse a frame/,
    ],
    minCount: 5,
    context: ['client'],
    summary: (f) =>
      `${formatCounted(f.count, 'connection')}${f.from} sent something other than the expected protocol to a port of ${f.node}`,
    cause:
      'An HTTP health check, a browser, a scanner, a proxy that sends the PROXY header, or a client of another protocol uses the wrong port.',
    fix: 'Point it at the right port: 15672 for HTTP, 15692 for metrics, 1883 for MQTT. AMQP 1.0 needs its plugin before 4.0.',
    prevention: 'Use plain TCP health checks on the AMQP port.',
  },
  {
    kind: 'negotiation_failed',
    label: 'Client settings',
    severity: 'warning',
    formats: [/negotiated (?<setting>frame_max|channel_max) = \d+/],
    context: ['client'],
    summary: (f) => `${f.node} refused clients${f.from} because of their ${f.quoted('setting', 'limits')}`,
    meaning: (f) =>
      `The client asks for a value outside the allowed range.${f.value('setting', '').includes('frame_max') ? ' Since 4.1, frame_max must be at least 8,192, and old versions of amqplib ask for 4,096.' : ''}`,
    fix: 'Upgrade the client library, or set the value in its connection options.',
    prevention: 'Leave frame_max and channel_max to the server.',
    explains: ['connection_churn'],
  },
  {
    kind: 'mqtt_duplicate_client_id',
    label: 'Duplicate client ID',
    severity: 'warning',
    formats: [
      /(?:Web )?MQTT disconnecting .{0,200}?with duplicate (?:id|ID) '?"?(?<link>[^'"]*)/,
      /MQTT disconnecting duplicate client id "?(?<link>[^'" ]*)/,
    ],
    minCount: 3,
    summary: (f) =>
      `an MQTT connection was replaced${f.times} by another one with the same client ID${f.aside('link')}`,
    meaning: 'A broker allows one connection per client ID.',
    cause: 'Several clients share the ID, or one reconnected before its old connection timed out.',
    fix: 'Give each client its own ID.',
    prevention: 'Derive client IDs from the device or pod name.',
    explains: ['connection_churn'],
  },
];
