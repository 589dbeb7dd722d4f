/** `npm run build`: writes the bundle, which `bin/dsc.js` runs until a source changes. */
import { buildBundle } from './bundle/build.ts';

await buildBundle();
