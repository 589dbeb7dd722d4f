import { test } from 'vitest';
import { isLinux } from '../../../src/machine/system.ts';
import { expectStopped, IGNORES_HOST } from '../../support/exposed-server.ts';
import { NODE_SERVER } from '../../support/programs.ts';

// Elsewhere, the firewall would ask the person who runs the tests.
test.runIf(isLinux)('a restart and verify also stop a server that ignores HOST', () =>
  expectStopped(IGNORES_HOST, ['chaos restart all', 'verify listens --live']),
);

test.runIf(isLinux)("they also stop a server whose /health isn't right yet", () => {
  const server = "http.createServer((_, response) => response.end('hello')).listen(process.env.PORT);";
  return expectStopped(`import http from 'node:http';\n${server}`, ['start', 'verify --live']);
});

test.runIf(isLinux)('and one that has chosen a port of its own', () =>
  expectStopped(
    NODE_SERVER.replace('Number(PORT), HOST', '0'),
    ['start', 'verify --live'],
    /It was told to use/g,
  ),
);
