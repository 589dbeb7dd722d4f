import { liveIncident } from '../../suites/live-incident.ts';

liveIncident('session-4');
