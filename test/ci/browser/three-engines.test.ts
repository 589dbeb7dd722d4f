import { landingTask } from '../../suites/landing-task.ts';

landingTask('Chromium', 'python');
landingTask('Firefox', 'typescript');
landingTask('WebKit', 'typescript');
