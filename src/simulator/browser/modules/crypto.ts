import { fromModule } from '../host.ts';

export { createHash } from './hash.ts';

/** A random id that depends on the world's seed. */
export const randomUUID = fromModule('crypto', 'randomUUID');
