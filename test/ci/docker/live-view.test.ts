import { liveView } from '../../suites/live-view.ts';

liveView(10, 'ts', 'docker');
