/** The style of a report's sections below its first screen: fates, tables, the source, node cards and the explorer. */
export const SECTION_STYLE = `
.fate{background:var(--surface);border:1px solid var(--hairline);border-left:4px solid var(--fate);border-radius:4px;margin:0 0 .5rem}
.fate>summary{display:grid;grid-template-columns:12rem 1fr auto;gap:.2rem 1rem;padding:.55rem .9rem;align-items:baseline;list-style:none}
.fate>summary::-webkit-details-marker{display:none}
.fate>summary .rules::after{content:"+";font-weight:700;margin-left:.7rem;color:var(--muted);display:inline-block;width:.8em}
.fate[open]>summary .rules::after{content:"–"}
.what b{color:var(--fate)}
.what small,.why small{display:block}
.why{overflow-wrap:anywhere;min-width:0}
.rules{max-width:11rem}.rules code{overflow-wrap:anywhere}
.rules code,.step code{background:var(--sunken);border-radius:3px;padding:.05rem .35rem}
.fate>.cut{padding:0 .9rem}
.course{display:grid;grid-template-columns:minmax(0,3fr) minmax(0,2fr);gap:.4rem 2rem;padding:.7rem .9rem .9rem;border-top:1px solid var(--hairline)}
.life{list-style:none;margin:0;padding:0;font-size:.86rem}
.life li{display:grid;grid-template-columns:6.4rem minmax(7rem,10rem) 1fr;gap:0 1.5rem;padding:.2rem 0;position:relative}
.life time{text-align:right}
.life time small{display:block;line-height:1.1}
.life li::before{content:"";position:absolute;left:7.02rem;top:.62rem;width:.62rem;height:.62rem;border-radius:50%;background:var(--surface);border:2px solid var(--fate);z-index:1}
.life li::after{content:"";position:absolute;left:7.28rem;top:.82rem;bottom:-.82rem;width:2px;background:var(--hairline)}
.life li:last-child::after{display:none}
.life li:last-child::before{background:var(--fate)}
.life .place,.life .step{min-width:0}
.ids{display:flex;flex-wrap:wrap;gap:.15rem .8rem;margin:0}
.siblings{min-width:0;position:relative}
.siblings table,.siblings tbody{display:block}.siblings td:first-child{font-weight:600}.siblings tr{display:flex;flex-wrap:wrap;gap:0 .7rem;padding:.2rem 0;border-bottom:1px solid var(--hairline)}
.siblings td{border:0;padding:0;min-width:0;white-space:normal;overflow-wrap:anywhere}
.tall thead th{position:sticky;top:0;background:var(--surface)}
.columns{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,33rem),1fr));gap:1rem 2.4rem;margin-top:1.2rem}
.figures{width:100%}
.figures th{font-weight:400}
.figures small{display:block;line-height:1.25}
.figures tr.zero .n{color:var(--muted)}
.figures td:last-child{width:11rem}
.figures td a{display:block}
.expectations{width:100%;background:var(--surface)}
.expectations td:first-child,.expectations th:first-child{padding-left:.6rem}
.expectations .failed td{background:var(--unsureGround)}
tr.failed td:first-child{color:var(--unsure);font-weight:650}
#cluster .scroll+.scroll{margin-top:1rem}
#cluster table,.events{width:100%}:where(.events,.found) td{overflow-wrap:anywhere}.events td:where(:not(.n,:empty)){min-width:8em}#commands h3{margin:.82rem .9rem .2rem}
.state:not(.state-running){font-weight:650;color:var(--page);background:var(--fault);border-radius:4px;padding:0 .4em}
.pair{margin-right:.8em;overflow-wrap:anywhere}
.pair i{color:var(--muted);font-style:normal}
.source{background:var(--surface);border:1px solid var(--hairline);border-radius:6px;padding:.5rem 0}
.source table{width:100%;font-size:.86rem}
.source th,.source td{border:0;padding:0 .9rem;line-height:1.55}
.source th{width:3.6rem;text-align:right;color:var(--muted);font-weight:400;user-select:none;border-left:4px solid transparent;font-variant-numeric:tabular-nums}
.source td code{white-space:pre-wrap}.source .note{white-space:normal;overflow-wrap:anywhere}
.source b{font-weight:600}
.source i{color:var(--muted)}
.source tr.failed{background:var(--unsureGround)}.source tr.failed th{border-left-color:var(--unsure);color:var(--unsure);font-weight:700}
.source tr.failed td:first-child{color:inherit;font-weight:400}
.source tr.held th{border-left-color:var(--muted)}
.source tr.fault th{border-left-color:var(--fault)}
.source tr:target{outline:2px solid var(--accent);outline-offset:-2px}
.controls{display:flex;flex-wrap:wrap;gap:.5rem .82rem;align-items:center;margin:0 0 .7rem}
.sides{display:flex;flex-wrap:wrap;gap:1rem;margin-bottom:1.2rem}
.side{flex:1 1 22rem;min-width:0}.side.apart{border:2px dashed var(--fault);border-radius:6px;padding:.6rem .7rem}
.cards{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,20rem),1fr));gap:.7rem}
.card{background:var(--surface);border:1px solid var(--hairline);border-radius:6px;padding:.6rem .82rem;overflow-x:auto}
.card h4{margin:0 0 .3rem;font-size:1rem}.card dl{margin:0 0 .4rem;font-size:.86rem}.card dl div{display:flex;gap:.6rem}
.card dt{flex:0 0 7.4rem;color:var(--muted)}.card dd{margin:0;overflow-wrap:anywhere}.card table,.card thead,.card tbody{display:block}.card tr{display:grid;grid-template-columns:5.4rem minmax(0,1fr) minmax(0,2fr);border-bottom:1px solid var(--hairline)}.card th,.card td{border:0;padding:.1rem .6rem .1rem 0;overflow-wrap:anywhere}.card td:first-child,.card th:first-child{grid-column:1/-1}
.classes{border:0;margin:0 0 .6rem;padding:0;display:flex;flex-wrap:wrap;gap:.2rem 1.2rem}.classes label{min-height:24px;display:flex;align-items:center;gap:.25rem}
.explorer-box{background:var(--surface);border:1px solid var(--hairline);border-radius:6px;overflow-x:auto;cursor:grab;user-select:none;margin-bottom:.6rem}
.explorer-chart{display:block;height:auto;font-family:system-ui,-apple-system,"Segoe UI",Roboto,"Liberation Sans",sans-serif}
.explorer-chart text{font-size:11.5px;fill:var(--ink);font-variant-numeric:tabular-nums}.explorer-chart .tick-label{text-anchor:middle;fill:var(--muted)}
.lane-a{fill:var(--surface)}.lane-b{fill:var(--sunken)}.tick{stroke:var(--hairline)}.moment-line{stroke:var(--accent);stroke-width:2}
.mark-fault{fill:var(--fault);stroke:var(--surface)}.mark-cluster{fill:var(--pile)}.mark-queue{fill:var(--leader)}.mark-client{fill:var(--good)}.mark-impact{fill:var(--lost);stroke:var(--surface);stroke-width:1.5px;paint-order:stroke}.mark-message{fill:var(--pile)}.mark-message.bar{fill:var(--mirrorLine)}
.explorer-chart .mark-count{font-size:9px;fill:var(--muted)}
.words{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,22rem),1fr));gap:.5rem 1.6rem;font-size:.86rem;margin:0}.words dt{font-weight:650}.words dd{margin:0}.words div{break-inside:avoid}
`;
