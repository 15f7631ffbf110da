/** The requests and results whose public form differs from the internal one. They follow from the functions. */
import type { commands } from './commands.ts';

type Commands = typeof commands;
type RequestOf<Name extends keyof Commands> = Parameters<Commands[Name]>[0];
type ResultOf<Name extends keyof Commands> = Awaited<ReturnType<Commands[Name]>>;

export type PublicRunRequest = RequestOf<'run'>;
export type PublicSweepRequest = RequestOf<'sweep'>;
export type PublicCompareRequest = RequestOf<'compare'>;

export type PublicRunsResult = ResultOf<'run'>;
export type PublicCompareResult = ResultOf<'compare'>;
export type PublicFindResult = ResultOf<'find'>;
export type PublicAlertsResult = ResultOf<'alerts'>;
export type PublicAuditResult = ResultOf<'audit'>;
export type PublicCapacityResult = ResultOf<'capacity'>;
export type PublicIncidentResult = ResultOf<'incident'>;
export type PublicUpgradeResult = ResultOf<'upgrade'>;
