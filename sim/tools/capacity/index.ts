/** What other features may import: the findings of a capacity forecast. */
export { listCapacityFindings } from './findings.ts';
