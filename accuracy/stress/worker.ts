import { serveJobs } from '../../src/verify/pool/serve-jobs.ts';
import { ATTACKS } from './all.ts';
import { asCheck } from './attack.ts';
import { countTraffic } from './traffic.ts';

countTraffic();
serveJobs(async () => ATTACKS.map(asCheck));
