/** The style sheets of the playground, beside that of reports. */
const CONTROLS = `
.lab .bar{display:flex;flex-wrap:wrap;gap:.4rem .8rem;align-items:center;padding:12px 0 8px;border-bottom:1px solid var(--hairline);font-size:.86rem}
.lab .bar label{display:flex;gap:.4em;align-items:center;min-width:0}.lab .bar input[type=number]{width:5.5rem}
.wrapping-menu{position:relative;min-width:0;padding:.2rem 1.6rem .2rem .6rem;line-height:1.3;overflow-wrap:anywhere;background:var(--surface);border:1px solid var(--muted);border-radius:4px}.wrapping-menu::after{content:"▾";position:absolute;top:.2rem;right:.6rem;color:var(--muted)}
.wrapping-menu select{position:absolute;z-index:1;inset:0;width:100%;height:100%;opacity:0}.wrapping-menu:focus-within{outline:2px solid var(--accent)}
.lab .bar [aria-haspopup]{font-weight:650;max-width:min(100%,24rem)}.lab .bar [aria-haspopup]::after{content:" ▾";color:var(--muted)}.lab .version{color:var(--muted);margin-right:auto}
.picker{width:min(46rem,calc(100vw - 1.5rem));height:min(40rem,calc(100dvh - 3rem));padding:.9rem 1rem;color:var(--ink);background:var(--surface);border:1px solid var(--muted);border-radius:8px;overflow:hidden}.picker[open]{display:flex;flex-direction:column}.picker::backdrop{background:#0006}
.picker .search{display:flex;gap:.6rem}.picker input{flex:1;padding:.4rem .7rem}.picker .cut{margin:.4rem 0}.picker [role=group]{overflow-y:auto;min-height:0}
.picker [role=group] button{display:grid;grid-template-columns:minmax(0,1fr) auto;gap:0 .8rem;width:100%;text-align:left;border:0;border-top:1px solid var(--hairline);border-radius:0;padding:.35rem .4rem;line-height:1.35}.picker b{overflow-wrap:anywhere}.picker button span{grid-column:1/-1;color:var(--muted)}
.menu{max-height:calc(100vh - 7rem);overflow-y:auto;position:absolute;z-index:5;left:0;right:0;top:0;font-size:14px;background:var(--surface);border:1px solid var(--muted);border-radius:6px;padding:.5rem .6rem;box-shadow:0 4px 16px #0003}
.menu p{font-weight:650;margin:.3rem 0}.menu button{display:flex;gap:.6em;align-items:baseline;width:100%;text-align:left;border-color:transparent;padding:.25rem .4rem}.menu small{line-height:1.2}.menu b{white-space:nowrap;flex:0 0 auto;min-width:5.4rem}.menu button:hover,.menu button:focus{background:var(--sunken)}
.setting{display:grid;grid-template-columns:minmax(0,1fr);gap:.2rem .8rem;padding:.28rem 0;border-top:1px solid var(--hairline)}.setting:first-child{border-top:0}
.setting p{margin:0;font-size:.86rem;line-height:1.3;overflow-wrap:anywhere}.setting p small{display:block;line-height:1.25}
.choices{display:grid;grid-template-columns:repeat(auto-fill,minmax(min(100%,19rem),1fr));gap:3px}.choices button{display:grid;grid-template-columns:7.6rem minmax(0,1fr);gap:.4rem;align-items:center;min-height:44px;text-align:left;line-height:1.15;padding:0 .5rem;border-color:var(--hairline)}
.choices button[aria-pressed=true]{border-color:var(--accent);box-shadow:inset 0 0 0 1px var(--accent)}.choices b{font-size:13px;font-weight:600;overflow-wrap:anywhere}.choices small{font-size:12px}
.fault-bar,.fault-bar label{display:flex;gap:.4rem;align-items:center;min-width:0;margin:0;font-size:.86rem;white-space:nowrap}.fault-bar{margin-bottom:.4rem}.fault-bar select{min-width:0;max-width:26rem}.fault-bar button{flex:none}
.holds{position:absolute;isolation:isolate;top:19px;bottom:0;left:0;width:calc(var(--plot)*1000/1056)}
.hold,.hold-end{position:absolute;padding:0;border:0;background:transparent;touch-action:none;border-radius:3px}
.hold{cursor:grab;min-width:12px}.hold:active{cursor:grabbing}.hold-moment{margin-left:-5px;width:14px!important}.hold-moment::before{content:"";position:absolute;inset:0 3px;border:2px solid var(--fault);border-radius:3px;background:var(--surface)}
.hold:hover,.hold[aria-pressed=true]{background:color-mix(in srgb,var(--fault) 22%,transparent);outline:2px solid var(--accent)}
.hold[data-moved]::after{content:attr(data-moved);position:absolute;left:0;top:100%;margin-top:3px;padding:0 .4em;font-size:.72rem;line-height:16px;white-space:nowrap;color:var(--page);background:var(--accent);border-radius:3px}
.hold-outage{background:color-mix(in srgb,var(--fault) 14%,transparent)}
.hold-end{width:12px;margin-left:-6px;cursor:ew-resize}.hold-end::before{content:"";position:absolute;inset:1px 4px;background:var(--fault);border-radius:2px}.hold-end:hover::before{inset:0 2px}
.next{position:absolute;z-index:101;top:-18px;bottom:0;width:0;color:var(--muted)}.next::before{content:"";position:absolute;top:18px;bottom:0;border-left:1px solid;pointer-events:none}
.next span{position:absolute;top:0;transform:translateX(-50%);padding:0 .5em;min-width:28px;text-align:center;font-size:.72rem;line-height:16px;white-space:nowrap;background:var(--surface);border:1px solid;border-radius:10px;cursor:ew-resize;touch-action:none}
.next:hover,.next:focus{color:var(--accent)}.next:focus-visible{outline:0}.next:focus-visible span{outline:2px solid var(--accent);outline-offset:1px}
.too-late{position:absolute;top:0;bottom:0;border-left:2px dashed var(--bad);pointer-events:none}.too-late span{position:absolute;top:-18px;left:3px;line-height:18px;font-size:.72rem;color:var(--bad);background:var(--surface);padding:0 .3em;white-space:nowrap}
.lab .chance{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,30rem),1fr));gap:0 1rem}
.seeds{display:flex;flex-wrap:wrap;gap:3px;margin:.2rem 0 .4rem}.seeds button,.impact-map button{padding:0;border:1px solid var(--hairline);background:var(--sunken);font-size:.72rem;line-height:1;border-radius:3px}
.mark-legend{display:inline-block;margin-left:.9em;font-style:normal}.mark-legend b{display:inline-block;min-width:1.5em;text-align:center;border-radius:3px}
.mark-legend .is-bad{background:var(--badGround)}.mark-legend .is-unsure{background:var(--unsureGround)}.mark-legend .is-good{background:var(--goodGround)}
.seeds button{width:28px;height:28px}.seeds button[aria-pressed=true]{outline:2px solid var(--accent);outline-offset:1px}
.seeds .is-bad,.impact-map .is-bad{background:var(--badGround);color:var(--bad);border-color:var(--faultLine)}.seeds .is-unsure,.impact-map .is-unsure{background:var(--unsureGround);color:var(--unsure)}.seeds .is-good,.impact-map .is-good{background:var(--goodGround);color:var(--good)}
.impact-map button[aria-pressed=true]{outline:2px solid var(--accent);outline-offset:-1px}.impact-words{font-size:.9rem;min-height:2.8em;margin:.4rem 0}
.impact-map{min-width:0;border-spacing:0;font-size:.72rem}.impact-map td,.impact-map th{border:0;padding:1px;white-space:nowrap;font-weight:400;color:var(--muted)}.impact-map th{text-align:right;padding-right:.4rem}.impact-map button{display:block;width:30px;height:20px}
.lab .text{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,25rem),1fr));gap:0 1.2rem}
.lab .cm-editor{border:1px solid var(--hairline);border-radius:6px}.lab .cm-editor.cm-focused{outline:2px solid var(--accent)}
.meaning{padding:.3rem .6rem;max-width:34rem}.meaning small{display:block}
.lab .share code{user-select:all;overflow-wrap:anywhere}.lab .share p{margin:.3rem 0}
`;

/** Enough for the first outcome, which the page shows before its program has drawn any control. */
export const LAYOUT_STYLE = `
.lab [hidden]{display:none!important}
.lab .now[style]{overflow:hidden}
.lab .about{font-size:.86rem;color:var(--muted);padding:.4rem 0 0}.lab .about p{max-width:100ch;margin:.2rem 0 0}
.lab .now{position:sticky;top:0;z-index:4;background:var(--page);padding:10px 0 6px;border-bottom:1px solid var(--hairline);margin-bottom:.7rem}
.lab .now .severity{float:left;margin:2px 10px 0 0}.lab .now h1{display:block;font-size:clamp(18px,1.7vw,24px);line-height:1.2;letter-spacing:-.01em;margin:0;text-wrap:balance}.lab .changes{float:right;display:flex;gap:.4rem;white-space:nowrap;margin-left:1rem}
.lab .now .was{margin:.25rem 0 0;font-size:.86rem;color:var(--muted);min-height:1.4em}
.lab.outdated :is(.now header,.about,.say,.also,.cluster,.tiles,.story,#rules,.share),.lab [inert]{filter:grayscale(1);opacity:.5}
.lab .now .was b{color:var(--ink)}
.lab.running .now .sentence,.lab.running .replay{opacity:.6}
.lab .notice:empty{padding:0;margin:0}.lab .wrong,.lab .notice{border-left:3px solid var(--unsure);padding:.2rem .8rem;margin:.4rem 0;white-space:pre-wrap;overflow-wrap:anywhere;max-height:30vh;overflow-y:auto;font-size:.93rem}
details.expected{display:block}.lab details.expected ul{margin:.2rem 0 .4rem;padding-left:1.4rem;font-size:.86rem}
.lab .choices-tried button{margin-left:.6em;padding:0 .5em;font-size:13px}.lab .say>.topic:first-child{margin-top:0}.lab .say .choices-tried{margin-top:12px}.lab figure{margin:0;min-width:0}.lab .reasons{min-width:0}.lab .also .fold:first-of-type{border-top:0}.lab .also .expected{display:block;font-size:14px;margin:8px 0 0}.lab .cluster{position:relative;min-width:0}.lab .more{margin:0}.lab .trying{font-size:15px;margin:12px 0 0;color:var(--muted)}.lab .moment-panel.is-empty{margin-top:.3rem}.lab .fold{font-size:15px}.lab .fold>summary{padding:6px 0}.lab .fold>summary small{font-size:14px}
main.lab{max-width:1680px}.bench{display:grid;grid-template-columns:minmax(0,1fr) 380px;gap:0 1.2rem;align-items:start}.lab .reasons{margin-bottom:1rem}
.beside{position:sticky;top:5.5rem;z-index:3;display:flex;flex-direction:column;gap:.5rem;max-height:calc(100vh - 6rem)}.lab .turn{min-height:0;overflow-y:auto;scrollbar-width:thin}.lab .beside .caption{min-height:42px;font-size:14px;line-height:20px}.lab #timeline{margin-bottom:1rem}
.lab h2{font-size:1rem;margin:0 0 .3rem}.lab h2 small{font-weight:400;margin-left:.5em}
.lab .panel{position:relative;margin:0 0 1rem;background:var(--surface);border:1px solid var(--hairline);border-radius:6px;padding:.6rem .8rem}
.cluster [data-node]{cursor:pointer}.cluster [data-node]:hover>rect:first-child{stroke:var(--accent);stroke-width:2.5}.add-fault{margin:.4rem 0 0;font-size:14px}
.lab small.is-bad{color:var(--bad)}.lab small.is-unsure{color:var(--unsure)}.lab small.is-good{color:var(--good)}
.lab .row-faults .plot{cursor:crosshair}
.lab .row-faults .plot{padding-top:19px}.lab .row-faults .gutter{height:auto!important}.lab .row-faults .lane{margin-top:19px}
.row-before{opacity:.55}.row-before .lane{font-size:.72rem}.row-before .lane::before{content:"before: "}
.lab #story h2,.lab #story .mermaid{display:none}
@media screen and (max-width:999px){.bench{display:flex;flex-direction:column;align-items:stretch}.stage,.beside{display:contents}.lab .cluster{order:-2;max-width:520px;margin-bottom:.8rem}.lab .when{order:-1}.lab .turn{order:-1}}
@media screen and (max-width:640px){.lab .now{padding:6px 0 4px}.lab .now h1{font-size:1.05rem;line-height:1.3;gap:.2rem .5rem}.lab .now .severity{margin:0 8px 0 0;padding:0 6px;font-size:12px}.lab .changes{float:none;margin:0 0 .25rem}.lab .changes button{padding:.1rem .45rem}.lab.outdated .now header{display:none}.lab .wrong,.lab .notice{max-height:6em;font-size:.86rem;line-height:1.3;margin:.2rem 0}}
`;

export const STYLE = CONTROLS + LAYOUT_STYLE;
