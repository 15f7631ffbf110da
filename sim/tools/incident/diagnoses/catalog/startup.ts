/** A node does not start because of its configuration, its software or its host. */
import type { DiagnosisFacts, Signature } from '../signature.ts';
import { components } from './components.ts';
import { explainError } from './error-codes.ts';

/** RabbitMQ calls a queue absent if it is defined, but its process does not answer. */
const isAbsent = (f: DiagnosisFacts): boolean => f.value('reason', '') === 'absent';

function describeMissing(f: DiagnosisFacts): string {
  if (f.value('queue', '') === '' && f.value('exchange', '') === '')
    return f.quoted('vhost', '') && `, because ${f.vhost} is not defined`;
  return `, because ${f.queueOrExchange} ${isAbsent(f) ? 'was reported absent' : 'was not found'} (resources_missing)`;
}

export const startupSignatures: readonly Signature[] = [
  {
    kind: 'port_in_use',
    label: 'Port in use',
    severity: 'critical',
    formats: [
      /Failed to start Ranch listener .{0,600}?\{port, ?(?<port>\d+)\}.{0,900}?eaddrinuse/,
      /listen_error, ?\{[^ ]{0,40} ?\{[\d, ]+\}, ?(?<port>\d+)\}, ?eaddrinuse/,
      /listen_error, ?\w+?_(?<port>\d+), ?eaddrinuse/,
      /could_not_start_listener, ?(?:"[^"]*", ?(?<port>\d+)|.{0,200}?\{port, ?(?<port2>\d+)).{0,900}?eaddrinuse/,
      /eaddrinuse/,
    ],
    bootFailure: (f) => `port ${f.value('port', 'of one of its listeners')} is already in use`,
    summary: (f) => `${f.node} could not open a listener${f.aside('port', 'port ')}: the address is in use`,
    cause:
      'Another process holds the port: often a second RabbitMQ, another broker, or two listeners configured alike.',
    fix: (f) =>
      `Find the process with "ss -ltnp sport = :${f.first('port', 'PORT')}". Stop it, or give the listener another port.`,
    prevention: 'Give every listener its own port, and let only one service manager start RabbitMQ.',
    explains: ['distribution_failed'],
  },
  {
    kind: 'distribution_port_in_use',
    label: 'Port in use',
    severity: 'critical',
    formats: [
      /could not bind to distribution port (?<port>\d+)/,
      /distribution port (?<port>\d+) in use/,
      /dist_port_already_used, ?(?<port>\d+)/,
    ],
    bootFailure: (f) => `its distribution port ${f.value('port', '')} is already in use`,
    cause:
      'Another node or process holds the port for inter-node traffic, or a security policy forbids binding to it.',
    fix: (f) =>
      `Check with "ss -ltnp sport = :${f.first('port', '25672')}" whether RabbitMQ is already running. Stop the other process, or set RABBITMQ_DIST_PORT.`,
    prevention: 'Give each node on a host its own RABBITMQ_NODE_PORT and RABBITMQ_DIST_PORT.',
    explains: ['port_in_use', 'distribution_failed'],
    refines: ['access_denied'],
  },
  {
    kind: 'listener_bind_failed',
    label: 'Cannot listen',
    severity: 'critical',
    formats: [
      /Failed to start Ranch listener .{0,600}?\{port, ?(?<port>\d+)\}.{0,900}?for reason (?<reason>eacces|eaddrnotavail|eafnosupport)/,
      /listen_error, ?.{0,120}?(?<reason>eacces|eaddrnotavail|eafnosupport)/,
    ],
    bootFailure: (f) => `it cannot bind a listener${f.aside('port', 'port ')}${f.aside('reason')}`,
    cause:
      'The configured address does not exist on this host, IPv6 is disabled, or the port is privileged, reserved or denied by SELinux.',
    fix: 'Correct the address and port in the "listeners" settings, or allow the port in the security policy.',
    prevention: 'Bind to all interfaces on a port above 1024, unless you need a fixed address.',
    refines: ['access_denied'],
  },
  {
    kind: 'duplicate_node_name',
    label: 'Already running',
    severity: 'critical',
    formats: [
      /node with name "?[\w@.-]+"? (?:is )?already running on/,
      /duplicate_node_name/,
      /(?:Protocol '\w+': )?the name \S+ seems to be in use by another Erlang node/,
    ],
    bootFailure: 'a node with the same name is already running on this host',
    cause:
      'RabbitMQ was started twice, such as once as a service and once by hand, or an old Erlang VM has not exited.',
    fix: (f) =>
      `Check with "rabbitmqctl status". Use the running node, or stop it with "${f.term('rabbitmqctl shutdown')}" and start again.`,
    prevention: 'Start RabbitMQ only through its service manager.',
  },
  {
    kind: 'hostname_unresolvable',
    label: 'DNS',
    severity: 'critical',
    formats: [
      /epmd error for host "?(?<host>[\w.-]+)"?: (?<reason>\w+)/,
      /epmd_error, ?"(?<host>[\w.-]+)", ?(?<reason>\w+)/,
    ],
    bootFailure: (f) =>
      f.value('reason', '') === 'nxdomain'
        ? `its hostname ${f.value('host', '')} does not resolve (nxdomain)`
        : `it cannot reach epmd under its hostname ${f.value('host', '')}${f.aside('reason')}`,
    cause: (f) =>
      `A node must reach epmd under the host part of its own name. ${f.value('reason', '') === 'nxdomain' ? 'The name is missing from DNS and /etc/hosts.' : 'The name points to another address, epmd does not listen there, or port 4369 is filtered.'}`,
    fix: (f) =>
      `Make "getent hosts ${f.first('host', 'HOST')}" return an address of this host. Do not rename the node: its data is tied to its name.`,
    prevention:
      'Put the hostname in /etc/hosts. On Kubernetes, use a headless Service with publishNotReadyAddresses.',
  },
  {
    kind: 'node_name_invalid',
    label: 'Node name',
    severity: 'critical',
    formats: [
      /Can't set (?:long|short) node name/,
      /(?:.{0,80}\*\* )?Hostname (?<host>[\w.-]+) is illegal/,
      /System (?:NOT )?running to use fully qualified hostnames/,
      /Invalid node name!/,
    ],
    summary: (f) => `${f.node} mixes short and fully qualified node names${f.aside('host')}`,
    bootFailure: 'its name does not fit the setting for long node names',
    meaning: 'Erlang only connects nodes that all use short names or all use fully qualified ones.',
    fix: 'If the host part of a node name contains dots, set RABBITMQ_USE_LONGNAME=true on every node, and pass --longnames to CLI tools.',
    prevention: 'Use one naming style for all nodes.',
    explains: ['peer_discovery_failed', 'distribution_failed'],
  },
  {
    kind: 'distribution_failed',
    label: 'No epmd',
    severity: 'critical',
    formats: [
      /Protocol:? ['"]\w+['"]: register\/listen error: (?<reason>\w+)/,
      /failed_to_start_child, ?net_kernel, ?\{'EXIT', ?nodistribution/,
    ],
    bootFailure: (f) => `Erlang distribution could not start${f.aside('reason')}`,
    meaning:
      'The node could not register with epmd on port 4369, or could not open its own distribution listener.',
    fix: 'Check that "epmd -names" answers, that epmd listens on the loopback interface, and that the node name and the TLS or IPv6 distribution options are valid.',
    prevention:
      'Keep port 4369 open on loopback, and set ERL_EPMD_ADDRESS only to addresses that the host has.',
    refines: ['access_denied'],
  },
  {
    kind: 'cookie_is_directory',
    label: 'Cookie file',
    severity: 'critical',
    formats: [
      /Cookie file .{1,200}? is of type "?\|?directory/,
      // Erlang prints this message as a list of character codes.
      /directory\], ?\[\{auth,/,
      /Error when reading .{0,200}?\.erlang\.cookie: eisdir/,
    ],
    bootFailure: 'its Erlang cookie, ".erlang.cookie", is a directory instead of a file',
    cause:
      'Docker creates a directory when the source of a bind mount is missing, and Kubernetes mounts a Secret as a directory unless a matching subPath is set.',
    fix: 'Correct the mount, remove the directory, and put the cookie file in its place. Keep its content identical on all nodes.',
    prevention: 'Copy the cookie into place in an init container or the entrypoint.',
    explains: ['permission_denied', 'distribution_failed'],
    refines: ['cookie_file', 'access_denied'],
  },
  {
    kind: 'cookie_file',
    label: 'Cookie file',
    severity: 'critical',
    formats: [
      /Cookie file .{1,200}? must be accessible by owner only/,
      /Too short cookie string/,
      /Bad characters in cookie/,
      /Error when reading .{1,200}?\.erlang\.cookie: (?<reason>e(?:acces|perm|noent))/,
      /Failed to (?:create|change mode of) cookie file/,
    ],
    hints: [/failed_to_start_child, ?auth,/],
    step: 'setting up the Erlang cookie',
    codes: ['eacces', 'eperm', 'erofs', 'enoent', 'eisdir'],
    bootFailure: (f) => `its Erlang cookie file is unusable${f.aside('reason')}`,
    meaning:
      'The file ".erlang.cookie" must not be empty, must belong to the user that runs RabbitMQ, and must be closed to everyone else. Volume mounts and fsGroup often change its mode or owner.',
    fix: 'Run "chown rabbitmq: .erlang.cookie" and "chmod 600 .erlang.cookie" in the home directory of that user. Keep its content identical on all nodes.',
    prevention: 'Copy the cookie into place and set its mode in an init container or the entrypoint.',
    explains: ['permission_denied', 'distribution_failed'],
    refines: ['access_denied'],
  },
  {
    kind: 'invalid_configuration',
    label: 'Configuration',
    severity: 'critical',
    formats: [
      /You've tried to set (?<setting>[\w.-]{1,100}), but there is no setting/,
      /Conf file attempted to set unknown variable: (?<setting>[\w.-]{1,100})/,
      /Error transforming datatype for: (?<setting>[\w.-]{1,100})/,
      /Syntax error in \S+ after line (?<amount>\d+)/,
      /Error preparing configuration in phase/,
      /Error generating configuration in phase/,
      /Error parsing configuration/,
      /failed_to_(?:prepare|parse)_configuration/,
      /generate_config_file/,
    ],
    bootFailure: (f) => `rabbitmq.conf is invalid${f.aside('setting')}${f.aside('amount', 'after line ')}`,
    cause:
      'A setting is misspelled, has an invalid value, was removed in this version, or belongs to a plugin that is not enabled.',
    fix: (f) =>
      `Correct or remove ${f.quoted('setting', 'the setting that the log names')}, and start the node again.`,
    prevention: 'Try configuration changes and upgrades on a throwaway node first.',
  },
  {
    kind: 'configured_file_unreadable',
    label: 'Missing file',
    severity: 'critical',
    formats: [
      /ssl_options\.(?<setting>\w+) invalid, (?:PEM )?file (?:does(?: not|n't) exist|must exist)/,
      /management\.ssl\.(?<setting>\w+) invalid, /,
      /(?:management\.)?load_definitions invalid, file/,
    ],
    bootFailure: (f) => `a file named in rabbitmq.conf is missing or unreadable${f.aside('setting')}`,
    cause: 'The path is wrong, the file is not mounted, or the user that runs RabbitMQ cannot read it.',
    fix: 'Check the path from inside the container or as the rabbitmq user, including the permissions of its parent directories.',
    prevention: 'Set the owner and mode of certificates and keys whenever they are renewed.',
    explains: ['invalid_configuration'],
    refines: ['access_denied'],
  },
  {
    kind: 'tls_misconfigured',
    label: 'TLS settings',
    severity: 'critical',
    formats: [
      /options, ?\{(?<setting>cacertfile|certfile|keyfile|ciphers|versions|dhfile)\b/,
      /options, ?(?:incompatible|dependency), ?[[{]/,
      /ssl_upgrade_error, ?e(?<setting>cacertfile|certfile|keyfile)/,
      /no certificate provided; see cert/,
    ],
    summary: (f) => `the TLS settings of ${f.node} are unusable${f.aside('setting')}`,
    bootFailure: (f) => `its TLS settings are unusable${f.aside('setting')}`,
    cause:
      'A certificate or key is missing, unreadable, not in PEM format or encrypted with another password, or two options contradict each other.',
    fix: 'Check the files in "ssl_options" as the rabbitmq user with "openssl x509" and "openssl pkey". Peer verification needs a cacertfile.',
    prevention: 'Test a TLS connection after every certificate renewal and Erlang upgrade.',
    refines: ['permission_denied', 'access_denied', 'tls_handshake_failed'],
  },
  {
    kind: 'invalid_erlang_config',
    label: 'Configuration',
    severity: 'critical',
    formats: [
      /error in config file/,
      /Failed to load advanced configuration file/,
      /failed_to_read_advanced_configuration_file/,
    ],
    bootFailure: 'advanced.config or rabbitmq.config cannot be read or parsed',
    cause:
      'The file is not a valid Erlang term, or is unreadable. A stray comma or a missing final period is enough.',
    fix: 'Correct the line that the log names. The file must contain one list that ends with a period.',
    prevention: (f) =>
      `Keep as much as you can in rabbitmq.conf, and try changes on a throwaway node first${f.needs('rabbitmq.conf')}.`,
  },
  {
    kind: 'deprecated_environment',
    label: 'Environment',
    severity: 'critical',
    formats: [
      /error: (?<setting>RABBITMQ_\w+) is set but deprecated/,
      /deprecated environment variables detected/,
    ],
    bootFailure: (f) => `the Docker image rejects an environment variable${f.aside('setting')}`,
    meaning: 'Since 3.9, the official image no longer turns these variables into settings.',
    fix: 'Unset the variable, and put the setting in rabbitmq.conf.',
    prevention: 'Pin the image to a version, so that upgrades are deliberate.',
  },
  {
    kind: 'required_feature_flag',
    label: 'Feature flags',
    severity: 'critical',
    formats: [
      /Feature flags: `(?<setting>\w+)`: required feature flag not enabled/,
      /disabled_required_feature_flag, ?(?<setting>\w+)/,
    ],
    hints: [/failed_to_initialize_feature_flags_registry/],
    bootFailure: (f) => `a feature flag that this version requires is not enabled${f.aside('setting')}`,
    cause:
      'The node was upgraded before all feature flags were enabled, or the upgrade skipped a release series. An unpinned image tag does this unnoticed.',
    fix: (f) =>
      `Start the previous version on the same data, and enable each required flag by name with "rabbitmqctl enable_feature_flag"${f.needs('rabbitmqctl enable_feature_flag')}. Then upgrade again, one supported step at a time. Enabling a flag cannot be undone, and "all" can also enable Khepri.`,
    prevention: 'Enable all stable feature flags after every upgrade, and pin the version.',
    step: 'loading the feature flags',
  },
  {
    kind: 'incompatible_feature_flags',
    label: 'Feature flags',
    severity: 'critical',
    formats: [
      /incompatible_feature_flags/,
      /Feature flags: nodes? `.{1,200}?` (?:are incompatible|is INCOMPATIBLE)/,
    ],
    summary: (f) => `${f.node} and another node have incompatible feature flags`,
    bootFailure: 'its feature flags are incompatible with those of the cluster',
    cause:
      'One node has enabled a flag that the other does not support, because their versions or plugins differ. A peer that is unreachable during the check has the same effect.',
    fix: (f) =>
      `Compare "rabbitmqctl list_feature_flags" on both nodes, and run the same version and plugins as the rest of the cluster${f.needs('rabbitmqctl list_feature_flags')}. An enabled flag cannot be disabled.`,
    prevention: 'Enable new feature flags only after every node is upgraded.',
    explains: ['peer_discovery_failed'],
  },
  {
    kind: 'unsupported_upgrade',
    label: 'Upgrade',
    severity: 'critical',
    formats: [
      /Cluster upgrade needed but/,
      /previous_upgrade_failed/,
      /Found lock file at .{1,300}?previous upgrade/,
      /future_upgrades_found/,
      /version_mismatch, ?[[{]/,
    ],
    hints: [/version_not_available/],
    bootFailure: 'its data directory cannot be upgraded to this version',
    cause:
      'The data was written by a newer or much older version, an earlier upgrade was interrupted, or the nodes were started in the wrong order.',
    fix: 'Back up the data directory and start the version that wrote it. After an interrupted upgrade, restore the backup that RabbitMQ made beside it. In a cluster, start the node that stopped last first.',
    prevention: 'Follow the supported upgrade path, and never downgrade in place.',
    step: 'checking the version of the data directory',
  },
  {
    kind: 'erlang_version',
    label: 'Erlang version',
    severity: 'critical',
    formats: [
      /erlang_version_too_old/,
      /This RabbitMQ version cannot run on Erlang/,
      /beam\/beam_load\.c\(\d+\): Error loading/,
      /please re-compile this module with/,
      /Failed to enable plugin .{0,200}?built with an incompatible \(more recent\?\) version of Erlang/,
      /(?:.{0,120} )?incompatible (?:with )?(?:current )?Erlang\/OTP/,
      /Unable to load crypto library/,
      /undef, ?\[\{(?:rabbit, ?boot|crypto, ?|ssl, ?|public_key, ?)/,
    ],
    summary: (f) => `${f.node} could not load code with the installed Erlang`,
    bootFailure: 'the installed Erlang cannot run this RabbitMQ version or one of its plugins',
    cause:
      'Erlang is too old or too new for this release, was built against another OpenSSL, or the installation is incomplete.',
    fix: 'Install an Erlang version from the compatibility table of this RabbitMQ release, and plugins built for it.',
    prevention: 'Pin the Erlang package, and upgrade it together with RabbitMQ.',
    explains: ['plugin_missing'],
  },
  {
    kind: 'crypto_unsupported',
    label: 'Cryptography',
    severity: 'critical',
    formats: [/crypto[:,] ?notsup_to_error/],
    summary: (f) => `a cryptographic algorithm was not available on ${f.node}`,
    bootFailure: 'a cryptographic algorithm that it needs is not available',
    cause: 'FIPS mode forbids the algorithm, or the OpenSSL library that Erlang loaded lacks it.',
    fix: 'Check whether the host runs in FIPS mode, which OpenSSL version Erlang uses, and the setting "password_hashing_module".',
    prevention: 'Test a start after every change to OpenSSL, Erlang or the crypto policy of the host.',
  },
  {
    kind: 'plugin_missing',
    label: 'Plugin',
    severity: 'warning',
    formats: [
      /plugins_not_found, ?\[(?<setting>\w+)/,
      /missing_dependencies, ?\[(?<setting>\w+)/,
      /(?:.{0,100} )?could not be found: (?<setting>rabbitmq_\w+)/,
      /invalid_boot_step_dependency/,
      /duplicate_boot_step/,
      /could not find application file/,
      /Failed to enable some plugins/,
      /Problem reading some plugins/,
      /cannot_read_enabled_plugins_file(?!.{0,300}?eacces)/,
    ],
    summary: (f) => `${f.node} could not load a plugin${f.aside('setting')}`,
    bootFailure: (f) => `a plugin, or an application that it needs, cannot be loaded${f.aside('setting')}`,
    cause:
      'The plugin or a part of Erlang is not installed, the plugin does not match this version, or the "enabled_plugins" file is malformed.',
    fix: 'Check that "enabled_plugins" is one list that ends with a period. Install what is missing, in a build for this version, or take the plugin out of that file.',
    prevention: 'Upgrade community plugins together with RabbitMQ, on every node.',
  },
  {
    kind: 'definitions_import_failed',
    label: 'Definitions',
    severity: 'critical',
    formats: [
      /Please create virtual host \\?"(?<vhost>[^"\\]*)\\?" prior to importing definitions/,
      /Definitions file at path .{1,300}? failed validation/,
      /resources_missing, ?\[ ?\{(?<reason>absent|not_found), ?(?:\{amqqueue, ?)?\{resource, ?<<"(?<vhost>[^"]*)">>, ?(?:queue, ?<<"(?<queue>[^"]*)|exchange, ?<<"(?<exchange>[^"]*))"/,
      /resources_missing, ?/,
      /could_not_read_defs/,
      /failed_to_import_definitions/,
      /Could not read definitions from/,
    ],
    hints: [/rabbit_definitions:\w+\/\d,? line/],
    step: 'importing definitions',
    codes: ['eacces', 'enoent', 'eisdir'],
    summary: (f) => `${f.node} could not import definitions${describeMissing(f)}`,
    bootFailure: (f) => `it could not import its definitions file${describeMissing(f)}`,
    cause: (f) =>
      isAbsent(f)
        ? 'The file binds a queue that exists but was not running yet, or whose node is down. The file itself can be correct.'
        : 'The file is unreadable or not valid JSON, or refers to a vhost, user, queue or exchange that is missing or unavailable.',
    fix: (f) =>
      isAbsent(f)
        ? `Start the other nodes, if any are down. Otherwise remove "${f.term('load_definitions')}" to start this one, and import with "${f.term('rabbitmqctl import_definitions')}" once the queue is running.`
        : `Correct the file, or remove "${f.term('load_definitions')}" to start the node, and import with "${f.term('rabbitmqctl import_definitions')}" to see the error.`,
    prevention: (f) =>
      `Generate the file with "${f.term('rabbitmqctl export_definitions')}", and test it on a blank node.`,
    refines: ['access_denied'],
  },
  {
    kind: 'service_start_timeout',
    label: 'Start timed out',
    severity: 'critical',
    isFromHost: true,
    formats: [/rabbitmq[\w-]*\.service:? [Ss]tart(?:-post)? operation timed out/],
    bootFailure: 'systemd gave up waiting for it',
    cause: 'The node was still recovering queues or waiting for its peers when TimeoutStartSec ran out.',
    fix: "Look at the last lines of the node's own log. Start its peers, or raise TimeoutStartSec.",
    prevention: 'Set TimeoutStartSec well above the longest recovery.',
  },
  {
    kind: 'boot_failed',
    label: 'Boot failed',
    severity: 'critical',
    formats: [
      /BOOT FAILED/,
      /Error during startup/,
      /Exception during startup/,
      /application_start_failure, ?(?:rabbit|mnesia|kernel)/,
      /application: rabbit,? exited: (?!stopped|shutdown)/,
      /\{?"?init terminating in do_boot/,
      /Runtime terminating during boot/,
      /Application rabbit(?:mq_prelaunch)? exited with reason: (?!stopped|shutdown)/,
      /application_start_failure.{0,200}?failed_to_start_child, ?(?!prelaunch)(?<reason>[a-z_]{4,60})/,
      /could_not_start, ?[a-z_]{4}/,
    ],
    context: ['reason', 'function'],
    bootFailure: (f) =>
      explainError(f.value('reason', ''))
        ? `the error was ${f.value('reason', '')}`
        : `the error${f.aside('reason')}${f.value('function', '') && ` in ${f.value('function', '')}`} matches no known cause`,
    meaning:
      'The first error of the startup attempt usually names the cause. Later crash reports only repeat it.',
    fix: "Read the node's log file around this time, and check what changed since the last start: version, configuration, plugins, volumes. Do not delete the data directory: it holds all messages and definitions.",
    prevention: 'Try upgrades and configuration changes on a throwaway node first.',
    component: components.node,
  },
  {
    kind: 'startup_incomplete',
    label: 'Still starting',
    severity: 'warning',
    formats: [/Starting RabbitMQ \d/],
    onlyIfUnresolved: true,
    isLastResort: true,
    summary: (f) => `the log of ${f.node} ends before its startup is complete`,
    cause:
      'The node was still recovering its data or was killed, its error went to the console only, or the log was cut short.',
    fix: (f) =>
      `Check "${f.term('rabbitmq-diagnostics check_running')}". If the node is down, run this command again on its console output (journalctl, or "kubectl logs --previous").`,
    prevention: 'Allow for the longest recovery in startup probes and service timeouts.',
    endsWith: ['startup'],
    reconstructed: true,
  },
  {
    kind: 'service_failed',
    label: 'Service failed',
    severity: 'critical',
    isFromHost: true,
    formats: [
      /Failed to start (?:rabbitmq[\w.-]* - )?RabbitMQ/,
      /Job for rabbitmq[\w-]*\.service failed/,
      /rabbitmq[\w-]*\.service: (?:Failed with result 'exit-code'|Start request repeated too quickly|[Cc]ontrol process exited)/,
      /Starting rabbitmq-server: FAILED/,
      /Back-off restarting failed container rabbitmq/,
      /Couldn't start RabbitMQ in background/,
      /Erlang machine (?:stopped instantly|voluntarily stopped)/,
    ],
    bootFailure: 'these lines report the failure, but not its reason',
    meaning: "The reason is in the node's own output, not in that of the service manager or entrypoint.",
    fix: 'Run this command again on the output of "journalctl -u rabbitmq-server" and on the files in /var/log/rabbitmq. On Kubernetes, use "kubectl logs --previous". For a Bitnami image, set BITNAMI_DEBUG=true.',
    prevention:
      'Keep both the journal and the log files: errors early in the startup reach only the journal.',
  },
];
