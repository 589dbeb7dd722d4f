import { beforeEach } from 'vitest';
import { removeTemporaryFolders } from './temporary-folder.ts';

// Cleanups run in reverse order, so this one comes after those that stop a test's nodes.
beforeEach(({ onTestFinished }) => onTestFinished(removeTemporaryFolders));
