import { liveView } from '../../suites/live-view.ts';
import { panelOverTime } from '../../suites/panel-over-time.ts';

liveView(2, 'py', 'docker');
liveView(10, 'ts', 'docker');
panelOverTime('docker');
