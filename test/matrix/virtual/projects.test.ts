import { testFinishedProjects } from '../../suites/finished-projects.ts';
import { PROJECT_SESSIONS } from '../../support/projects.ts';

testFinishedProjects(PROJECT_SESSIONS);
