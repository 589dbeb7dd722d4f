// Older versions of npm ignore `allowScripts`, and compile these optional add-ons for the machine's Node. If that's
// Debian's, they crash the clone's own Node. This file must parse on Node 12.20 and later.
import * as fs from 'node:fs';

const remove = fs.rmSync || fs.rmdirSync;
for (const folder of ['cpu-features/build', 'ssh2/lib/protocol/crypto/build']) {
  const url = new URL(`../node_modules/${folder}`, import.meta.url);
  if (fs.existsSync(url)) remove(url, { recursive: true });
}
