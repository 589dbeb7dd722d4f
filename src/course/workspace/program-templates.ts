/** The files that a program from scratch begins with. */
import { readdirSync, readFileSync } from 'node:fs';
import { packagePath } from '../../machine/package-root.ts';
import type { AnyLanguage } from '../lessons/languages.ts';
import type { SystemName } from '../lessons/lesson.ts';
import { COMMANDS_FILE, type Commands, DEFAULT_COMMANDS } from './program-commands.ts';

/** The file that lists a program's packages. */
export const MANIFESTS = {
  typescript: 'package.json',
  python: 'requirements.txt',
  go: 'go.mod',
  java: 'pom.xml',
  rust: 'Cargo.toml',
} as const;

export const MAVEN_IMAGE = 'maven:3.10-eclipse-temurin-25';
export const RUST_IMAGE = 'rust:1.100-slim-bookworm';

/** The versions of Maven's plugins that a learner's `pom.xml` can have from dsc. A new one gets the first. */
const MAVEN_PLUGINS = {
  'maven-resources-plugin': ['3.5.0', '3.3.1'],
  'maven-compiler-plugin': ['3.16.0', '3.14.1'],
  'maven-dependency-plugin': ['3.11.0', '3.8.1'],
  'maven-jar-plugin': ['3.5.1', '3.4.2'],
};

/** For a language without a template of its own. */
const COMMANDS_FOR_C = { build: ['gcc', '-o', 'server', 'main.c'], start: ['./server'] };

const CREATE_DATA_DIR = `# The data volume gets its owner from this folder.
RUN mkdir /data && chown 10001:10001 /data`;

/** @returns each file's text, by its path in the program's folder */
export function emptyProgram(system: SystemName, language: AnyLanguage): Record<string, string> {
  const args = system === 'workqueue' ? 'workqueue broker, workqueue worker, or workqueue producer' : system;
  const begin = (comment: string, ...more: string[]) =>
    [
      'Begin here: run `npx dsc` and leave it open. After each save, it shows what to build next.',
      `Every node runs this program, with these arguments: ${args}`,
      'Its settings are environment variables. First, listen for HTTP requests on HOST and PORT.',
      ...(system === 'chat' ? ["You don't have to write the chat's web page: it's in page/."] : []),
      ...more,
    ]
      .map((line) => `${comment} ${line}\n`.trimStart())
      .join('');
  const ours = (...path: string[]) => readFileSync(packagePath(...path), 'utf8');
  const base = (...folder: string[]) => /^ARG[\s\S]*?^WORKDIR.*/m.exec(ours(...folder, 'Dockerfile'))![0];
  const commands: Commands = language === 'other' ? COMMANDS_FOR_C : DEFAULT_COMMANDS[language];
  const build = commands.build?.join(' ');
  const entrypoint = `ENTRYPOINT ${asList(commands.start)}`;
  const programs: Record<AnyLanguage, () => Record<string, string>> = {
    typescript: () => ({
      'main.ts': begin('//', `You can use node:http, fetch, and node:fs, and the ws package for WebSockets.`),
      'package.json': ours('solutions', 'package.json'),
      '.dockerignore': 'node_modules\ndist\n',
      Dockerfile: `${base('solutions')}
${CREATE_DATA_DIR}
COPY package*.json ./
RUN npm install --no-audit --no-fund
COPY --chown=10001:10001 . .
USER 10001:10001
${entrypoint}
`,
    }),
    python: () => ({
      'main.py': begin('#', 'dsc can simulate asyncio with aiohttp and websockets, which are installed.'),
      'requirements.txt': ours('python', 'solutions', 'requirements.txt'),
      Dockerfile: `${base('python', 'solutions')}
${CREATE_DATA_DIR}
COPY requirements.txt ./
RUN python3 -m pip install --no-cache-dir --disable-pip-version-check -r requirements.txt
ENV PYTHONDONTWRITEBYTECODE=1
COPY --chown=10001:10001 . .
USER 10001:10001
${entrypoint}
`,
    }),
    go: () => ({
      'main.go': `package main\n\n${begin('//')}func main() {\n}\n`,
      'go.mod': `module ${system}\n\ngo 1.27\n`,
      Dockerfile: `ARG GO_IMAGE=golang:1.27-bookworm
FROM \${GO_IMAGE} AS build
WORKDIR /app
ENV CGO_ENABLED=0 GOCACHE=/cache/build GOMODCACHE=/cache/modules
RUN mkdir /data
COPY . .
# The cache keeps your packages, so that a change to the code doesn't download or compile them again.
RUN --mount=type=cache,id=go,target=/cache ${build}

FROM scratch
WORKDIR /app
# The data volume gets its owner from this folder.
COPY --from=build --chown=10001:10001 /data /data
COPY --from=build /app/server .
USER 10001:10001
${entrypoint}
`,
    }),
    java: () => ({
      'src/main/java/Main.java': `${begin('//', 'The JDK has com.sun.net.httpserver and java.net.http. For JSON, add a library to pom.xml.')}public class Main {
    public static void main(String[] args) throws Exception {
    }
}
`,
      'pom.xml': pomWith('<!-- Your packages go here. -->'),
      '.dockerignore': 'target\n',
      Dockerfile: `FROM ${MAVEN_IMAGE}
WORKDIR /app
${CREATE_DATA_DIR}
# Built once without the code, so that a change to the code doesn't download the packages again.
COPY pom.xml ./
RUN ${build}
COPY . .
RUN ${build}
USER 10001:10001
# These flags make a JVM start faster, and let it use half of its container's memory.
${entrypoint}
`,
    }),
    rust: () => ({
      'src/main.rs': `${begin('//', 'To add packages, run this in the folder with Cargo.toml: cargo add axum serde_json')}fn main() {}\n`,
      'Cargo.toml': `[package]
name = "server"
version = "0.1.0"
edition = "2024"
rust-version = "1.100"

[dependencies]

# Builds are faster without debug information.
[profile.dev]
debug = false
`,
      '.dockerignore': 'target\n',
      Dockerfile: `FROM ${RUST_IMAGE} AS build
WORKDIR /app
# Built once without the code, so that a change to the code doesn't compile the packages again.
COPY Cargo.* ./
RUN mkdir src && echo 'fn main() {}' > src/main.rs && cargo build && cargo clean --package server
COPY . .
RUN ${build}

FROM ${RUST_IMAGE}
WORKDIR /app
${CREATE_DATA_DIR}
COPY --from=build /app/target/debug/server .
USER 10001:10001
ENTRYPOINT ["./server"]
`,
    }),
    other: () => ({
      'README.txt': `${begin('')}
Put your code in this folder. Then replace the examples, which are for C, in these two files:

- ${COMMANDS_FILE} has the commands that build and start your program without Docker, and in grading.
  If there's nothing to build, it can be as short as { "start": ["ruby", "main.rb"] }.
- The Dockerfile has the same commands, and an image with your language's tools. Only Docker uses it.
`,
      Dockerfile: `FROM gcc:16
WORKDIR /app
${CREATE_DATA_DIR}
COPY --chown=10001:10001 . .
RUN ${build}
USER 10001:10001
${entrypoint}
`,
    }),
  };
  const page = system === 'chat' ? readdirSync(packagePath('solutions', 'chat', 'page')) : [];
  const given = page.map((name) => [`page/${name}`, ours('solutions', 'chat', 'page', name)]);
  const fields = Object.entries(commands).map(([name, words = []]) => `  "${name}": ${asList(words)}`);
  return {
    ...programs[language](),
    ...Object.fromEntries(given),
    [COMMANDS_FILE]: `{\n${fields.join(',\n')}\n}\n`,
  };
}

/** A JSON list on one line. */
export function asList(words: readonly string[]): string {
  return `[${words.map((word) => JSON.stringify(word)).join(', ')}]`;
}

/**
 * A `pom.xml` that builds `target/server.jar`.
 * @param dependencies XML
 * @param learnersPom its plugins keep their versions, if those are from dsc
 */
export function pomWith(dependencies: string, learnersPom = ''): string {
  const tags = learnersPom.replace(/\s/g, '');
  const versionOf = (plugin: keyof typeof MAVEN_PLUGINS) => {
    const isUsed = (version: string) => tags.includes(`${plugin}</artifactId><version>${version}<`);
    return MAVEN_PLUGINS[plugin].find(isUsed) ?? MAVEN_PLUGINS[plugin][0];
  };
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>course</groupId>
  <artifactId>server</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    ${dependencies}
  </dependencies>

  <build>
    <finalName>server</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <version>${versionOf('maven-resources-plugin')}</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>${versionOf('maven-compiler-plugin')}</version>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>${versionOf('maven-dependency-plugin')}</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>${versionOf('maven-jar-plugin')}</version>
        <configuration>
          <archive>
            <manifest>
              <mainClass>Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>dependency/</classpathPrefix>
            </manifest>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
`;
}
