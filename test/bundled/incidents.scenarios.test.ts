import { describeShard } from './shards.ts';

describeShard('incidents');
