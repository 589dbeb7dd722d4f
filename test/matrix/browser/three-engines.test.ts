import { landingTask } from '../../suites/landing-task.ts';

landingTask('Chromium', 'typescript');
landingTask('Firefox', 'python');
landingTask('WebKit', 'python');
