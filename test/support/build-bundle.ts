/** Vitest calls this before all tests, so that every dsc that they spawn runs the bundle. */
export { buildBundleIfOutdated as setup } from '../../scripts/bundle/build.ts';
