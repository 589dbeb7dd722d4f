/** Installs the packages that the nodes import, unless the image already has them. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

function install(): void {
  const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  if (Object.keys(dependencies).every(isThere)) return;
  const options = ['--omit=dev', '--no-package-lock', '--no-audit', '--no-fund', '--fetch-retries=1'];
  const { error, status } = spawnSync('npm', ['install', ...options], { stdio: 'inherit' });
  if (error) console.error('This base image has no npm to install your packages. Use --runtime process.');
  process.exitCode = status ?? 1;
}

function isThere(name: string): boolean {
  try {
    import.meta.resolve(name);
    return true;
  } catch {
    return false;
  }
}

if (import.meta.main) install();
