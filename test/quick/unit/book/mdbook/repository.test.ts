import { expect, test } from 'vitest';
import { webAddress } from '../../../../../src/book/mdbook/repository.ts';

test('the page of a repository is found from its remote, without a password', () => {
  for (const remote of [
    'git@github.com:someone/dsc.git',
    'ssh://git@github.com/someone/dsc.git',
    'https://github.com/someone/dsc.git\n',
    'https://name:secret@github.com/someone/dsc/',
  ])
    expect(webAddress(remote)).toBe('https://github.com/someone/dsc');
});

test('a checkout that was copied from a folder has no page', () => {
  for (const remote of ['', '/srv/git/dsc.git', '../dsc', 'https://example.com/dsc']) {
    expect(webAddress(remote)).toBeUndefined();
  }
});
