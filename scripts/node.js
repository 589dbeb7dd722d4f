// Runs a script on the clone's own Node, or else on this one. Every script in package.json starts here, because
// `node` itself can be too old for TypeScript. This file must parse on Node 12.20 and later.
//   node scripts/node.js <script> [argument...]
import { continueIn, isNewEnough, lacksPackages, ownNode, refuse, refuseOldNode } from '../bin/own-node.js';

const node = ownNode() || (isNewEnough(process.version) && process.execPath);

if (!node) refuseOldNode();
else if (lacksPackages) refuse("This clone's packages aren't installed. Run npm ci first.");
else continueIn(node, process.argv.slice(2));
