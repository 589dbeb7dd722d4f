import { execa } from 'execa';
import { expect, test } from 'vitest';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const scriptFor = async (shell: string) => dsc(['completion', shell], await temporaryFolder());

test.for([
  ['dsc chaos kill', 'kill kill-leader'],
  ['dsc logs --', '--follow --help'],
  ['dsc test --sol', '--solution'],
  ['dsc quiz session-1', 'session-1 session-10'],
  ['dsc completion f', 'fish'],
  ['dsc book --u', ''],
])('in bash, "%s" is completed to "%s"', async ([typed, offered]) => {
  const { stdout: script } = await scriptFor('bash');
  const pressTab = `COMP_WORDS=(${typed}); COMP_CWORD=2; _dsc; echo "\${COMPREPLY[*]}"`;
  expect((await execa('bash', ['-c', `${script}\n${pressTab}`])).stdout).toBe(offered);
});

test('each shell gets a script in its own language, and an unknown one gets the list', async () => {
  expect((await scriptFor('zsh')).stdout).toMatch(/^#compdef dsc.* logs\) compadd -- --follow --help ;;/s);
  expect((await scriptFor('fish')).stdout).toContain(
    '"__fish_seen_subcommand_from logs" -a "--follow --help"',
  );
  expect(await scriptFor('csh')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('bash, zsh, fish'),
  });
});
