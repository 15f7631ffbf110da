/** Tests load and simulate scenarios through this file, so that they do not depend on where the source keeps the two. */
export { simulate } from '../sim/runner/simulate.ts';
export { inspectText, loadFile, loadText, type TextLoadOptions } from '../sim/scenario/load.ts';
