import { describeShard } from './shards.ts';

describeShard('operations');
