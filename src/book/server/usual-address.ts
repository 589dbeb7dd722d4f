import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { rethrowIfBug } from '../../machine/bugs.ts';
import { atomicWrite, PRIVATE } from '../../machine/files/atomic-write.ts';
import { folderIdentity } from '../../machine/files/files.ts';
import { readCache } from '../../machine/files/json-file.ts';
import { UserError } from '../../machine/user-error.ts';
import { until } from '../../machine/wait.ts';
import { freePorts } from '../../stack/ports.ts';
import { fixedPort } from './forwarding.ts';
import { isServed, newSecret } from './secret.ts';
import { type BookServer, bookUrl } from './serve.ts';

/** What `book-address.json` contains. */
const AddressSchema = v.object({
  port: v.pipe(v.number(), v.integer()),
  secret: v.pipe(v.string(), v.regex(/^[\w-]{16}$/)),
  /** The identity of the file's folder. A copy of it, which might be someone else's, gets its own address. */
  folder: v.string(),
});

type Serve = (port: number, secret: string) => Promise<BookServer>;

/** After `dsc stop`, the last server can keep its port this long, ms. */
const GIVEN_BACK_WITHIN_MS = 3_000;

/**
 * Serves the book where it was last time, so that open tabs, bookmarks, and the answers that the browser has
 * saved keep working. If another program has that port, it might have seen the secret, so both are replaced.
 * @param home the folder in which the address is kept
 * @param wanted the port that the reader asked for; by default, `DSC_BOOK_PORT` if it's set and free
 * @throws UserError `port-taken` if that port is taken
 */
export async function atUsualAddress(
  home: string,
  wanted: number | undefined,
  serve: Serve,
): Promise<BookServer> {
  try {
    return await atAddress(home, wanted ?? fixedPort(), serve);
  } catch (error) {
    // Another course folder's book might have the fixed port.
    if (wanted || !(error instanceof UserError) || error.code !== 'port-taken') throw error;
    return atAddress(home, undefined, serve);
  }
}

async function atAddress(home: string, wanted: number | undefined, serve: Serve): Promise<BookServer> {
  const file = join(home, 'book-address.json');
  const last = await readCache(file, AddressSchema);
  let isInUse = false;
  if (last && last.folder === folderIdentity(home) && (wanted ?? last.port) === last.port) {
    const again = () => serve(last.port, last.secret).catch(rethrowIfBug);
    const options = { withinMs: GIVEN_BACK_WITHIN_MS, everyMs: 100, what: "the book's port" };
    const server = await until(again, options).catch(rethrowIfBug);
    if (server) return server;
    isInUse = await isServed(bookUrl(last.port, last.secret));
  }
  const port = wanted || (await freePorts(1))[0]!;
  const secret = newSecret();
  const server = await serve(port, secret);
  const keep = async () => {
    await mkdir(home, { recursive: true });
    const address = { port, secret, folder: folderIdentity(home) };
    await atomicWrite(file, `${JSON.stringify(address)}\n`, PRIVATE);
  };
  // A second server leaves the first one's address alone. And the book is served even if the disk is full.
  if (!isInUse) await keep().catch(rethrowIfBug);
  return server;
}
