/** The keywords of HAProxy's manual (chapters 4.1 and 5.2 of 2.6 and 3.5), by what a run does with them. */
import { listTableOptions } from '../text/option-table.ts';

function listWords(text: string, prefix = ''): readonly string[] {
  return text.split(/\s+/).map((word) => prefix + word);
}

/** Sections that pass no connections on. */
export const OTHER_SECTIONS =
  listWords(`global resolvers userlist peers mailers program http-errors ring log-forward
  cache fcgi-app crt-store traces log-profile acme healthcheck`);

export const PROXY_KEYWORDS = {
  modelled: [
    ...listWords('balance default-server http-check mode retries server'),
    ...listWords('check client connect server tunnel', 'timeout '),
    ...listWords('httpchk redispatch', 'option '),
  ],
  /** The model has no addresses, log or statistics page, and passes on neither HTTP nor TLS. */
  harmless: [
    ...listWords(`acl bind bind-process capture compression cookie declare description email-alert enabled errorfile
      errorfiles errorloc errorloc302 errorloc303 error-log-format hash-type http-after-response http-error
      http-request http-response http-reuse http-send-name-header id log log-format log-format-sd log-tag
      max-keep-alive-queue monitor monitor-uri redirect server-state-file-name source stats stick-table
      unique-id-format unique-id-header use-fcgi-app dynamic-cookie-key guid hash-balance-factor
      hash-preserve-affinity log-steps max-session-srv-conns quic-initial ssl-f-use`),
    ...listWords('client-hs http-keep-alive http-request tarpit', 'timeout '),
    ...listWords(
      `accept-invalid-http-request accept-invalid-http-response allbackups checkcache contstats disable-h2-upgrade
      dontlog-normal dontlognull forwardfor h1-case-adjust-bogus-client h1-case-adjust-bogus-server
      http-buffer-request http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive
      http-restrict-req-hdr-names http-server-close http-use-proxy-header httpclose httplog httpslog
      idle-close-on-response log-health-checks log-separate-errors logasap originalto prefer-last-server socket-stats
      splice-auto splice-request splice-response tcp-check tcp-smart-accept tcp-smart-connect tcplog
      accept-unsafe-violations-in-http-request accept-unsafe-violations-in-http-response forwarded
      http-drop-request-trailers http-drop-response-trailers use-small-buffers`,
      'option ',
    ),
  ],
  /** These can matter, and are left out with a warning. */
  ignored: [
    ...listWords(`backlog clitcpka-cnt clitcpka-idle clitcpka-intvl default_backend filter filter-sequence fullconn
      load-server-state-from-file maxconn rate-limit retry-on srvtcpka-cnt srvtcpka-idle srvtcpka-intvl tcp-request
      tcp-response use_backend`),
    ...listWords('client-fin queue server-fin', 'timeout '),
    ...listWords('abortonclose clitcpka independent-streams nolinger srvtcpka tcpka', 'option '),
  ],
  /** These decide which server gets a connection, so a run without them would be about another proxy. */
  refused: [
    ...listWords(`disabled dispatch external-check force-persist ignore-persist persist server-template stick
      tcp-check transparent use-server be-unpublished force-be-switch`),
    ...listWords(
      `external-check ldap-check mysql-check persist pgsql-check redis-check smtpchk spop-check ssl-hello-chk
      transparent`,
      'option ',
    ),
  ],
};

/** Spellings that HAProxy 2.1 removed, and that old guides still use. */
export const FORMER_KEYWORDS: ReadonlyMap<string, string> = new Map([
  ['clitimeout', 'timeout client'],
  ['contimeout', 'timeout connect'],
  ['srvtimeout', 'timeout server'],
  ['redispatch', 'option redispatch'],
]);

/** Any other option of a server is refused. */
export const SERVER_OPTIONS = listTableOptions({
  modelled: 'check no-check inter= fastinter= downinter= rise= fall= on-marked-down= port= weight= maxconn=',
  harmless: `allow-0rtt alpn= ca-file= check-alpn= check-send-proxy check-sni= check-ssl ciphers= ciphersuites= cookie=
    crl-file= crt= enabled force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 id= init-addr= log-proto=
    max-reuse= namespace= no-agent-check no-backup no-check-send-proxy no-check-ssl no-send-proxy no-send-proxy-v2
    no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-ssl no-ssl-reuse no-sslv3 no-tfo no-tls-tickets no-tlsv10
    no-tlsv11 no-tlsv12 no-tlsv13 non-stick npn= pool-low-conn= pool-max-conn= pool-purge-delay= proxy-v2-options=
    redir= resolve-net= resolve-opts= resolve-prefer= resolvers= send-proxy send-proxy-v2 send-proxy-v2-ssl
    send-proxy-v2-ssl-cn sni= source= ssl ssl-max-ver= ssl-min-ver= ssl-reuse stick tfo tls-tickets verify=
    verifyhost= ws= cc= check-pool-conn-name= check-sni-auto client-sigalgs= curves= guid= hash-key= idle-ping= ktls=
    log-bufsize= no-check-reuse-pool no-check-sni-auto no-renegotiate no-sni-auto no-verifyhost pool-conn-name=
    quic-cc-algo= renegotiate shard= sigalgs= sni-auto`,
});

/** The keyword of a line, such as `retries` or `timeout client`. */
export function readKeyword([first = '', second = '']: readonly string[]): string {
  return first === 'option' || first === 'timeout' ? `${first} ${second}` : first;
}
