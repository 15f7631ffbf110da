import { describeShard } from './shards.ts';

describeShard('networks');
