import { lookup as systemLookup } from 'node:dns';
import { Resolver } from 'node:dns/promises';
import type { LookupFunction } from 'node:net';

/**
 * Docker's name server doesn't know the names of dead containers, and asks the host's name server about them,
 * which can take many seconds. With a short timeout, dead nodes are detected quickly and don't delay other
 * lookups.
 */
const resolver = new Resolver({ timeout: 1_000, tries: 1 });

/** Looks up a node's address for every message, because it changes when its container restarts. */
export const lookup: LookupFunction = (hostname, options, callback) => {
  if (hostname === 'localhost') return systemLookup(hostname, options, callback);
  resolver.resolve4(hostname).then(
    (addresses) => {
      const found = addresses.map((address) => ({ address, family: 4 }));
      if (options.all) callback(null, found);
      else callback(null, found[0]?.address ?? '', 4);
    },
    (error) => callback(error, ''),
  );
};
