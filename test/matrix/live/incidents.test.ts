import { incidentIds } from '../../../src/course/incidents/incidents.ts';
import { liveIncident } from '../../suites/live-incident.ts';

for (const id of await incidentIds()) liveIncident(id);
