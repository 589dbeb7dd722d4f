/** A program with a build step that needs no compiler. It logs each build, and refuses a `source.txt` that says "wrong". */
export const COMPILED_PROGRAM = {
  'compile.cjs': `
    const fs = require('node:fs');
    if (process.env.BUILDS) fs.appendFileSync(process.env.BUILDS, 'built\\n');
    const source = fs.readFileSync('source.txt', 'utf8');
    if (source === 'endless') setInterval(() => {}, 1000);
    else if (source !== 'wrong') fs.writeFileSync('server.cjs', \`
      require('node:http').createServer((_, response) => response.end(JSON.stringify({
        id: process.env.NODE_ID, cluster: process.env.CLUSTER_ID, source: '\${source}', cache: process.env.GOCACHE,
      }))).listen(process.env.PORT, process.env.HOST);\`);
    else {
      console.error('source.txt:1:1: wrong\\n\\t^');
      process.exitCode = 1;
    }`,
  'source.txt': 'one',
  'program.json': '{ "build": ["node", "compile.cjs"], "start": ["node", "server.cjs"] }',
  Dockerfile: `ARG NODE_IMAGE
FROM \${NODE_IMAGE} AS build
WORKDIR /app
COPY . .
RUN node compile.cjs
COPY source.txt /data/

FROM \${NODE_IMAGE}
WORKDIR /app
COPY --from=build /app/server.cjs .
ENTRYPOINT ["node", "server.cjs"]
`,
};

/** What dsc has to throw if `source.txt` says "wrong". */
export const COMPILER_ERROR = {
  exitCode: 1,
  message: "Your program doesn't build (node compile.cjs).",
  failures: [{ printed: ['source.txt:1:1: wrong', '\t^'] }],
};
