import { dockerfiles } from '../../suites/dockerfiles.ts';

// The matrix runs the others.
dockerfiles('docker', 1);
