import { expect, test } from 'vitest';
import { codeInLanguage, loadPythonNames } from '../../../../../src/course/derive/python-names.ts';

const pythonNames = await loadPythonNames();

test.each([
  ['sendWithRetry(message, timeoutMs)', 'send_with_retry(message, timeout_ms)'],
  ['mayBeLost', '_may_be_lost'],
  ['commitIndex', 'commit_index'],
  ['{this.#tasks|self._tasks}', 'self._tasks'],
  // JSON fields, and another product's name.
  ['deadlineMs', 'deadlineMs'],
  ['ack {clientMessageId, message}', 'ack {clientMessageId, message}'],
  ['currentEpoch', 'currentEpoch'],
])('in Python, %s is %s', (code, python) => {
  expect(codeInLanguage(code, 'python', pythonNames)).toBe(python);
});
