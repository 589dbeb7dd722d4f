import { dockerfiles } from '../../suites/dockerfiles.ts';

dockerfiles('docker');
