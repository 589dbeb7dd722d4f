import type { DockerEngine } from './engine.ts';
import { DockerProblem } from './errors.ts';

/**
 * An engine pauses and slows down containers through cgroups, which a rootless one doesn't always have.
 * @throws DockerProblem if it has none
 */
export async function requireCgroups({ docker }: DockerEngine): Promise<void> {
  const { CgroupDriver, CgroupVersion, SecurityOptions } = await docker.info();
  const isRootless = SecurityOptions?.includes('name=rootless');
  if (CgroupDriver !== 'none' && !(isRootless && CgroupVersion === '1')) return;
  throw new DockerProblem("This engine can't pause a node, or slow one down.", {
    code: 'docker-no-cgroups',
    why: 'It runs without root and without cgroups. Some checks and faults need them.',
    fix: 'Go on without Docker: dsc start --runtime process. Or give the engine cgroup v2 and systemd: https://rootlesscontaine.rs/getting-started/common/cgroup2/',
  });
}
