/** Without room for its columns, a table of choices lists the figures of each row below its name. */
function listChoices(table: string, roomPx: number): string {
  return `@container (max-width:${roomPx}px){
${table},${table} :is(thead,tbody){display:block}${table} thead tr>*+*,${table} td:empty{display:none}
${table} tr{display:flex;flex-wrap:wrap;gap:0 14px}${table} tbody tr{padding-bottom:7px}
${table} tr th{width:100%;padding-bottom:2px}${table} tr td{border:0;padding:0;text-align:left}
${table} [data-head]::before{content:attr(data-head) " ";color:var(--muted);font-weight:400}
}`;
}

/** The parts of an answer, with their problems, steps, gains and costs. */
const TOPIC_STYLE = `
.topic{margin:20px 0;max-width:100ch;line-height:1.42;overflow-wrap:anywhere}
.topic>.topic-title{margin:0 0 8px;padding-bottom:3px;border-bottom:1px solid var(--hairline);font-size:1.06em;font-weight:700;letter-spacing:0;color:var(--ink)}
.topic.has-unsure>.topic-title{color:var(--unsure)}.topic p{margin:0 0 3px}.topic>.item{margin-bottom:8px}
.is-problem>p:first-child:not(.prose){font-weight:600}.topic>.is-problem:has(>p:only-child):has(+.is-problem){margin-bottom:2px}.topic>.prose{margin-bottom:8px}.topic code{font-weight:inherit}
.topic .chain,.wait-parts{margin:3px 0;font-size:.95em}.item>.prose{font-size:.95em}.topic .chain:not(:has(time:not(:empty))){column-gap:0}
.wait-parts{list-style:none;padding:0;display:grid;grid-template-columns:4em max-content minmax(0,1fr);gap:.15rem .6em}.wait-parts li{display:contents}.wait-parts b{text-align:right;font-variant-numeric:tabular-nums}
.wait-parts i{height:8px;margin-top:.45em;border-radius:2px;background:linear-gradient(90deg,transparent min(var(--from),96%),var(--stalled) 0 max(var(--to),calc(var(--from) + 4%)),transparent 0) var(--stalledGround);print-color-adjust:exact}
.is-step,.is-gain,.is-cost{position:relative;padding-left:26px}.mark{position:absolute;left:0}
.is-step>p:first-child,.is-step>.prose{font-size:1em;font-weight:500}.is-step>p>span{font-weight:400}.is-step+.is-step{padding-top:8px;border-top:1px solid var(--hairline)}
.is-gain,.is-cost{margin:2px 0;padding:2px 8px 2px 27px;border-radius:4px;font-size:.95em;background:var(--goodGround)}.is-cost{background:var(--badGround)}
.topic :is(.is-gain,.is-cost)>p{margin:0}.topic :is(.is-gain,.is-cost) code{background:none;padding:0}.is-gain .mark{left:8px;color:var(--good)}.is-cost .mark{left:8px;color:var(--bad)}
.item [data-set]{float:right;margin-left:8px;padding:1px 8px;font-size:13px}.item .listing{clear:right}
.topic .command{display:block;margin-top:6px;padding:5px 8px;color:var(--muted)}.topic .copy{margin:2px 2px 0 8px;padding-block:1px}
.topic .grid{width:100%;margin:0 0 8px;font-size:.95em}.topic .grid :is(th,td){padding:3px 0 3px 14px}.topic .grid tr>:first-child{width:100%;padding-left:0;font-weight:400}
.topic .grid .numbers{min-width:4.5em;white-space:nowrap}.topic .grid .n:last-child{font-weight:650}.topic .grid .is-same .n{font-weight:400;color:var(--muted)}.topic .grid .heading td{padding-top:10px;font-size:13px;color:var(--muted)}
@media (max-width:520px){.wait-parts{grid-template-columns:2.2em max-content minmax(0,1fr)}}
`;

/** The blocks of an answer. */
export const ANSWER_STYLE = `
.severity{display:inline-block;margin:0 0 6px;padding:2px 9px;border-radius:4px;color:var(--page);font-size:13px;font-weight:700;letter-spacing:.05em;text-transform:uppercase}
.say{grid-area:say}.picture{grid-area:picture;min-width:0}.time{grid-area:time;min-width:0}
.say>.prose{font-size:17px;line-height:1.38;margin:6px 0 0}.prose{max-width:100ch;overflow-wrap:anywhere}
.say code,.topic code,.caption code,h1 code{background:var(--sunken);border-radius:4px;padding:0 .2em;font-weight:inherit;line-height:inherit}
.fields{display:grid;grid-template-columns:minmax(4.2rem,max-content) minmax(0,1fr);gap:3px 12px;margin:0 0 8px;max-width:100ch}
.fields>dt{color:var(--muted);font-size:14px;padding-top:2px}.fields>dd{margin:0;overflow-wrap:anywhere}
.inner{margin:.2rem 0}.inner>summary{color:var(--muted);font-size:.9rem}.inner>summary small:not(:empty)::before{content:"("}.inner>summary small:not(:empty)::after{content:")"}.inner>div{margin-top:6px}
.listing{white-space:pre-wrap;overflow-wrap:anywhere;font-size:13px;background:var(--sunken);border-radius:6px;padding:8px 12px;margin:6px 0}
${TOPIC_STYLE}
.say>.fields{display:block;margin:10px 0 0}
.say>.fields>dt{float:left;margin-right:10px;padding-top:2px;font-size:13px;line-height:20px;font-weight:650;letter-spacing:.04em;text-transform:uppercase;color:var(--muted)}
.say>.fields>dd{margin:0 0 8px;font-size:16px;line-height:1.42;text-wrap:pretty;overflow-wrap:anywhere}
.say>.fields>dd>:is(ol,ul).prose{display:flow-root;padding-left:1.5em}.say dd>.scroll{clear:left}.say dd .choices-tried{margin-top:0}.say>.fields>dt:empty{margin:0}
.say b{font-weight:650}
[popover]{margin:auto;max-width:min(540px,calc(100vw - 32px));border:1px solid var(--hairline);border-radius:8px;padding:18px 22px;background:var(--page);color:var(--ink);font-size:16px;line-height:1.5;box-shadow:0 12px 40px #0004}
[popover]>*{display:block}[popover]>*+*{margin-top:8px}.rule-card p{margin:8px 0 0}.rule-card h4{margin:0}.rule-card .source-of{font-size:13px}
.alert{font-size:15px;margin:0 0 10px;padding:6px 12px;border-left:3px solid var(--bad);background:var(--badGround)}.alert>b:not(:empty){margin-right:.4em}
.choices-tried{width:100%;overflow-wrap:normal;font-size:15px;line-height:1.35;margin-top:18px}
.choices-tried th,.choices-tried td{text-align:right;font-weight:400;padding:7px 0 7px 12px;border:0;border-top:1px solid var(--hairline);font-size:inherit;color:inherit}
.choices-tried th:first-child{text-align:left;padding-left:0;overflow-wrap:anywhere;min-width:7.5rem}
.choices-tried thead :is(th,td){color:var(--muted);font-size:13px;border:0;padding-top:0;padding-bottom:4px}
.choices-tried .recommended>*{font-weight:650}
.choices-tried td{white-space:normal}.choices-tried td span{font-weight:650}
.choices-tried .remark td{border:0;padding:0 0 7px;text-align:left;font-size:13px;color:var(--muted);overflow-wrap:anywhere}
.scroll:has(>.is-wide){container-type:inline-size}
${listChoices('.is-wide', 500)}${listChoices('.is-widest', 860)}
.to-copy{display:grid;grid-template-columns:auto minmax(0,1fr);gap:4px 12px;align-items:baseline;font-size:14px;background:var(--sunken);border-radius:6px;padding:8px 8px 8px 12px;margin:10px 0 0}
.to-copy dt{color:var(--muted)}.to-copy dd{margin:0;overflow-wrap:anywhere;display:flex;gap:12px;align-items:baseline;justify-content:space-between}
.to-copy button{flex-shrink:0;background:var(--page);font-size:14px;padding:1px 10px}
.replay svg,.time>svg{display:block;max-width:100%;height:auto}.replay [role=button]{cursor:pointer}
.caption{margin:4px 0;min-height:44px;font-size:15px;line-height:22px}
.caption time{margin-right:4px;font-weight:650;color:var(--accent)}.caption small{display:block;line-height:20px}
.time{margin-top:12px}
.more{margin-bottom:48px}.severity{print-color-adjust:exact}
.fold{border-bottom:1px solid var(--hairline)}.fold:first-child{border-top:1px solid var(--hairline)}
.fold>summary{padding:11px 0;list-style:none;display:flex;flex-wrap:wrap;align-items:baseline;column-gap:12px}
.fold>summary::-webkit-details-marker{display:none}
.fold>summary::before{content:"+";width:12px;color:var(--muted)}.fold[open]>summary::before{content:"–"}
.fold>summary small{font-size:15px;flex:1 1 0;min-width:0;white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
.fold>div{padding:2px 0 18px 24px}.fold>div>section:not([class]){margin-bottom:0}.fold>div>section:not([class])>h2:first-child{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%);white-space:nowrap}
@media (max-width:900px){
.say>.to-copy,.say>.scroll:last-child{margin-bottom:14px}
.say>.fields{margin:8px 0 12px}.say>.fields>dd{font-size:16px;line-height:1.4}
.caption{min-height:66px}.fields{display:block}.fields>dd{margin-bottom:6px}
.fold>summary small{flex-basis:100%;padding-left:24px}
.fold>div{padding-left:0}
}
@media (max-width:520px){
.choices-tried{font-size:13px}.choices-tried th,.choices-tried td{padding-left:6px}.choices-tried thead th{font-size:12px}
.choices-tried th:first-child{min-width:6rem}
.to-copy{grid-template-columns:minmax(0,1fr);gap:0}.to-copy dd+dt{margin-top:6px}
}
details>div[id]{scroll-margin-top:5rem}
@media print{.fold>summary small{font-size:inherit}.fold:not([open]),.inner:not([open]){display:none!important}#change-it,#copy-link,.to-copy button{display:none}}
`.replaceAll('\n', '');

/** The layout and controls of the first screen. Its order on a phone: sentences, picture, time, table. */
export const FIRST_SCREEN = `
.page-bar{max-width:1280px;margin:0 auto;padding:12px 24px 14px;display:flex;gap:0 16px;align-items:baseline;font-size:14px;color:var(--muted)}
.page-bar b{color:var(--ink);white-space:nowrap;overflow:hidden;text-overflow:ellipsis;flex-shrink:0;max-width:40%}
.page-bar .about{white-space:nowrap;overflow:hidden;text-overflow:ellipsis}
.page-bar nav{margin-left:auto;flex-shrink:0;flex-wrap:nowrap;align-items:center;gap:0 18px}
.page-bar nav a{border-bottom:2px solid transparent}.page-bar button{align-self:center;flex-shrink:0}.page-bar .about+button{margin-left:auto}
.first-screen{display:grid;grid-template:"say picture" auto "tried picture" 1fr "time time" auto/minmax(0,17fr) minmax(0,20fr);column-gap:56px;margin-bottom:26px}
.first-screen.has-time{grid-template:"say picture" auto "time time" auto "tried tried" auto/minmax(0,1fr) minmax(0,1fr);column-gap:40px}
.has-time .tried:has(table,dl){display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,30rem),1fr));gap:0 40px;align-items:start}
.has-time .tried:has(td:nth-child(6)){display:block}
.tried{grid-area:tried}
.first-screen h1{display:block;font-size:clamp(26px,2.1vw,30px);line-height:1.16;letter-spacing:-.02em;margin:0;text-wrap:balance;overflow-wrap:anywhere}
.first-screen h1.long{font-size:clamp(20px,1.7vw,23px);line-height:1.24;letter-spacing:-.012em;text-wrap:pretty}
.opening{margin-bottom:14px;overflow-wrap:anywhere}.opening>button{float:right;min-width:7.5rem;margin:2px 0 4px 8px;font-size:14px}.opening+*{clear:both}@media print{.opening>button{display:none}}
.opening>.severity{float:left;margin:5px 12px 0 0}
.opening>h1{display:block;font-size:24px;line-height:1.3;margin:0;overflow-wrap:anywhere}.opening>h1.long{font-size:20px;line-height:1.4;padding-top:2px}
.say.opening>.prose{font-size:16px;margin:4px 0 0;max-width:none}.say.opening>.fields{max-width:none;margin:6px 0}.say.opening>.fields>dd{margin-bottom:3px}
.opening+.first-screen:not(.has-time){grid-template:"say picture" auto "tried tried" auto/minmax(0,17fr) minmax(0,20fr)}
.opening+.first-screen:not(.has-time) .tried:has(table){display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,30rem),1fr));gap:0 40px;align-items:start;margin-top:14px}
.opening+.first-screen:has(.picture:empty) .say{grid-column:1/-1}
.opening>.stack{margin-top:12px}.opening+.first-screen .say>.fields{margin-top:0}
.tried .fields{display:block;margin:10px 0 0;font-size:15px}.has-time .tried .to-copy{margin-top:18px}
.in-short{display:none;font-size:1.1rem;margin:2px 0 18px}html[data-view]:not([data-view=overview]) .in-short{display:block}
.replay-controls{margin-bottom:10px;display:flex;flex-wrap:wrap;gap:8px;align-items:center}
.replay-controls input{flex:1 1 60px;min-width:0;padding:0;margin:0;accent-color:var(--accent)}
.replay-controls button{font-size:14px;border-color:var(--hairline);border-radius:6px;padding:3px 10px;background:var(--page)}
.replay-controls button:hover{border-color:var(--muted)}
.replay-controls .play{background:var(--ink);color:var(--page);border-color:var(--ink);min-width:84px;font-weight:600}
.replay-stills{display:flex}.replay-stills button{border-radius:0;margin-left:-1px}
.replay-stills button:first-child{border-radius:6px 0 0 6px;margin-left:0}.replay-stills button:last-child{border-radius:0 6px 6px 0}
.replay-stills [aria-pressed=true]{background:var(--sunken);font-weight:600}
.keys{margin:auto;border:1px solid var(--hairline);border-radius:8px;padding:18px 22px;background:var(--page);color:var(--ink)}.keys dl{display:grid;grid-template-columns:auto 1fr;gap:8px 18px;margin:0}.keys dd{margin:0}
@media (max-width:1100px){.first-screen{column-gap:28px}}
@media (max-width:900px){
.page-bar{padding:10px 16px 8px;flex-wrap:wrap;gap:0 12px}.page-bar .about{flex:1 1 0;min-width:0}.page-bar nav{margin:4px 0 0;width:100%;order:3;gap:0 8px;justify-content:space-between;font-size:13px}.page-bar nav a{padding-block:8px}.page-bar button{min-height:28px;padding:0 10px}
.first-screen,.first-screen.has-time{display:flex;flex-direction:column}
.tried{order:1}
.first-screen h1{font-size:23px}.first-screen h1.long{font-size:18px;font-weight:600}.opening>.severity{margin:3px 8px 0 0;padding:0 7px}.opening>h1{font-size:18px;line-height:1.4}.opening>h1.long{font-size:17px;padding-top:1px}
.opening>button{min-width:0;min-height:24px;margin-top:0;padding-block:0;font-size:12px}.opening>button~h1{clear:both}
}
@media print{.replay-controls{display:none}}
`.replaceAll('\n', '');
