// npm runs this after it has installed a clone's packages. This file must parse on Node 12.20 and later.
import * as fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { continueIn, lacksPackages, refuse } from '../bin/own-node.js';

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

// Older versions of npm ignore `allowScripts`, and compile these optional add-ons for the machine's Node. If that's
// Debian's, they crash the clone's own Node.
const remove = fs.rmSync || fs.rmdirSync;
for (const folder of ['cpu-features/build', 'ssh2/lib/protocol/crypto/build']) {
  const path = here(`../node_modules/${folder}`);
  if (fs.existsSync(path)) remove(path, { recursive: true });
}

// To install from a git URL, npm makes a temporary clone, and packs it after this script. It sets this variable only
// there. The build runs npm, too, which must not start another build.
const isForGitUrl = '_PACOTE_NO_PREPARE_' in process.env;
delete process.env._PACOTE_NO_PREPARE_;

if (isForGitUrl && lacksPackages) refuse("npm can't build dsc from a git URL with --global. Leave that out.");
else if (isForGitUrl) continueIn(process.execPath, [here('./node.js'), here('./package/for-git-url.ts')]);
