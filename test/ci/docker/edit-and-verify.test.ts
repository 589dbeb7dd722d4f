import { editAndVerify } from '../../suites/edit-and-verify.ts';

editAndVerify('TypeScript');
