import { expect, test } from 'vitest';
import { emptyProgram } from '../../../../../src/course/workspace/program-templates.ts';
import { isChanged } from '../../../../../src/course/workspace/provided-versions.ts';

test.for([
  ['typescript', /node:\S+/, 'node:24-bookworm-slim'],
  ['python', /python:\S+/, 'python:3.13-slim-bookworm'],
  ['go', /golang:\S+/, 'golang:1.26-bookworm'],
  ['java', /maven:\S+/, 'maven:3.9-eclipse-temurin-21'],
  ['rust', /rust:\S+/, 'rust:1-slim-bookworm'],
  ['other', /gcc:\S+/, 'gcc:14'],
] as const)(
  "in %s, a Dockerfile from an earlier dsc isn't the learner's change",
  ([language, image, earlier]) => {
    const dockerfile = emptyProgram('messaging', language).Dockerfile!;
    const stored = dockerfile.replace(image, earlier);
    expect(stored).not.toBe(dockerfile);
    expect(isChanged('Dockerfile', stored)).toBe(false);
    expect(isChanged('Dockerfile', dockerfile.replace(image, 'alpine:3'))).toBe(true);
    expect(isChanged('Dockerfile', stored.replace('USER 10001', 'USER 10002'))).toBe(true);
  },
);
