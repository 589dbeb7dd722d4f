import { Readable } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { neededImages, replaceImages } from '../../../../../src/stack/docker/dockerfile.ts';
import {
  forgetFailures,
  recentFailure,
  rememberFailure,
} from '../../../../../src/stack/docker/failed-pulls.ts';
import { readMessages } from '../../../../../src/stack/docker/messages.ts';
import { PullFailed } from '../../../../../src/stack/docker/pull.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test.each(['{"errorDetail":{"message":"no luck"}}', '{"error":"no luck"}\r\n'])(
  '%j is a failure',
  async (line) => {
    const messages = readMessages(Readable.from(['{"stream":', '"a"}\n', line], { objectMode: false }));
    expect((await messages.next()).value).toEqual({ stream: 'a' });
    await expect(messages.next()).rejects.toThrow('no luck');
  },
);

test('a Dockerfile needs the images that it names, but not its own stages', () => {
  const dockerfile = `# syntax=docker/dockerfile:1
ARG VERSION=1.80
ARG BASE="rust:\${VERSION}"
FROM --platform=$BUILDPLATFORM $BASE AS Build
RUN --mount=type=bind,from=tools:2,target=/t make from=here
RUN python3 <<'EOF'
from os import path
EOF
# FROM old
FROM build AS test
FROM base-$TARGETARCH
FROM scratch
COPY --from=0 /a /a
COPY --chmod=755 --from=example.com/uv /uv /uv`;
  for (const text of [dockerfile, dockerfile.replaceAll('\n', '\r\n')]) {
    const images = neededImages(text, { VERSION: '1.90' });
    const replaced = replaceImages(text, new Map([...images.keys()].map((word) => [word, 'other'])));
    expect([...neededImages(replaced, {}).values()]).toEqual(['other']);
    expect([...images.values()]).toEqual(['docker/dockerfile:1', 'rust:1.90', 'tools:2', 'example.com/uv']);
  }
});

test.for([
  [
    'a here-document',
    'FROM a\nCOPY <<"END-X" <<b.txt /\nfrom os import path\nEND-X\nb.txt\nRUN echo $((1<<2))\nFROM b',
  ],
  ['another escape character', '# escape=`\nFROM `\n  a\nWORKDIR C:\\\nFROM b'],
  [
    'variables that only the engine understands',
    `ARG A=x.y\nFROM \${B:-\${A}}\nFROM \${A%.y}\nFROM c-$TARGETOS\nFROM a\nFROM b`,
  ],
])('with %s, no wrong image is pulled', ([, dockerfile = '']) => {
  expect([...neededImages(dockerfile, {}).values()]).toEqual(['a', 'b']);
});

test('a failed pull is remembered for an hour, or until doctor runs', async () => {
  vi.stubEnv('XDG_CACHE_HOME', await temporaryFolder());
  onTestFinished(() => void vi.useRealTimers().unstubAllEnvs());
  const remember = () =>
    rememberFailure('node:24', new PullFailed('node:24', { why: 'Too slow.', fix: 'Wait.' }));
  await remember();
  expect((await recentFailure('node:24'))?.why).toContain('Too slow.');
  expect(await recentFailure('python:3')).toBeUndefined();
  vi.setSystemTime(Date.now() + 3_600_000);
  expect(await recentFailure('node:24')).toBeUndefined();
  await remember();
  await forgetFailures();
  expect(await recentFailure('node:24')).toBeUndefined();
});
