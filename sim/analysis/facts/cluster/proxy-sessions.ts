/** The node to which a proxy passed each client's connection, and the servers that it had marked down, over time. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { Journal } from '../../../kernel/journal.ts';
import { proxyServerDown, proxyServerUp, proxySession } from '../../../world/records/proxies.ts';
import { type Span, Spans } from './spans.ts';

const SESSIONS_MAX = 200;

/** A session lasts until the same client opens the next one. `server` is an interned name. */
interface ProxySessionSpan extends Span {
  readonly server: number;
}

export class ProxySessions {
  /** By proxy and client host. */
  private readonly sessions = new Map<string, Spans<ProxySessionSpan>>();
  /** By proxy and server. */
  private readonly markedDown = new Map<string, Spans<Span>>();

  constructor(private readonly journal: Journal) {
    const getMarks = (proxy: number, server: number): Spans<Span> =>
      getOrInsert(
        this.markedDown,
        `${journal.text(proxy)} ${journal.text(server)}`,
        () => new Spans(SESSIONS_MAX),
      );
    journal.on(
      proxyServerDown,
      ({ timeUs, proxy, server }) =>
        void getMarks(proxy, server).begin({ fromUs: timeUs, untilUs: Infinity }),
    );
    journal.on(proxyServerUp, ({ timeUs, proxy, server }) => {
      for (const mark of getMarks(proxy, server).lasting()) mark.untilUs = timeUs;
    });
    journal.on(proxySession, ({ timeUs, proxy, server, client }) => {
      const key = `${journal.text(proxy)} ${journal.text(client)}`;
      const clientSessions = getOrInsert(this.sessions, key, () => new Spans<ProxySessionSpan>(SESSIONS_MAX));
      if (clientSessions.latest !== undefined) clientSessions.latest.untilUs = timeUs;
      clientSessions.begin({ server, fromUs: timeUs, untilUs: Infinity });
    });
  }

  listMarkedDown(proxy: string, server: string): readonly Span[] {
    return this.markedDown.get(`${proxy} ${server}`)?.all ?? [];
  }

  /** The server of the client's latest session; `node` itself if it is not a proxy. Interned names. */
  latest(node: number, host: string): number {
    return this.sessions.get(`${this.journal.text(node)} ${host}`)?.latest?.server ?? node;
  }

  /** The server of the client's session at this time; `node` itself if it is not a proxy. */
  at(node: string, host: string, timeUs: number): string {
    const [session] = this.sessions.get(`${node} ${host}`)?.at(timeUs) ?? [];
    return session === undefined ? node : this.journal.text(session.server);
  }
}
