import { liveIncident } from '../../suites/live-incident.ts';

// Its bug shows no matter when the nodes' random timers fire.
liveIncident('session-10');
