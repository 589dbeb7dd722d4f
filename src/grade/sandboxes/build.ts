/** The program that builds a submission for `phase.ts`. A build can do anything, so it runs as the nodes' user. */
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { becomeUser } from '../../machine/processes/other-user.ts';
import { buildCode, loadExeca } from '../../stack/process/build.ts';

const [code = '', home = '', user] = process.argv.slice(2);
// Load what's needed before switching to that user, who can't read dsc's files.
await loadExeca();
becomeUser(Number(user));
// The image has a cache with Go's compiled standard library, but Go needs a copy that it can write to.
const cache = join(home, 'go-cache');
// Without one, the build only takes longer.
if (process.env.GOCACHE) await cp(process.env.GOCACHE, cache, { recursive: true }).catch(() => {});
Object.assign(process.env, { HOME: home, XDG_CACHE_HOME: home, GOCACHE: cache });
const built = await buildCode(code, home, () => {}).then(
  (folder) => ({ folder }),
  ({ message, failures }) => ({ message, failures }),
);
process.send!(built);
