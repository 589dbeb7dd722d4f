import { liveView } from '../../suites/live-view.ts';

liveView(2, 'py', 'docker');
liveView(10, 'ts', 'docker');
