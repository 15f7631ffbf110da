/** Writes the page of a cluster that real clients use. Its script polls the state twice a second and sends faults. */
import { renderServedPage } from '../../../reports/page/scripted-pages.ts';
import { html } from '../../../reports/page/markup.ts';

const STYLE = `
.tiles dl{grid-template-columns:repeat(5,auto);margin-top:14px}
section h2:not(:first-child){margin-top:1.4rem}
@media (max-width:50rem){.tiles dl{grid-template-columns:repeat(2,1fr)}.tile:last-child{grid-column:1/-1}}
.tile.has-loss dd{color:var(--lost)}
#map [data-node]{cursor:pointer}#map [data-node]:hover>rect:first-child{stroke:var(--accent);stroke-width:2.5}
#menu{min-height:6.2rem;margin:.4rem 0;font-size:14px}#menu>div{display:flex;flex-wrap:wrap;gap:.3rem;align-items:center;margin-bottom:.3rem}#menu b{min-width:7.5rem}
#refusal,#ended{color:var(--bad);margin:0;white-space:pre-line}.ended :is(#verdict .severity,#map,#timelines){filter:grayscale(1)}.ended #menu{visibility:hidden}
.say h2{font-size:13px;font-weight:400;color:var(--muted);margin:14px 0 4px}
#story{list-style:none;margin:0;padding:0;line-height:1.5rem;height:12rem;overflow:auto}#story .lost{font-weight:650}
#story li{display:grid;grid-template-columns:4rem minmax(0,1fr)}#story time{color:var(--muted);font-variant-numeric:tabular-nums}
`;

export function renderLive(name: string): string {
  return renderServedPage(
    {
      title: `${name} · live`,
      style: STYLE,
      body: html`<main>
        <section class="first-screen has-time">
          <div class="say">
            <p id="ended" role="status"></p>
            <div id="verdict" aria-live="polite"><h1>The cluster is starting.</h1></div>
            <h2>Events, newest first</h2>
            <ol id="story" tabindex="0" aria-label="Events"></ol>
          </div>
          <div class="picture">
            <div id="map" class="replay"></div>
            <div id="menu"></div>
            <p id="refusal" role="alert"></p>
          </div>
          <div class="time">
            <div id="timelines"></div>
            <p class="lead">
              The last ten minutes. Clients that stay connected but get no confirms or deliveries appear only
              in the final result.
            </p>
          </div>
          <div class="tried tiles"><dl id="counts"></dl></div>
        </section>
        <section>
          <h2>Queues</h2>
          <div class="scroll" tabindex="0" role="group" aria-label="Queues"><table id="queues"></table></div>
          <h2>Clients</h2>
          <div class="scroll" tabindex="0" role="group" aria-label="Clients">
            <table id="clients"></table>
          </div>
        </section>
        <noscript>This page requires JavaScript.</noscript>
      </main>`,
    },
    name,
    html`<span id="clock"></span>`,
  );
}
