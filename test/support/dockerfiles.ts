/** Ordinary Dockerfiles, as learners write them. Each either behaves the same on both runtimes, or is refused by both. */
import { emptyProgram } from '../../src/course/workspace/program-templates.ts';

export interface Example {
  /** The program's folder, without its Dockerfile. */
  files: Record<string, string>;
  dockerfile: string;
}

/** What a node reports about itself, apart from its arguments. */
export interface Seen {
  /** The text of `word.txt` in its working directory. */
  word: string | null;
  /** The variable GREETING. */
  greeting: string | null;
}

const NODE_SERVER = `import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { NODE_ID: id, CLUSTER_ID: cluster, HOST, PORT, GREETING: greeting = null, WORD_FILE = 'word.txt' } = process.env;
const word = existsSync(WORD_FILE) ? readFileSync(WORD_FILE, 'utf8').trim() : null;
const health = JSON.stringify({ id, cluster, word, greeting, args: process.argv.slice(2) });
createServer((_, response) => response.end(health)).listen(Number(PORT), HOST);
process.on('SIGTERM', () => process.exit(0));
`;

const PYTHON_SERVER = `import json, os, pathlib, signal, sys
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer

env, file = os.environ, pathlib.Path("word.txt")
word = file.read_text().strip() if file.exists() else None
health = dict(id=env["NODE_ID"], cluster=env["CLUSTER_ID"], word=word, greeting=env.get("GREETING"), args=sys.argv[1:])

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(health).encode())

signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
TCPServer((env["HOST"], int(env["PORT"])), Handler).serve_forever()
`;

const manifest = (fields: object = {}) => JSON.stringify({ type: 'module', ...fields });

export const NODE_FILES = { 'main.ts': NODE_SERVER, 'package.json': manifest(), 'word.txt': 'new' };
const PYTHON_FILES = { 'main.py': PYTHON_SERVER, 'requirements.txt': '', 'word.txt': 'new' };

/** Needs a compiler because of its enum, and has what an earlier build by hand left. */
export const COMPILED_FILES = {
  'main.ts': `enum Role { Leader }\n${NODE_SERVER}`,
  'package.json': manifest({
    scripts: { build: 'tsc --noCheck --module nodenext --outDir dist main.ts' },
    devDependencies: { typescript: '5.9.3' },
  }),
  'word.txt': 'new',
  'dist/main.js': 'throw new Error("stale")',
};

/** `node make.js <file> <words>` writes the words to that file. */
const MAKE = {
  'make.js': `import { writeFileSync } from 'node:fs';
    const [file, ...words] = process.argv.slice(2);
    writeFileSync(file, [...words, process.env.SUFFIX ?? []].flat().join('+'));`,
};

export const NODE = 'ARG NODE_IMAGE\nFROM $NODE_IMAGE';
const PYTHON = 'ARG PYTHON_IMAGE\nFROM $PYTHON_IMAGE';
const ALL = 'WORKDIR /app\nCOPY . .';
const START = 'ENTRYPOINT ["node", "main.ts"]';
const START_DIST = 'ENTRYPOINT ["node", "dist/main.js"]';
const START_PYTHON = 'ENTRYPOINT ["python3", "main.py"]';

const TEMPLATE = String(emptyProgram('messaging', 'typescript').Dockerfile);

export const ACCEPTED: Record<string, Example & { seen: Seen }> = {
  "dsc's own, with a build script and devDependencies": {
    files: { ...COMPILED_FILES, '.keep': '' },
    dockerfile: TEMPLATE.replace(/^#.*(?=RUN npm)/m, '').replace(START, START_DIST),
    seen: { word: 'new', greeting: null },
  },
  'two stages, and commands in shell form': {
    files: COMPILED_FILES,
    dockerfile: `${NODE} AS builder
WORKDIR /src
COPY . .
RUN npm install --no-audit && npm run build && npm prune --omit=dev

FROM builder AS test
RUN npm test

FROM $NODE_IMAGE
ENV NODE_ENV=production
WORKDIR /app
COPY --from=builder /src/package.json /src/word.txt ./
COPY --from=builder /src/node_modules ./node_modules
COPY --from=builder /src/dist ./dist
ENTRYPOINT ["node", "/app/dist/main.js"]`,
    seen: { word: 'new', greeting: null },
  },
  'ENV, ARG, CMD, USER, comments, continuations, lowercase, and CRLF': {
    files: NODE_FILES,
    dockerfile: `# A comment
ARG WHO=world
${NODE.toLowerCase().replaceAll('node_image', 'NODE_IMAGE')}
ARG WHO
ARG HOME_OF_APP=/srv
ENV FIRST hello there
ENV PORT=3000 \\
  # The Compose file's PORT wins.

  GREETING="\${FIRST}, $WHO\${END:-!}"
workdir $HOME_OF_APP
workdir app
copy . .
EXPOSE 3000
USER 1000
entrypoint ["node", \\
  "main.ts"]
CMD ["replaced", "by", "compose"]`.replaceAll('\n', '\r\n'),
    seen: { word: 'new', greeting: 'hello there, world!' },
  },
  'a subfolder, and a file under another name': {
    files: { ...NODE_FILES, 'main.ts': 'throw 0', 'src/main.ts': NODE_SERVER, 'words/other.txt': 'other' },
    dockerfile: `${NODE}
WORKDIR /app
COPY package*.json ./
COPY src/ .
COPY ["words/other.txt", "/etc/word"]
ENV WORD_FILE=/etc/word
${START}`,
    seen: { word: 'other', greeting: null },
  },
  'a file that .dockerignore excludes': {
    files: { ...NODE_FILES, '.dockerignore': '*.txt' },
    dockerfile: `${NODE}\n${ALL}\n${START}`,
    seen: { word: null, greeting: null },
  },
  'a step between two COPY lines, an absolute path, and a here-document': {
    files: { ...NODE_FILES, ...MAKE },
    dockerfile: `${NODE} AS build
ARG WORD="two words"
WORKDIR /app
COPY make.js package.json ./
RUN <<EOF
set -e
# FROM isn't an instruction here.
cd /
SUFFIX='$1' node app/make.js /made.txt $WORD \\
  "$WORD"
EOF
COPY main.ts .
ENV WORD_FILE=/made.txt
${START}`,
    seen: { word: 'two+words+two words+$1', greeting: null },
  },
  'commands for the system, and a file from a here-document': {
    files: NODE_FILES,
    // The images of the Docker tests have no apt.
    dockerfile: `${NODE}
RUN apt-get update && apt-get install -y curl || true
${ALL}
RUN mkdir -p /data /var/cache/app && chown -R 10001 /data /app && chmod -R a+rX . 2>&1 && rm -rf /var/lib/apt/lists/* ~/.cache
ARG WORD=written
COPY <<EOF word.txt
$WORD
EOF
${START}`,
    seen: { word: 'written', greeting: null },
  },
  'a script that starts the program': {
    files: { ...NODE_FILES, 'start.sh': '#!/bin/sh\nGREETING=hi exec node main.ts "$@"' },
    dockerfile: `${NODE}\n${ALL}\nCOPY --chmod=755 start.sh /usr/local/bin/\nENTRYPOINT ["start.sh"]`,
    seen: { word: 'new', greeting: 'hi' },
  },
  'no WORKDIR, and pip after the code': {
    files: PYTHON_FILES,
    dockerfile: `${PYTHON}
ENV PYTHONUNBUFFERED=1 GREETING='$hi'
COPY . .
RUN rm -rf /var/lib/apt/lists/*
RUN pip install --no-cache-dir --no-index pip \\
 && pip install --no-cache-dir --disable-pip-version-check -r requirements.txt
ENTRYPOINT ["python", "-u", "main.py"]`,
    seen: { word: 'new', greeting: '$hi' },
  },
  "Python's packages from another stage, a build step, and PYTHONPATH": {
    files: {
      'requirements.txt': 'h11',
      'src/server/__main__.py': `import h11\n${PYTHON_SERVER}`,
      'make.py': 'open("word.txt", "w").write("made")',
    },
    dockerfile: `${PYTHON} AS builder
WORKDIR /build
COPY requirements.txt make.py ./
RUN python -m pip install --prefix /install -r requirements.txt
RUN ["python", "make.py"]

FROM $PYTHON_IMAGE
COPY --from=builder /install /usr/local
WORKDIR /app
COPY --from=builder /build/word.txt .
COPY src src
ENV PYTHONPATH=/app/src
ENTRYPOINT ["/usr/local/bin/python", "-m", "server"]`,
    seen: { word: 'made', greeting: null },
  },
};

const node = (lines: string, files: Example['files'] = NODE_FILES) => ({
  files,
  dockerfile: `${NODE}${lines}`,
});
const python = (lines: string, requirements = '') => ({
  files: { ...PYTHON_FILES, 'requirements.txt': requirements },
  dockerfile: `${PYTHON}\n${ALL}\n${lines}\n${START_PYTHON}`,
});

/** Each has a name, an example, and a part of the advice. */
export const REFUSED: [name: string, example: Example, advice: string][] = [
  ['only a CMD', node(`\n${ALL}\nCMD ["node", "main.ts"]`), START],
  ['only a CMD in shell form', node(`\n${ALL}\nCMD node main.ts`), START],
  ['an ENTRYPOINT in shell form', node(`\n${ALL}\nENTRYPOINT node main.ts`), 'double quotes'],
  ['single quotes', node(`\n${ALL}\nENTRYPOINT ['node', 'main.ts']`), 'double quotes'],
  ['npm start', node(`\n${ALL}\nENTRYPOINT ["npm", "start"]`), 'Start it directly'],
  [
    'a build in the final stage',
    node(`\n${ALL}\nRUN npm install\nRUN npm run build\n${START_DIST}`, COMPILED_FILES),
    'AS build',
  ],
  ['an unknown command in the final stage', python('RUN python generate.py'), 'AS build'],
  ['a build by hand', node(`\n${ALL}\nRUN npm install\n${START_DIST}`, COMPILED_FILES), 'RUN npm run build'],
  [
    'a build by hand, beside its source',
    node(`\n${ALL}\nENTRYPOINT ["node", "main.js"]`, { ...NODE_FILES, 'main.js': '' }),
    'RUN npm run build',
  ],
  ['a copy of dist', node(`\nCOPY dist dist\n${START_DIST}`, COMPILED_FILES), 'Correct the name'],
  [
    'a build after --omit=dev',
    node(` AS build\n${ALL}\nRUN npm i --omit=dev && npm run build\n${START_DIST}`, COMPILED_FILES),
    'Remove --omit=dev',
  ],
  [
    'a build after NODE_ENV',
    node(
      ` AS build\nENV NODE_ENV=production\n${ALL}\nRUN npm i\nRUN npm run build\n${START_DIST}`,
      COMPILED_FILES,
    ),
    'NODE_ENV',
  ],
  [
    'a compiler without a build script',
    node(` AS build\n${ALL}\nRUN npm i && npx tsc\n${START_DIST}`, {
      ...NODE_FILES,
      'package.json': manifest({ devDependencies: { typescript: '5' } }),
    }),
    'that script',
  ],
  ['npm ci without a lockfile', node(`\n${ALL}\nRUN npm ci\n${START}`), 'RUN npm install'],
  ['a global package', node(`\nRUN npm install -g tsx\n${ALL}\n${START}`), 'List them in the package.json'],
  [
    'a package that pip gets by name',
    python('RUN pip3 install --no-cache-dir flask'),
    'List them in the requirements.txt',
  ],
  ['packages from pyproject.toml', python('RUN uv sync --frozen'), 'List them in the requirements.txt'],
  ['packages that nothing installs', python('', 'flask'), 'RUN pip install -r'],
  ['a pipe in a build', node(` AS build\n${ALL}\nRUN node make.js | tee log\n${START}`), 'RUN sh build.sh'],
  [
    'a script that ignores failures',
    node(` AS build\n${ALL}\nRUN <<EOF\nnode a.js\nnode b.js\nEOF\n${START}`),
    '&&',
  ],
  ['a file from echo', node(`\nWORKDIR /app\nRUN echo 1 > version\nCOPY . .\n${START}`), 'RUN sh build.sh'],
  ['a missing file', node(`\nCOPY mian.ts .\n${START}`), 'Correct the name'],
  [
    'a file that is ignored',
    node(`\nCOPY main.ts .\n${START}`, { ...NODE_FILES, '.dockerignore': '*.ts' }),
    '.dockerignore',
  ],
  ['a download', node(`\n${ALL}\nADD https://example.com/a.js .\n${START}`), 'plain COPY'],
  ['a forgotten backslash', node(`\nRUN apt-get update\n  && true\n${ALL}\n${START}`), 'backslash'],
];
