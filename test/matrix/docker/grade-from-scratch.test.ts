import { gradeWithPackages } from '../../suites/grade-packages.ts';

gradeWithPackages('fastapi');
