/** The style sheet of the page. The fonts are system fonts, because the page may fetch nothing. */
import { ANSWER_STYLE, FIRST_SCREEN } from './first-screen-style.ts';
import { KEY_METRICS_STYLE } from './key-metrics.ts';
import { SECTION_STYLE } from './section-style.ts';
import { TABS } from './tab-names.ts';
import { TRACE_STYLE } from './trace-style.ts';
import { SERVICE_GRAPH_STYLE } from './graph-style.ts';

const BASE = `
*,*::before,*::after{box-sizing:border-box}
html{font:16px/1.5 system-ui,-apple-system,"Segoe UI",Roboto,"Liberation Sans",sans-serif;background:var(--page);color:var(--ink);-webkit-text-size-adjust:100%;scroll-padding-top:1rem}
body{margin:0;overflow-wrap:break-word}.numbers{overflow-wrap:normal;text-align:right}
main,footer{width:100%;max-width:1280px;margin:0 auto;padding:0 24px}
h2{font-size:1.25rem;line-height:1.3;margin:0 0 .6rem;letter-spacing:-.01em}
h3{font-size:.86rem;margin:0 0 .4rem}
p{margin:0 0 .6rem}
a{color:inherit;text-decoration-color:var(--muted);text-underline-offset:.15em}
a:hover{text-decoration-color:currentColor}
:focus-visible{outline:2px solid var(--accent);outline-offset:2px}
code{font:max(13px,.88em)/1.4 ui-monospace,SFMono-Regular,Menlo,Consolas,"Liberation Mono",monospace;overflow-wrap:anywhere}
small{font-size:.82rem;color:var(--muted)}
section{margin:0 0 2.4rem}
.lead{max-width:80ch;color:var(--muted)}
.delivery-counts{margin:.8rem 0;font-size:.93rem;max-width:100ch}
.cut{color:var(--muted);font-size:.86rem;font-style:italic}
.bad,b.is-bad{color:var(--bad)}b.is-unsure,div.is-unsure{color:var(--unsure)}b.is-good{color:var(--good)}
.unseen{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
.scroll{overflow-x:auto}
.tall{max-height:22rem;overflow:auto}
details>summary{cursor:pointer}
.block>summary{padding:.6rem .9rem;background:var(--surface);border:1px solid var(--hairline);border-radius:6px}
.block>summary h2{display:inline;font-size:1rem}
.block[open]>summary{border-radius:6px 6px 0 0}
.block>:not(summary){margin-left:.9rem;margin-right:.9rem}
table{border-collapse:collapse;font-size:.86rem;font-variant-numeric:tabular-nums;min-width:min(100%,20rem)}
caption{text-align:left;font-weight:650;padding:.3rem 0}
th,td{text-align:left;padding:.22rem .9rem .22rem 0;border-bottom:1px solid var(--hairline);vertical-align:top}
thead th{color:var(--muted);font-weight:500;font-size:.82rem}
.n{text-align:right;white-space:nowrap}
.breaks,.expectations td:nth-child(n+2):not(:last-child),#configuration :is(th,td){overflow-wrap:anywhere;min-width:5.5em}caption,.figures td a{overflow-wrap:anywhere}
`;

const HEAD = `
.brand{margin:0;font-weight:700;letter-spacing:.01em}
.brand::before{content:"";display:inline-block;width:.62em;height:.62em;border-radius:2px;background:var(--accent);margin-right:.5em}
nav{display:flex;flex-wrap:wrap;gap:.2rem 1.1rem}
nav a{color:var(--muted);text-decoration:none}
nav a:hover{color:var(--ink);text-decoration:underline}
h1{font-size:clamp(1.25rem,2.3vw,1.82rem);line-height:1.25;letter-spacing:-.018em;margin:0 0 .45rem;display:flex;flex-wrap:wrap;align-items:baseline;gap:.2em .6em}
.sentence{flex:1 1 18em;min-width:0;overflow-wrap:anywhere}
.expected{margin:0 0 .5rem;display:flex;flex-wrap:wrap;gap:.1rem .6rem}.expected span{color:var(--muted)}.expected a{overflow-wrap:anywhere}
.tiles dl{display:flex;flex-wrap:wrap;gap:1px;background:var(--hairline);border:1px solid var(--hairline);border-radius:6px;overflow:hidden;margin:0}
.tiles{margin-bottom:.9rem}
.tile{flex:1 1 8rem;background:var(--surface);padding:.5rem .82rem .55rem;display:flex;flex-direction:column;min-width:0}
.tile dt{order:2;font-size:.82rem;color:var(--muted);line-height:1.25}
.tile dd{margin:0;font-size:1.45rem;line-height:1.2;font-weight:650;letter-spacing:-.01em;font-variant-numeric:tabular-nums}
.tile .check{order:3;font-size:.82rem;font-weight:500;letter-spacing:0;line-height:1.3;margin-top:.15rem;overflow-wrap:anywhere}
.tile.is-bad{background:var(--badGround);box-shadow:inset 0 3px 0 var(--bad)}
.tile.is-bad dd:not(.check){color:var(--bad)}
.tile.is-unsure{box-shadow:inset 0 3px 0 var(--unsure)}
a.failed{color:var(--unsure);font-weight:650}
a.held{color:var(--muted)}
`;

const STACK = `
#timeline{margin-bottom:2rem}
.stack{overflow-x:auto;border:1px solid var(--hairline);border-radius:6px;background:var(--surface)}
.rows{width:max-content;min-width:100%}
.zoom-note{margin:0;padding:2px 8px;border-top:1px solid var(--hairline);font-size:.82rem;color:var(--muted)}
:root{--plot:1056px;--gutter:174px}@media screen and (min-width:1000px){:root{--gutter:clamp(174px,var(--label-width,0px),30vw)}}
.plot{flex:none;position:relative}
.pins{position:absolute;z-index:1;bottom:0;left:0;height:24px}
.pins a{position:absolute;top:0;height:24px;border:3px solid transparent;text-align:center;text-decoration:none;white-space:nowrap;font-size:11px;font-weight:700;line-height:18px;font-variant-numeric:tabular-nums;border-radius:12px;background:var(--ink) padding-box;color:var(--surface)}.pins a:hover{background-color:var(--accent)}
.spot,.spot:hover{position:absolute;padding:0;border:0;background:none;border-radius:4px}.spot:hover{outline:2px solid var(--accent);outline-offset:-2px}
.part-tip{position:fixed;z-index:9;width:max-content;max-width:min(26rem,calc(100vw - 16px));padding:6px 10px;border:1px solid var(--hairline);border-radius:6px;background:var(--page);color:var(--ink);font-size:13px;box-shadow:0 4px 16px #0003;pointer-events:none}
.spot-card{width:min(1040px,calc(100vw - 32px));border:1px solid var(--hairline);border-radius:8px;padding:18px 22px;background:var(--page);color:var(--ink);box-shadow:0 12px 40px #0004}.spot-card h2{font-size:1.1rem}.spot-card .close{float:right;margin-left:12px}
button.opener,button.opener:hover{min-width:24px;min-height:24px;padding:0;border:0;background:none;font:inherit;color:inherit;text-align:inherit;text-decoration:underline dotted;text-underline-offset:.2em}button.opener:hover{text-decoration-style:solid}
.row-title button.opener{min-height:0}@media (min-width:730px){.row-title b{text-align:right}}
.cause{display:flex;flex-wrap:wrap;gap:0 1rem;align-items:baseline;margin:0 0 .4rem;padding:.35rem .8rem;border:1px solid var(--hairline);border-left:4px solid var(--fate);border-radius:4px;background:var(--surface)}
.cause>b{flex:0 0 11rem;color:var(--fate)}.cause>span{flex:1 1 18rem;min-width:0;overflow-wrap:anywhere}.cause small{display:block}
.row-title{display:flex;flex-wrap:wrap;align-content:center;align-items:center;justify-content:space-between;gap:0 8px;height:100%;padding:0 10px 0 8px;border-left:4px solid var(--tone);font-size:.82rem;line-height:1.25;font-weight:650;white-space:nowrap}.row-title i{font-style:normal}.row-title b{font-size:1rem;font-variant-numeric:tabular-nums}.row-title.is-empty{font-weight:400;color:var(--muted)}.row-title.is-empty b{font:inherit}
.below-stack{display:flex;flex-wrap:wrap;align-items:center;justify-content:space-between;gap:0 1rem}.filters{display:flex;flex-wrap:wrap;gap:8px;margin:4px 0;min-width:0;max-width:100%}.filters>*{min-width:0;max-width:14rem;padding:2px 6px;border-color:var(--faultLine)}
.moment-panel{position:sticky;bottom:0;z-index:5;max-height:42vh;overflow-y:auto;margin:0 0 .6rem;padding:.4rem .8rem .5rem;background:var(--surface);border:1px solid var(--muted);border-radius:6px;font-size:.86rem;line-height:1.4;font-variant-numeric:tabular-nums}
.moment-panel.is-empty{position:static;padding:0;border:0;background:none;color:var(--muted)}.moment-panel.is-empty b{font-weight:400}.moment-panel:not(.is-pinned) button{display:none}
:is(.row-faults,.row-workloads) .mark-text[font-weight="600"] text,.plot .mark-text:is([font-weight="650"],[font-weight="700"]) text,.row-faults .mark-text[font-style] text,.plot .role-axis-label text{paint-order:stroke;stroke:var(--surface);stroke-width:3px;stroke-linejoin:round}
.when-tablet,.when-phone{display:none}
.row{display:flex;margin:0;border-top:1px solid var(--hairline)}
.row:first-child{border-top:0}
.gutter{position:sticky;left:0;z-index:1;flex:none;width:var(--gutter);background:var(--surface);border-right:1px solid var(--hairline);overflow:hidden}
.plot{cursor:crosshair;touch-action:pan-y;user-select:none;-webkit-user-select:none}.plot a{cursor:pointer}
.plot svg{display:block}
.moment-panel p{display:flex;gap:.5rem;align-items:baseline;margin:0}.moment-panel p b{margin-right:auto}.moment-panel [hidden]{display:none}.moment-panel button{padding:0 .6em}
.moment-values{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(11.5rem,44%),1fr));gap:.2rem 1.2rem}.moment-panel dl{margin:0;min-width:0}.moment-panel dt{color:var(--muted)}.moment-panel dd{margin:0;overflow-wrap:anywhere}.moment-panel dd span{font-weight:600}
.moment-panel:not(.is-pinned,.is-empty){position:fixed;inset:var(--y) auto auto var(--x);z-index:7;width:min(27rem,100vw);max-height:100vh;margin:0;pointer-events:none;font-size:12px;line-height:1.3;border-color:var(--faultLine);box-shadow:0 4px 16px #0003}
.moment-panel:not(.is-pinned) .moment-values{display:block}.moment-panel:not(.is-pinned) dl{display:grid;grid-template-columns:7rem minmax(0,1fr);margin-top:2px;padding-top:2px;border-top:1px solid var(--hairline)}.moment-panel:not(.is-pinned) dd{grid-column:2}
.selection[hidden],.whole-run[hidden]{display:none}
.selection{position:absolute;z-index:3;top:0;bottom:0;pointer-events:none;background:color-mix(in srgb,var(--accent) 16%,transparent);border:solid var(--accent);border-width:0 1px}
.whole-run{position:absolute;z-index:2;top:2px;left:6px;padding:0 .45em;font-size:.82rem;line-height:1.4;color:var(--accent);border-color:var(--accent);white-space:nowrap}
.plot text{font-family:system-ui,-apple-system,"Segoe UI",Roboto,"Liberation Sans",sans-serif;font-variant-numeric:tabular-nums}
.lane{position:absolute;left:12px;right:8px;font-size:.82rem;white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
.row-queues .lane:not(.lane-heading){left:22px;color:var(--muted)}
.row-nodes .lane,.row-queues .lane:not(.lane-heading){direction:rtl;text-align:left}
.lane-measure{display:flex;flex-wrap:wrap;align-content:center;gap:0 4px;right:10px;font-size:12px;line-height:12px}.lane-measure i{color:var(--muted)}.lane-measure>span{display:flex;flex:auto;justify-content:space-between;gap:3px;min-width:0}@media(min-width:730px){.lane-measure{align-items:baseline;right:5px}.lane-measure i{font-size:11px}.lane-measure>span{align-items:baseline}}.lane-measure :is(bdi,i){font-style:normal;min-width:0;overflow-x:clip;text-overflow:ellipsis}
.lane-heading{font-weight:650}.row-queues .gutter{overflow:visible}.row-queues .lane-heading{right:auto;max-width:70rem;background:var(--surface);padding-right:.4em}
.key{padding:7px 8px 0 12px;font-size:.82rem;line-height:1.3}
.key strong{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:2;font-weight:600;line-height:1.2;overflow:hidden;overflow-wrap:anywhere}
.key small{font-weight:400}
.key li{white-space:nowrap}
.cite{white-space:nowrap;font-size:.92em;color:var(--muted)}
.key ul{list-style:none;margin:.15rem 0 0;padding:0;color:var(--muted)}
.key svg{margin-right:6px;vertical-align:-1px}
.legend{list-style:none;display:flex;flex-wrap:wrap;gap:.1rem 1.1rem;padding:0;margin:.45rem 0;font-size:.82rem;color:var(--muted)}
.legend svg{margin-right:.4em;vertical-align:-1px}.legend rect{stroke:var(--hairline)}
.data>details{margin-top:.5rem}
.data[open]{padding-bottom:.6rem}
`;

const PARTS = `
.story{list-style:none;margin:0;padding:0;background:var(--surface);border:1px solid var(--hairline);border-radius:6px}
.story li{display:grid;grid-template-columns:2rem 6rem 1fr;gap:.4rem;padding:.32rem .9rem;border-top:1px solid var(--hairline);overflow-wrap:anywhere}
.story li:first-child{border-top:0}
.pin{align-self:start;margin-top:.2em;justify-self:start;min-width:1.4em;text-align:center;font-size:.82rem;font-weight:700;line-height:1.4;padding:0 .3em;border-radius:1em;background:var(--ink);color:var(--surface)}
time{font-variant-numeric:tabular-nums;color:var(--muted);white-space:nowrap}
.note{margin-left:1.2rem;font-size:.82rem;font-weight:650;white-space:nowrap}
.note.failed{color:var(--unsure)}.note.held{color:var(--muted)}.note.fault{color:var(--fault)}
footer{padding-bottom:2.4rem;font-size:.86rem;color:var(--muted)}
footer details{margin-bottom:.6rem}
`;

const VIEWS = `
.story .frame{color:var(--muted)}.story .frame .pin{background:none;color:var(--muted)}
.moment{text-decoration:none}.moment time{color:inherit;text-decoration:underline;text-decoration-style:dotted;text-underline-offset:.2em}
.chain{list-style:none;margin:0;padding:0;display:grid;grid-template-columns:auto 1fr;gap:.15rem .7em}.chain li{display:contents}
.chain time{color:var(--muted);font-variant-numeric:tabular-nums;text-align:right}.chain span{min-width:0;overflow-wrap:anywhere}
.halves .is-pinned{counter-reset:why;grid-template-columns:max-content 1fr}
.halves .is-pinned time:not(:empty)::before{counter-increment:why;content:counter(why,upper-alpha);float:left;width:18px;margin:3px 8px 0 0;border-radius:9px;text-align:center;font-size:11px;font-weight:700;line-height:18px;background:var(--ink);color:var(--surface)}
.because{display:block;line-height:1.4;margin-top:.1rem}.because span{margin-left:.6em;white-space:nowrap}
.mermaid{margin-top:.6rem}.mermaid pre,#commands pre{overflow-x:auto;background:var(--sunken);border-radius:4px;padding:.6rem .82rem;font-size:.82rem}
.copy{float:right}
.rule{margin:0 0 .9rem;max-width:100ch}.rule h4{margin:0;font-size:.93rem}.rule p{margin:.1rem 0;max-width:none}
.source-of{font-size:.82rem;color:var(--muted);display:flex;flex-wrap:wrap;gap:0 1.4rem;overflow-wrap:anywhere}
.meant,.rule:target{outline:2px solid var(--accent);outline-offset:2px;border-radius:2px}
.source tr.meant{outline-offset:-2px}
section.meant{outline:0}
#configuration{margin-top:1rem}#configuration th{font-weight:400;padding-right:1.4rem}
.cursor{position:absolute;top:0;bottom:0;width:0;pointer-events:none}
.cursor:not(.hover)::before{content:"";position:absolute;inset-block:0;z-index:-1;border-left:2px solid var(--accent)}
.cursor.hover{border-left:1px dashed var(--muted);z-index:2}
.cursor span{position:absolute;z-index:2;top:2px;left:3px;background:var(--surface);border:1px solid var(--hairline);border-radius:3px;padding:0 .3em;font-size:.82rem;white-space:nowrap}
.cursor.late span{left:auto;right:3px}
.rows{position:relative;isolation:isolate}
label{font-size:.86rem}
.phase::before{content:"";display:inline-block;height:.9em;border-left:1px dotted var(--muted);margin-right:.5em;vertical-align:-.1em}.phase.drain::before{border-left-style:dashed}
.found{margin-bottom:1rem}.life-of{margin:0;font-size:1.05rem}
.controls>*{min-width:0;max-width:100%}
tr.disputed td{background:var(--unsureGround)}tr.now td{background:var(--unsureGround)}
button,input,select{max-width:100%;font:inherit;font-size:.86rem;color:var(--ink);background:var(--surface);border:1px solid var(--muted);border-radius:4px;padding:.2rem .6rem}
button{cursor:pointer}button:hover{background:var(--sunken)}button:disabled,button[aria-disabled=true]{color:var(--muted);border-color:var(--hairline);background:none;cursor:default}
@media screen{
html[data-view] nav a[aria-current]{color:var(--ink);font-weight:650;border-bottom:2px solid var(--accent)}
html[data-view]:not([data-view=overview]) h1{font-size:1rem;margin-bottom:1.1rem}
.in-print{display:none}
.term:hover::after,.term:focus::after{content:attr(data-means);position:fixed;z-index:5;left:50%;bottom:1rem;transform:translateX(-50%);width:min(36rem,calc(100vw - 1.6rem));padding:.6rem .9rem;border-radius:6px;background:var(--ink);color:var(--surface);font:400 .93rem/1.45 system-ui,sans-serif;letter-spacing:0;white-space:normal;text-align:left}
.term{text-decoration:underline dotted var(--muted);text-underline-offset:.2em;cursor:help}
${TABS.map((view) => `html[data-view=${view}] [data-views]:not([data-views~=${view}]){display:none}`).join(
  '\n',
)}
}
`;

const NARROW = `
@media(max-width:1000px){.course{grid-template-columns:minmax(0,1fr)}}
@media screen and (max-width:1279px){.when-desktop{display:none}.when-tablet{display:block}}
@media screen and (max-width:729px){
:root{--gutter:100px}
.when-tablet,.when-wide{display:none}.when-phone{display:block}
.row-title{flex-flow:column nowrap;align-items:start;justify-content:center;padding:0 0 0 4px;font-size:12.5px}.row-title i,.row-title.is-empty b{display:none}
.key{padding:5px 2px 0 8px;font-size:12px}.key svg{width:12px}
}
@media screen and (max-width:800px){
.stacks{min-width:0!important}.stacks,.stacks tbody,.stacks caption{display:block}.stacks tbody th{border:0;padding:0;width:100%}.stacks thead{display:none}
.stacks tr{display:flex;flex-wrap:wrap;gap:0 .9rem;padding:.4rem .6rem;border-bottom:1px solid var(--hairline)}
.stacks tr.missed{background:var(--unsureGround)}
.stacks td{background:none!important;border:0;padding:0!important;width:auto!important;min-width:0;text-align:left;overflow-wrap:anywhere;white-space:normal}
.stacks td[data-head]::before{content:attr(data-head) " ";color:var(--muted);font-weight:400}
.stacks td:is(:empty,:has(>span:only-child:not([class]):empty)){display:none}.stacks .values{display:inline}
}
@media(max-width:640px){
main,footer{padding:0 14px}
.row-queues .lane-heading{max-width:calc(100vw - 50px);direction:rtl}
.events,.events tbody{display:block}.events thead{display:none}
.events tbody tr{display:flex;flex-wrap:wrap;gap:0 .7rem;padding:.3rem 0;border-bottom:1px solid var(--hairline)}
.events td{border:0;padding:0;overflow-wrap:anywhere;min-width:0;max-width:100%}.events td a{display:inline-block;min-height:24px}.events td:empty{display:none}
.compact :is(th,td){font-size:12px;padding-right:6px;white-space:normal}
:is(.events,#cluster) caption{display:block}.figures td,.expectations td{overflow-wrap:anywhere}
#cluster table,#cluster tbody,#cluster td{display:block}#cluster thead{display:none}
#cluster tr{display:block;padding:.3rem 0;border-bottom:1px solid var(--hairline)}
#cluster td{display:flex;gap:.6rem;border:0;padding:0;text-align:left;white-space:normal}#cluster td[data-head]::before{content:attr(data-head);flex:0 0 7.4rem;color:var(--muted)}#cluster td span{min-width:0;overflow-wrap:anywhere}
.source th,.source td{padding:0 .4rem}.source th{width:2.4rem}
.story li{grid-template-columns:1.7rem 1fr}.story li span:last-child{grid-column:2}
.fate>summary{grid-template-columns:auto 1fr}.why{grid-column:1/-1;grid-row:2}.fate>summary .rules{grid-column:1/-1;justify-self:end}
.life li{grid-template-columns:4.6rem 1fr;gap:0 1.5rem}.life .step{grid-column:2}.life time{grid-row:span 2}.key svg{margin-right:3px}
.lane{left:8px;right:4px}.lane-measure{right:2px;font-size:11px;line-height:11px;letter-spacing:-.03em}.lane-measure b{font-weight:400}.expectations td:first-child{white-space:nowrap}
.life li::before{left:5.22rem}.life li::after{left:5.48rem}
}
`;

const PRINT = `
@media print{
html{font-size:11px;background:#fff}
main,footer{max-width:none;padding:0}
nav,.siblings,.controls,.classes,.copy,.found,.cursor.hover,.moment-panel,.whole-run,.filters{display:none}
html:not([data-view=life]) #life,#cluster-views,html:not([data-view=life]) #messages,html:not([data-view=explorer]) #explorer{display:none}
.stack{overflow:visible;border:0;zoom:.57}
.gutter{position:relative}
h2,h3,summary{break-after:avoid}.stack,.fate,.row,.tile,.legend,tr{break-inside:avoid}
.block:not([open]),#rules .block>:not(summary):not(.relevant){display:none}
.in-print,#rules .block{display:block}#rules .block::details-content{content-visibility:visible}
.source tr:nth-child(n+151){display:none}
.rule{break-inside:avoid}.explorer-box{overflow:visible}.explorer-chart{max-width:100%}
*{print-color-adjust:exact;-webkit-print-color-adjust:exact}
}
`;

const joinSheets = (...sheets: string[]): string => sheets.join('').replaceAll('\n', '');

export const REPORT_STYLE = joinSheets(
  BASE,
  HEAD,
  STACK,
  SECTION_STYLE,
  PARTS,
  VIEWS,
  TRACE_STYLE,
  NARROW,
  PRINT,
  ANSWER_STYLE,
  FIRST_SCREEN,
  KEY_METRICS_STYLE,
);

/** The playground has its own layout, and no sections, traces or key metrics. */
export const PLAYGROUND_STYLE = joinSheets(
  BASE,
  HEAD,
  STACK,
  PARTS,
  VIEWS,
  NARROW,
  PRINT,
  ANSWER_STYLE,
  SERVICE_GRAPH_STYLE,
);
