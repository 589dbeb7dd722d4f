// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose files write variables like this
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { readCompose, whyNotStartable } from '../../../../../src/stack/compose/read-compose.ts';

let folder: string;

beforeEach(async () => {
  folder = join(await mkdtemp(join(tmpdir(), 'dsc-compose-')), '00-Messages.v1');
  await mkdir(folder);
});
afterEach(() => rm(join(folder, '..'), { recursive: true }));

async function read(text: string, environment: Record<string, string> = {}) {
  await writeFile(join(folder, 'docker-compose.yml'), text);
  const file = join(folder, 'docker-compose.yml');
  return readCompose(file, { environment });
}

/** Reads a service with these lines. */
async function service(lines: string, environment: Record<string, string> = {}) {
  const indented = lines.replaceAll(/^/gm, '    ');
  const model = await read(`services:\n  node1:\n    image: x\n${indented}\nvolumes: {data: }`, environment);
  return model.services[0]!;
}

describe('a Compose file', () => {
  test('can have defaults, anchors, and merge keys', async () => {
    const model = await read(`
x-node: &node
  build:
    context: \${CODE:-../../solutions}
    args: { NODE_IMAGE: "\${NODE_IMAGE:-node:24}" }
  init: true
  read_only: true
  user: "10001:10001"
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 128m
  pids_limit: 64
  tmpfs: /tmp
services:
  node1:
    <<: *node
    command: ["messaging"]
    environment: { NODE_ID: node1, ATTEMPT_TIMEOUT_MS: 300 }
    ports: ["127.0.0.1:\${NODE1_PORT:-8081}:8080"]
    volumes: ["node1:/data"]
    healthcheck: { test: ["CMD", "node", "-e", "0"], interval: 1m30s, timeout: 500ms, retries: 4 }
  node2:
    <<: *node
    init: false
    depends_on: { node1: { condition: service_healthy } }
volumes:
  node1: {}
`);
    expect(model).toEqual({
      project: '00-messagesv1',
      file: join(folder, 'docker-compose.yml'),
      hash: expect.stringMatching(/^[0-9a-f]{64}$/),
      volumes: ['node1'],
      services: [
        {
          name: 'node1',
          build: {
            context: join(folder, '../../solutions'),
            dockerfile: 'Dockerfile',
            args: { NODE_IMAGE: 'node:24' },
          },
          command: ['messaging'],
          environment: { NODE_ID: 'node1', ATTEMPT_TIMEOUT_MS: '300' },
          ports: [{ hostIp: '127.0.0.1', host: 8081, container: 8080 }],
          volumes: [{ volume: 'node1', target: '/data' }],
          tmpfs: ['/tmp'],
          init: true,
          readOnly: true,
          user: '10001:10001',
          capDrop: ['ALL'],
          securityOpt: ['no-new-privileges:true'],
          memoryBytes: 128 * 1024 * 1024,
          pidsLimit: 64,
          stopGraceMs: 10_000,
          profiles: [],
          labels: {},
        },
        expect.objectContaining({ name: 'node2', init: false, readOnly: true }),
      ],
    });
  });

  test('takes variables from the environment first, then from .env, then from the default', async () => {
    await writeFile(
      join(folder, '.env'),
      '# ports\nA=env-file\nexport B="in quotes # kept"\nC=${F-plain} # a comment\n\nEMPTY=\nD\n',
    );
    const text = '${A}|${B}|${C}|$D|${E:-default}|${E-unset}|${EMPTY:-filled}|${EMPTY-kept}|$$A';
    const { environment } = await service(`environment: { V: '${text}' }`, { A: 'given', D: 'd' });
    expect(environment.V).toBe('given|in quotes # kept|plain|d|default|unset|filled||$A');
  });

  test.each([
    ['A=1\nNODE1 PORT=9777', '.env:2: "NODE1 PORT=9777" isn\'t NAME=value'],
    ['A=$(date)', ".env:1: dsc doesn't understand the $"],
  ])('with %j in .env is refused', async (env, message) => {
    await writeFile(join(folder, '.env'), env);
    await expect(service('init: true')).rejects.toMatchObject({
      code: 'env-invalid',
      message: expect.stringContaining(message),
    });
  });

  test('names the line in .env if a value from there is invalid', async () => {
    await writeFile(join(folder, '.env'), 'X=1\nNODE1_PORT=many\n');
    const lines = 'ports: ["${NODE1_PORT:-8081}:8080"]';
    await expect(service(lines)).rejects.toMatchObject({
      message: expect.stringContaining('docker-compose.yml:4: dsc doesn\'t support the port "many:8080"'),
      why: expect.stringMatching(/\.env:2 sets NODE1_PORT=many\.$/),
    });
    await expect(service(lines, { NODE1_PORT: 'x' })).rejects.toMatchObject({ why: undefined });
  });

  test.each([
    ['environment: [A=1, "B=x=y", FROM_SHELL, UNKNOWN]', { A: '1', B: 'x=y', FROM_SHELL: 'here' }],
    ['environment: { A: 1, B: x=y, FROM_SHELL: , UNKNOWN: }', { A: '1', B: 'x=y', FROM_SHELL: 'here' }],
  ])('reads %s', async (line, expected) => {
    expect((await service(line, { FROM_SHELL: 'here' })).environment).toEqual(expected);
  });

  test.each([
    ['8081:8080', { hostIp: '', host: 8081, container: 8080 }],
    ['127.0.0.1:8081:8080/tcp', { hostIp: '127.0.0.1', host: 8081, container: 8080 }],
    ['8080', { hostIp: '', host: 0, container: 8080 }],
  ])('reads the port %s', async (text, expected) => {
    expect((await service(`ports: ["${text}"]`)).ports).toEqual([expected]);
  });

  test.each([
    ['mem_limit: 64m', 64 * 1024 * 1024],
    ['mem_limit: 1.5gb', 1.5 * 1024 ** 3],
    ['mem_limit: 4096', 4096],
  ])('reads %s', async (line, bytes) => {
    expect((await service(line)).memoryBytes).toBe(bytes);
  });

  test('splits a command given as one line', async () => {
    expect((await service(`command: run --name "two words" 'and more'`)).command).toEqual([
      'run',
      '--name',
      'two words',
      'and more',
    ]);
  });

  test("gets its project's name from COMPOSE_PROJECT_NAME, even in .env", async () => {
    const text = 'services: { a: { image: x } }';
    await writeFile(join(folder, '.env'), 'COMPOSE_PROJECT_NAME=from-file\n');
    expect((await read(text)).project).toBe('from-file');
    expect((await read(text, { COMPOSE_PROJECT_NAME: 'given' })).project).toBe('given');
    await expect(read(text, { COMPOSE_PROJECT_NAME: 'Not Allowed' })).rejects.toThrow('"Not Allowed"');
  });

  test("can use its project's name, wherever that comes from", async () => {
    const lines = 'environment: { CLUSTER_ID: "${COMPOSE_PROJECT_NAME:-}" }';
    expect((await service(lines)).environment.CLUSTER_ID).toBe('00-messagesv1');
    const given = await service(lines, { COMPOSE_PROJECT_NAME: 'given' });
    expect(given.environment.CLUSTER_ID).toBe('given');
  });

  test('leaves out services with profiles, unless COMPOSE_PROFILES names one', async () => {
    const text = 'services: { a: { image: x }, b: { image: x, profiles: [extra] } }';
    const names = async (profiles?: string) =>
      (await read(text, profiles === undefined ? {} : { COMPOSE_PROFILES: profiles })).services.map(
        ({ name }) => name,
      );
    expect(await names()).toEqual(['a']);
    expect(await names('other')).toEqual(['a']);
    expect(await names('one,extra')).toEqual(['a', 'b']);
  });

  test.each([
    ['networks: [front]', "dsc doesn't support `networks` for a service"],
    ['privileged: true', "dsc doesn't support `privileged` for a service"],
    ['build: { context: ., target: x }', "dsc doesn't support `target` for a build"],
    ['volumes: ["./here:/data"]', 'only named volumes'],
    ['volumes: ["other:/data"]', "the volume other, which isn't declared"],
    ['ports: ["8000-8010:80"]', 'support the port "8000-8010:80"'],
    ['ports: [{ target: 80 }]', 'only the short syntax for `services.node1.ports`'],
    ['command: sh -c "echo \\"a b\\""', 'write it as a list'],
    ['command: echo a\\ b', 'write it as a list'],
    ["command: echo it's", 'write it as a list'],
    ['command: sleep 1 && echo a', 'write it as a list'],
    ['init: perhaps', '`services.node1.init` should be true or false, not "perhaps"'],
    ['user: 1000', ':4: `services.node1.user` should be a string, so put 1000 in quotes'],
    ['command: [sleep, 5]', 'should be a string, so put 5 in quotes'],
    ['environment: *typo', ":4: there's no &typo above this line"],
    ['depends_on: [node9]', ":4: node1 depends on node9, which isn't a service that starts"],
    ['depends_on: { node1: { condition: service_started } }', 'node1 depends on itself: node1 -> node1'],
    ...['5_000', '010', '0b11', '1e6', '2027-01-05'].map((text) => [
      `environment: { A: ${text} }`,
      `:4: Compose doesn't take ${text} as it's written`,
    ]),
    ['mem_limit: lots', 'should be a size like 128m, not "lots"'],
    ['stop_grace_period: 10', 'should be a duration like 5s or 500ms, not "10"'],
    ['user: "${WHO:?say who}"', 'the variable WHO must be set: say who'],
    ['user: "${WHO:+x}"', "doesn't understand the $"],
  ])('with %s is refused', async (line, message) => {
    const failure = await service(line).catch((error: Error) => error);
    expect(failure).toMatchObject({ name: 'UserError', code: 'compose-invalid' });
    expect((failure as Error).message).toContain(message);
  });

  test.each([
    'services:\n  a: { image: x }\nnode4:\n    image: x\n',
    'services:\n  a:\n    image: x\n    node4:\n      image: x\n',
    'services:\n  a:\n    profiles: [b]\n    node4:\n    image: x\n',
    'services:\n  a:\n    image: x\n   node4:\n    image: x\n',
    'services:\n  a: { image: x }\nvolumes:\n  node4:\n    environment: {}\n',
  ])("a service that's indented wrongly isn't sent to Compose: %j", async (text) => {
    await expect(read(text)).rejects.toMatchObject({ fix: expect.stringContaining('Check the indentation') });
  });

  test('names the file and line of an error', async () => {
    const text = 'services:\n  a:\n    image: x\n    labels:\n      a: b\n    networks:\n      - front\n';
    await expect(read(text)).rejects.toThrow(
      `${join(folder, 'docker-compose.yml')}:6: dsc doesn't support \`networks\` for a service`,
    );
  });

  test.each([
    ['services:\n  a:\n   image: x\n  image: [', 'docker-compose.yml:4:'],
    ['services:\n', 'there are no `services`'],
    ['name: x\nservices: { a: { image: x } }', ":1: dsc doesn't support `name` at the top level"],
    ['services: { A: { image: x } }', 'a valid service name: use lowercase letters'],
    ['services: { a: { command: x } }', 'a needs `build` or `image`'],
  ])('%j is refused', async (text, message) => {
    await expect(read(text)).rejects.toThrow(message);
  });

  test("is reported if it's missing", async () => {
    await expect(readCompose(join(folder, 'none.yml'), { environment: {} })).rejects.toMatchObject({
      code: 'compose-missing',
    });
  });
});

describe('dsc start', () => {
  const NODE = 'services:\n  a:\n    build: .\n    environment: [NODE_ID=a]\n';

  async function refusalOf(name: string, text: string) {
    const file = join(folder, 'docker-compose.yml');
    await writeFile(file, NODE);
    await writeFile(join(folder, name), text);
    return whyNotStartable(file);
  }

  test.each([
    'version: "3.8"',
    '    restart: always',
    '  redis: { image: redis, container_name: cache, profiles: [extra] }',
  ])('accepts %s', async (line) => {
    expect(await refusalOf('docker-compose.yml', NODE + line)).toBeUndefined();
  });

  test.each([
    ['docker-compose.yml', `${NODE}  redis: { image: redis }`, ':5: dsc starts only nodes, and redis'],
    ['docker-compose.yml', `${NODE}  web: { build: . }`, ':5: dsc starts only nodes, and web'],
    ['docker-compose.override.yml', NODE, ": dsc doesn't read"],
    ['compose.yaml', NODE, ": dsc doesn't read"],
    ['.env', 'COMPOSE_FILE=mine.yml', ":1: dsc doesn't read"],
  ])('leaves %s with %j to Compose', async (name, text, problem) => {
    expect(await refusalOf(name, text)).toMatchObject({
      message: expect.stringContaining(name + problem),
      fix: expect.stringContaining('docker compose up'),
    });
  });
});

test('plain numbers, quoted ones, ~, and the profile * are read as Compose reads them', async () => {
  const lines = [
    'environment: { A: "5_000", B: 0.50, C: -7, D: 1.2.3 }',
    'ports: [8080]',
    'build: ~/code',
    'profiles: [a]',
  ];
  expect(await service(lines.join('\n'), { COMPOSE_PROFILES: '*' })).toMatchObject({
    environment: { A: '5_000', B: '0.5', C: '-7', D: '1.2.3' },
    ports: [{ container: 8080 }],
    build: { context: join(homedir(), 'code') },
  });
});
