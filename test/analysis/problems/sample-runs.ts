/** What evidence.test.ts shares with alertable-impacts.test.ts. */
import { parse } from '../../../sim/inputs/load.ts';

export const parseScenario = (text: string) => parse(`name: impacts\n${text}`)[0]!;
