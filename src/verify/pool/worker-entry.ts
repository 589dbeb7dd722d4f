import { loadStages } from '../load-checks.ts';
import { serveJobs } from './serve-jobs.ts';

serveJobs((session) => loadStages(session, 'project'));
