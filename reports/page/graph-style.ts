/** The switches are inputs that the style sheet reads, so that they also work in a static report. */
export const SERVICE_GRAPH_STYLE = `
.service-graph{display:flow-root;container-type:inline-size;margin:0 0 10px;padding:8px 12px;border:1px solid var(--hairline);border-radius:8px;background:var(--surface)}
.graph-head{display:flex;flex-wrap:wrap;align-items:center;gap:4px 16px}.graph-head h2{margin:0;font-size:17px}.graph-head>button{padding-block:1px;border-color:var(--faultLine)}
.graph-head label{display:flex;align-items:center;gap:5px;min-height:24px;cursor:pointer}.graph-head input{margin:0;accent-color:var(--accent)}
.graph-key{display:flex;flex-wrap:wrap;gap:2px 12px;margin-left:auto;font-size:12.5px;color:var(--muted)}
.service-graph svg{display:block;margin-top:6px;max-width:100%;height:auto}.service-graph [role=button]{cursor:pointer}.service-graph g:focus:not(:focus-visible){outline:0}g[data-service]>text{pointer-events:none}.service-graph g[data-damage]:hover text{text-decoration:underline}
.service-graph g[data-filter]:is(:hover,[aria-pressed=true])>rect:first-of-type{stroke:var(--accent);stroke-width:2}.service-tree .opener[aria-pressed=true]{color:var(--accent)}
.service-graph:has(.shows-fix:checked) .of-written,.service-graph:not(:has(.shows-fix:checked)) .of-fix,.service-graph:has(.shows-all:checked) .is-folded,.service-graph:not(:has(.shows-all:checked)) .is-unfolded{display:none}
.graph-hint{float:right;margin:2px 0 0 16px;font-size:12.5px;color:var(--muted)}.graph-note{margin:0;font-size:14px;color:var(--muted);overflow-wrap:anywhere}.graph-note b{font-weight:600;color:var(--ink)}
.card-line{color:var(--tone)}.card-line:is(.is-major,.is-minor){font-weight:650}.card-line.is-major{padding:0 7px;border-radius:4px;background:var(--tone);color:var(--page)}
.service-tree{list-style:none;max-width:44rem;margin:6px 0;padding:0;font-size:14px;line-height:24px;overflow-wrap:anywhere}.service-tree li{display:flex}.service-tree div{flex:1;min-width:0;padding-bottom:4px}
.service-tree p{display:flex;flex-wrap:wrap;gap:2px 10px;margin:0}.service-tree .share{margin-left:auto}.service-tree li:not(.impact-hit) b{font-weight:400}.service-tree .impact-none b{color:var(--muted)}.service-tree b .opener{text-decoration:none}
.service-tree i{flex:none;width:10px;margin:0 3px}.service-tree .goes-on{box-shadow:inset 1px 0 var(--faultLine)}.service-tree i:last-of-type::before{content:"";display:block;height:13px;border:solid var(--faultLine);border-width:0 0 1px 1px}
.service-graph svg+.service-tree{display:none}
@media screen{@container (max-width:760px){.service-graph svg,.graph-hint{display:none}.service-graph svg+.service-tree{display:block}.graph-head h2{flex:1}.graph-head label,.graph-key{order:1;margin:0}.graph-head::before{content:"";order:1;width:100%;margin-top:-4px}}}
@media print{.graph-head>button{display:none}}
`.replaceAll('\n', '');
