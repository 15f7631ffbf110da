/** Records about proxies in front of the nodes: health of servers, connections of clients, life of the process. */
import { record } from './record.ts';

/** Health checks have marked a server as down. `reason` is HAProxy's text for the result of the last check. */
export const proxyServerDown = record('proxy_server_down', 'proxy server reason because');
export const proxyServerUp = record('proxy_server_up', 'proxy server');
/** A client's connection was passed on to a server and is established. */
export const proxySession = record('proxy_session', 'proxy server client');
/** A client waits, because the proxy's attempt to connect to its server gets no answer. */
export const proxyWaiting = record('proxy_waiting', 'proxy server because');
/** A client was turned away, because its server refused the connection or no server is up. */
export const proxyRefused = record('proxy_refused', 'proxy client reason because');
/** The proxy has closed a connection on which no byte had passed for too long. */
export const proxyTimedOut = record('proxy_timed_out', 'proxy client because');
/** The proxy has reset a connection to a server that had not received all of the client's data. */
export const proxyDiscarded = record('proxy_discarded', 'proxy server client because');
export const proxyKilled = record('proxy_killed', 'proxy');
export const proxyStarted = record('proxy_started', 'proxy');
