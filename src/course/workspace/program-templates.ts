/** The files that a program from scratch begins with. */
import { readdirSync, readFileSync } from 'node:fs';
import { packagePath } from '../../machine/package-root.ts';
import type { AnyLanguage } from '../lessons/languages.ts';
import type { SystemName } from '../lessons/lesson.ts';
import { NPM_INSTALL } from './node-packages.ts';

/** The file that lists a program's packages. */
export const MANIFESTS = {
  typescript: 'package.json',
  python: 'requirements.txt',
  go: 'go.mod',
  java: 'pom.xml',
  rust: 'Cargo.toml',
} as const;

export const MAVEN_IMAGE = 'maven:3.9-eclipse-temurin-21';
export const RUST_IMAGE = 'rust:1-slim-bookworm';

export const MAVEN_BUILD = [
  'mvn',
  '--quiet',
  '--batch-mode',
  'compile',
  'dependency:copy-dependencies',
  'jar:jar',
];

const LOCAL_STEPS =
  '# Without Docker, dsc runs the RUN lines from here on your machine, in a copy of this folder.';

const DATA_DIR = `# Creates DATA_DIR, for the user that nodes run as.
COPY --chown=10001:10001 .keep /data/`;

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
      .map((line) => `${comment} ${line}\n`)
      .join('');
  const ours = (...path: string[]) => readFileSync(packagePath(...path), 'utf8');
  const base = (...folder: string[]) => /^ARG[\s\S]*?^WORKDIR.*/m.exec(ours(...folder, 'Dockerfile'))![0];
  const programs: Record<AnyLanguage, () => Record<string, string>> = {
    typescript: () => ({
      'main.ts': begin('//', `You can use node:http, fetch, and node:fs, and the ws package for WebSockets.`),
      'package.json': ours('solutions', 'package.json'),
      Dockerfile: `${base('solutions').replace(/^FROM.*/m, '$& AS build')}
COPY package*.json ./
# Installs your packages, unless the image already has them all.
RUN ["node", "-e", "const { dependencies, devDependencies, scripts } = require('./package.json'); Object.keys({ ...(scripts?.build && devDependencies), ...dependencies }).every((name) => fs.existsSync('/node_modules/' + name)) || child_process.execSync('${NPM_INSTALL.join(' ')}', { stdio: 'inherit' })"]
${DATA_DIR}
COPY --chown=10001:10001 . .
# If your program has to be compiled, add this here: RUN npm run build
USER 10001:10001
ENTRYPOINT ["node", "main.ts"]
`,
    }),
    python: () => ({
      'main.py': begin('#', 'dsc can simulate asyncio with aiohttp and websockets, which are installed.'),
      'requirements.txt': ours('python', 'solutions', 'requirements.txt'),
      Dockerfile: `${base('python', 'solutions')}
COPY requirements.txt ./
RUN ["python3", "-m", "pip", "install", "--no-cache-dir", "--disable-pip-version-check", "-r", "requirements.txt"]
ENV PYTHONDONTWRITEBYTECODE=1
${DATA_DIR}
COPY --chown=10001:10001 . .
USER 10001:10001
ENTRYPOINT ["python3", "-u", "-m", "main"]
`,
    }),
    go: () => ({
      'main.go': `package main\n\n${begin('//')}func main() {\n}\n`,
      'go.mod': `module ${system}\n\ngo 1.22\n`,
      Dockerfile: `ARG GO_IMAGE=golang:1.26-bookworm
FROM \${GO_IMAGE} AS build
WORKDIR /app
ENV CGO_ENABLED=0 GOCACHE=/cache/build GOMODCACHE=/cache/modules
COPY . .
${LOCAL_STEPS}
# The cache keeps your packages, so that a change to the code doesn't download or compile them again.
RUN --mount=type=cache,id=go,target=/cache ["go", "build", "-o", "server", "."]

FROM scratch
WORKDIR /app
${DATA_DIR}
COPY --from=build /app/server .
USER 10001:10001
ENTRYPOINT ["./server"]
`,
    }),
    java: () => ({
      'src/main/java/Main.java': `${begin('//', 'The JDK has com.sun.net.httpserver and java.net.http. For JSON, add a library to pom.xml.')}public class Main {
    public static void main(String[] args) throws Exception {
    }
}
`,
      'pom.xml': pomWith('<!-- Your packages go here. -->'),
      Dockerfile: `FROM ${MAVEN_IMAGE} AS build
WORKDIR /app
${DATA_DIR}
# Built once without the code, so that a change to the code doesn't download the packages again.
COPY pom.xml ./
${run(MAVEN_BUILD)}
COPY . .
${LOCAL_STEPS}
${run(MAVEN_BUILD)}
USER 10001:10001
# These flags make a JVM start faster, and let it use half of its container's memory.
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-jar", "target/server.jar"]
`,
    }),
    rust: () => ({
      'src/main.rs': `${begin('//', 'To add packages, run this in the folder with Cargo.toml: cargo add axum serde_json')}fn main() {}\n`,
      'Cargo.toml': `[package]
name = "server"
version = "0.1.0"
edition = "2021"

[dependencies]

# Builds are faster without debug information.
[profile.dev]
debug = false
`,
      Dockerfile: `FROM ${RUST_IMAGE} AS build
WORKDIR /app
# Built once without the code, so that a change to the code doesn't compile the packages again.
COPY Cargo.* ./
RUN mkdir src && echo 'fn main() {}' > src/main.rs && cargo build && cargo clean --package server
COPY . .
${LOCAL_STEPS}
RUN ["cargo", "build", "--quiet"]

FROM ${RUST_IMAGE}
WORKDIR /app
${DATA_DIR}
COPY --from=build /app/target/debug/server .
USER 10001:10001
ENTRYPOINT ["./server"]
`,
    }),
    other: () => ({
      Dockerfile: `${begin('#')}#
# Put your code in this folder, and change the three numbered lines. The example is for C.
# Without Docker, dsc runs 2 and 3 on your machine, in a copy of this folder. So use plain
# commands there, without pipes or wildcards.

# 1. An image with your language's tools. Keep "AS build".
FROM gcc:14 AS build
WORKDIR /app
${DATA_DIR}
COPY --chown=10001:10001 . .
# 2. How to build, such as ["make"]. Delete it if there's nothing to build.
RUN ["gcc", "-o", "server", "main.c"]
USER 10001:10001
# 3. How to start a node, such as ["ruby", "main.rb"].
ENTRYPOINT ["./server"]
`,
    }),
  };
  const page = system === 'chat' ? readdirSync(packagePath('solutions', 'chat', 'page')) : [];
  const given = page.map((name) => [`page/${name}`, ours('solutions', 'chat', 'page', name)]);
  return { ...programs[language](), ...Object.fromEntries(given), '.keep': '' };
}

/** A Dockerfile's RUN line in JSON form. */
function run(words: readonly string[]): string {
  return `RUN [${words.map((word) => JSON.stringify(word)).join(', ')}]`;
}

/** A `pom.xml` that builds `target/server.jar`. @param dependencies XML */
export function pomWith(dependencies: string): string {
  return `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>course</groupId>
  <artifactId>server</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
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
        <version>3.3.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.14.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.8.1</version>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.4.2</version>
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
