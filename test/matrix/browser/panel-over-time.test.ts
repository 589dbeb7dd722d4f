import { panelOverTime } from '../../suites/panel-over-time.ts';

panelOverTime('process');
