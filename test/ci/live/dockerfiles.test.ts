import { dockerfiles } from '../../suites/dockerfiles.ts';

dockerfiles('process');
