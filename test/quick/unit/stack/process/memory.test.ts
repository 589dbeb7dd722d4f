import { expect, test } from 'vitest';
import { withHeapLimit } from '../../../../../src/stack/process/memory.ts';

test.each([
  ['java -jar a.jar', 'java -Xmx128m -jar a.jar'],
  ['/jdk/bin/java.exe Main', '/jdk/bin/java.exe -Xmx128m Main'],
  ['java -Xms200m Main', 'java -Xms200m Main'],
  ['node main.ts', 'node main.ts'],
])('with a mem_limit of 256 MB, %s runs as %s', (command, expected) => {
  expect(withHeapLimit(command.split(' '), 256 * 2 ** 20).join(' ')).toBe(expected);
});
