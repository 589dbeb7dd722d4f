/** Where the judge's workers start. Node's globals have to exist before the rest is loaded. */
import '../node/globals.ts';

const role = self.name === 'thread' ? import('./thread.ts') : import('./requests.ts');
self.onmessage = ({ data }) => role.then(({ handle }) => handle(data)).catch(reportError);
