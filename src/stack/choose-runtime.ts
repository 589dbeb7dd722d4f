import { UserError } from '../machine/user-error.ts';
import { type BuildStage, buildStageOf, readBuildStages } from './compose/dockerfile.ts';
import type { Guest } from './process/runtime.ts';
import type { Report, Runtime, RuntimeName } from './runtime.ts';

/** A runtime that works on this machine, and how to create it for a project. */
export interface RuntimeChoice {
  name: RuntimeName;
  /** Tells the learner which runtime it is, and why. */
  note: string;
  /** Variables for the Compose file: base images that differ from the official ones. */
  variables: Record<string, string>;
  make(project: string): Runtime;
}

export interface RuntimeWishes {
  /** Undefined picks Docker if an engine responds and images are available, and local processes otherwise. */
  requested: RuntimeName | undefined;
  /** The stack's home folder. */
  home: string;
  /** The folders with the nodes' code. */
  folders: readonly string[];
  report: Report;
  guest?: Guest | undefined;
}

/** @throws UserError if Docker was requested but can't be used, or if it's running but lacks an image that the learner's program needs */
export async function chooseRuntime(wishes: RuntimeWishes): Promise<RuntimeChoice> {
  if (wishes.requested === 'process') return processes(wishes, 'you chose it');
  const { findEngine } = await import('./docker/engine.ts');
  const engine = await findEngine(process.env);
  if (!engine.found) {
    if (wishes.requested === 'docker') {
      throw new UserError('No Docker engine is responding.', {
        code: 'docker-missing',
        why: engine.why,
        fix: `${engine.fix} Or use --runtime process.`,
      });
    }
    return processes(wishes, `no Docker engine is responding (${engine.why})`);
  }
  const read = (context: string) => readBuildStages({ context, dockerfile: 'Dockerfile' }).catch(() => []);
  const dockerfiles = await Promise.all(wishes.folders.map(read));
  try {
    const { ensureBaseImages } = await import('./docker/base-images.ts');
    const images = await ensureBaseImages(engine, neededImages(dockerfiles.flat()), wishes.report);
    const { DockerRuntime } = await import('./docker/runtime.ts');
    return {
      name: 'docker',
      note: `runtime docker: ${engine.description}`,
      variables: { ...images },
      make: (project) => new DockerRuntime(engine, project, wishes.home),
    };
  } catch (error) {
    if (wishes.requested === 'docker' || !(error instanceof UserError)) throw error;
    // With Docker running, nobody expects a Dockerfile's lines to run on their own machine.
    if (error.code === 'docker-pull' || dockerfiles.some(buildStageOf)) throw error;
    return processes(wishes, `${error.message} ${error.why ?? ''}`.trim());
  }
}

/**
 * The runtime of a stack that an earlier command started.
 * @throws UserError if its engine isn't responding
 */
export async function reopenRuntime(name: RuntimeName, project: string, home: string): Promise<Runtime> {
  if (name === 'process') {
    const { ProcessRuntime } = await import('./process/runtime.ts');
    return new ProcessRuntime(home);
  }
  const { findEngine } = await import('./docker/engine.ts');
  const engine = await findEngine(process.env);
  if (!engine.found) {
    throw new UserError('The Docker engine that runs your nodes has stopped responding.', {
      code: 'docker-gone',
      why: engine.why,
      fix: engine.fix,
    });
  }
  const { DockerRuntime } = await import('./docker/runtime.ts');
  return new DockerRuntime(engine, project, home);
}

async function processes(wishes: RuntimeWishes, because: string): Promise<RuntimeChoice> {
  const { ProcessRuntime } = await import('./process/runtime.ts');
  return {
    name: 'process',
    note: `runtime process (local processes, no containers): ${because}`,
    variables: {},
    make: () => new ProcessRuntime(wishes.home, wishes.guest),
  };
}

/** What the Dockerfiles start from; see `ensureBaseImages`. The wire always runs on Node. */
function neededImages(stages: readonly BuildStage[]): string[] {
  const images = stages.flatMap(({ image }) => {
    const [, language] = /^\$\{?(NODE|PYTHON|GO)_IMAGE\}?$/.exec(image) ?? [];
    const isNamed = !/^(scratch)?$|\$/.test(image) && !stages.some(({ name }) => name === image);
    return language?.toLowerCase() ?? (isNamed ? image : []);
  });
  return [...new Set(['node', ...images])];
}
