/**
 * Runs a command in a rig with the current engine, in the learner's copy of this checkout.
 *   npm run rig -- npm test -- test/ci/docker
 */
import { Rig } from './rig.ts';

const settings = Object.entries(process.env).filter(([name]) => /^(CI|DSC_.*)$/.test(name));
const rig = await Rig.start('containerd store');
// Ctrl-C reaches the command, too. Stay, in order to clean up after it.
process.on('SIGINT', () => {});
const { exitCode = 1 } = await rig.run(process.argv.slice(2), {
  cwd: rig.checkout,
  env: Object.fromEntries(settings),
  stdout: 'inherit',
  stderr: 'inherit',
});
await rig.stop();
process.exitCode = exitCode;
