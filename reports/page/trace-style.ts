/** The style of a message's trace. Each row draws its own piece of the lifelines, so rows may have any height. */
export const TRACE_STYLE = `
.trace-body{display:grid;grid-template-columns:minmax(0,1fr) 16rem;gap:0 1rem;align-items:start}.trace{margin-bottom:1rem;--lifeline:4.7rem}
.earlier-faults{margin:0 0 .5rem;font-size:.86rem;max-width:none}.trace [aria-pressed=true]{background:var(--ink);color:var(--page)}
.leg{margin:0;border-top:1px solid var(--hairline)}.leg>summary{padding:.4rem 0;cursor:pointer;overflow-wrap:anywhere}.leg>summary b{margin-left:.5rem}
.steps{width:100%;min-width:0;table-layout:fixed}.steps caption{caption-side:bottom;font-size:.8rem;font-weight:400;color:var(--muted)}
.steps td{padding:.2rem .4rem;border:0;overflow-wrap:anywhere}.steps tbody tr{cursor:pointer}
.steps thead th{padding:.2rem .4rem;vertical-align:bottom}.steps th:first-child{width:5.4rem}
.steps .lifelines{position:relative;padding:0;width:min(calc(var(--count)*var(--lifeline)),26rem)}
.steps th.lifelines div{display:flex;align-items:end}.steps th.lifelines span{flex:1 1 0;min-width:0;text-align:center;overflow-wrap:anywhere;color:var(--ink);font-weight:600;font-size:.72rem;line-height:1.15;padding:0 2px .2rem}
.steps button{font-size:.8rem;padding:0 .35rem;min-width:24px;min-height:24px;margin:-2px 0}.steps td:first-child button{border:0;background:none;padding:0;font-variant-numeric:tabular-nums;color:var(--muted)}
.steps [aria-expanded]{border-color:var(--hairline);text-align:left}.steps [aria-expanded]::before{content:"▸ "}.steps [aria-expanded=true]::before{content:"▾ "}
.steps .is-selected{background:var(--sunken);outline:2px solid var(--accent);outline-offset:-2px}
.steps .is-context td:last-child{color:var(--muted);font-style:italic}.steps .is-part td:last-child{padding-left:calc(var(--depth)*1rem + .4rem);color:var(--muted)}
.steps .chip{font-size:.76rem;font-weight:600;background:var(--mirror);color:var(--ink);border-radius:3px;padding:0 .3rem;white-space:nowrap}
.fate-box{margin:.2rem 0;padding:.15rem .6rem;border-left:4px solid var(--fate);color:var(--ink);font-style:normal;max-width:none}.fate-box b{color:var(--fate)}.fate-box a code{white-space:nowrap}
.lifelines i{position:absolute;left:var(--x);top:.85rem;font-style:normal}
.lifelines .line{top:0;bottom:0;margin-left:-1px;border-left:2px solid var(--faultLine)}.lifelines .line.is-down{border-left-style:dotted}
.lifelines .holds{top:0;bottom:0;width:8px;margin-left:-4px;background:var(--mirrorLine)}.lifelines .holds.is-down{background:var(--faultLine)}
.lifelines .from-here{top:.85rem}.lifelines .until-here{bottom:auto;height:.85rem}
.lifelines .arrow{width:var(--width);margin-top:-1px;border-top:2px solid var(--tone);--tone:var(--leader);color:var(--tone)}.lifelines .is-answer{border-top-style:dashed;--tone:var(--muted)}.lifelines .is-lost{--tone:var(--lost)}
.lifelines .arrow::after{content:"";position:absolute;top:-6px;right:-1px;border:5px solid transparent;border-right:0;border-left:9px solid var(--tone)}.lifelines .is-leftward{transform:scaleX(-1)}
.lifelines .is-still::after{border:5px solid var(--tone);border-radius:50%;right:-5px}
.lifelines .is-lost::after{content:"✕";border:0;top:-11px;right:-7px;font:900 17px/20px sans-serif}
.lifelines .role{z-index:1;transform:translate(-50%,-50%);font-size:.7rem;line-height:1.3;padding:0 .25rem;border:1px solid var(--leader);border-radius:3px;background:var(--surface);color:var(--ink);white-space:nowrap}
.lifelines .role.is-down{background:var(--fault);border-color:var(--fault);color:var(--page)}.steps .has-roles td{padding-bottom:1.1rem}.has-roles .lifelines .role{top:auto;bottom:-.45rem}
.steps th.lifelines small{display:block;font-weight:400;color:var(--muted);font-size:.72rem}
.trace-state{position:sticky;top:3.5rem;padding:.5rem .7rem;border:1px solid var(--hairline);border-radius:6px;background:var(--surface);font-size:.86rem;overflow-wrap:anywhere}
.trace-state h4,.trace-state p{margin:0 0 .3rem}.trace-state ul{margin:0 0 .4rem;padding:0;list-style:none}.trace-state li{padding:.1rem 0}.trace-state small{color:var(--muted)}
@media(max-width:1000px){.trace-body{display:block}.trace-state{top:auto;bottom:0;z-index:2;max-height:36vh;overflow:auto;box-shadow:0 -2px 8px #0003}.trace-state li{padding:0}.steps button{scroll-margin-bottom:38vh}}
@media(max-width:729px){
.trace{--lifeline:1.15rem}.steps th:first-child{width:4rem}.steps td{padding:.2rem}.steps .lifelines{width:min(calc(var(--count)*var(--lifeline)),7rem)}
.steps th.lifelines span{writing-mode:vertical-rl;rotate:180deg;max-height:11rem;white-space:nowrap;overflow:hidden;text-align:left;padding:.2rem 0 0;line-height:1.15rem}
.steps th.lifelines small{display:inline;margin-top:.3em}.lifelines .role{font-size:0;padding:0 2px}.lifelines .role::first-letter{font-size:.7rem;text-transform:uppercase}
}
`;
