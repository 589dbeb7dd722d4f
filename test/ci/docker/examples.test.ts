import { test } from 'vitest';
import { electNode1, playExample, pythonLine } from '../../support/examples.ts';

// The examples have fixed ports, so they all have to be in this one file.

test.for(['01-queue', '03-chat', '04-consensus'])('examples/%s prints what its README says', (name) =>
  playExample(name),
);

test('examples/02-store can be read right after its leader has stopped', () =>
  playExample('02-store', { afterStart: electNode1 }));

test('so can the one in Python', async () =>
  playExample('02-store', { first: await pythonLine('02-store'), afterStart: electNode1 }));
