import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectPage } from '../../chat/page.ts';
import { longTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'page-is-served',
  property: 'GET / returns a page for chatting in the browser',
  hints: [
    'What does a browser request before there can be a WebSocket?',
    'The page and its route are already there. Open http://localhost:4001/ in a browser.',
  ],
  chapter: 'real-time/08-websockets.md#running-the-example',
  live: 'a real browser can load the page',
  services: ['chat1'],
  settings: longTimeouts,
  worthKeeping: 'The page is given; the check shows learners who change it what broke.',
  async run(context: CheckContext) {
    await expectPage(context, 'chat1');
    context.fact('the page and everything it loads arrived');
  },
};
