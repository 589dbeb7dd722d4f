/** One tab in any of the three engines. Playwright drives only its own builds of Firefox and WebKit, so those use WebDriver. */
import { globSync } from 'node:fs';
import { execa } from 'execa';
import { until } from '../../src/machine/wait.ts';
import { freePorts } from '../../src/stack/ports.ts';
import { launchChromium } from './chromium.ts';

export const BROWSERS = ['Chromium', 'Firefox', 'WebKit'] as const;

export type BrowserName = (typeof BROWSERS)[number];

export interface Tab {
  goTo(url: string): Promise<unknown>;
  /** @returns the value of a JavaScript expression */
  evaluate(expression: string): Promise<any>;
  /** Waits for the first element that matches a CSS selector, and clicks it. */
  click(selector: string): Promise<unknown>;
  /** Presses a key for each character. A line break is Enter. */
  type(text: string): Promise<unknown>;
  /** Presses keys together: `Control+Enter`. */
  press(keys: string): Promise<unknown>;
  close(): Promise<unknown>;
}

const WITHIN_MS = 120_000;

/** The characters that stand for keys (WebDriver, "Keyboard actions"). */
const KEYS: Record<string, string> = {
  '\n': '\uE006',
  Enter: '\uE006',
  Shift: '\uE008',
  Control: '\uE009',
  Home: '\uE011',
};

/** Starts a new browser, with nothing stored. */
export async function openTab(browser: BrowserName): Promise<Tab> {
  if (browser === 'Chromium') return inChromium();
  if (browser === 'Firefox') {
    return withWebDriver(['geckodriver', '--websocket-port=0'], {
      'moz:firefoxOptions': { args: ['--headless'] },
    });
  }
  const [binary] = globSync('/usr/lib/*/webkit2gtk-*/MiniBrowser');
  const options = { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } };
  return withWebDriver(['xvfb-run', '--auto-servernum', 'WebKitWebDriver'], options);
}

async function inChromium(): Promise<Tab> {
  const browser = await launchChromium();
  // Nothing listens there, so the page can't reach any other host.
  const page = await browser.newPage({ proxy: { server: 'http://127.0.0.1:1', bypass: '127.0.0.1' } });
  page.on('pageerror', console.error).on('console', (line) => console.error(line.text()));
  page.setDefaultTimeout(WITHIN_MS);
  return {
    goTo: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    click: (selector) => page.locator(selector).first().click(),
    type: (text) => page.keyboard.type(text),
    press: (keys) => page.keyboard.press(keys),
    close: () => browser.close(),
  };
}

async function withWebDriver([program = '', ...args]: string[], capabilities: object): Promise<Tab> {
  const [port] = await freePorts(1);
  const env = { WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const driver = execa(program, [...args, `--port=${port}`], {
    env,
    stdio: 'ignore',
    reject: false,
    killDescendants: true,
  });
  const base = `http://127.0.0.1:${port}`;
  await until(() => fetch(`${base}/status`).catch(() => undefined), {
    withinMs: WITHIN_MS,
    what: `${program} to listen`,
  });
  const { sessionId } = await post(`${base}/session`, { capabilities: { alwaysMatch: capabilities } });
  const session = `${base}/session/${sessionId}`;
  await post(`${session}/timeouts`, { implicit: WITHIN_MS });
  const strike = (chords: string[][]) => {
    const move = (type: string, keys: string[]) => keys.map((key) => ({ type, value: KEYS[key] ?? key }));
    const actions = chords.flatMap((keys) => [...move('keyDown', keys), ...move('keyUp', keys.toReversed())]);
    return post(`${session}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] });
  };
  return {
    goTo: (url) => post(`${session}/url`, { url }),
    evaluate: (expression) => post(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    async click(value) {
      const found = await post(`${session}/element`, { using: 'css selector', value });
      await post(`${session}/execute/sync`, {
        script: "arguments[0].scrollIntoView({ block: 'center' })",
        args: [found],
      });
      await post(`${session}/element/${Object.values(found)[0]}/click`, {});
    },
    type: (text) => strike([...text].map((key) => [key])),
    async press(keys) {
      await strike([keys.split('+')]);
      // WebKit's driver would keep the modifiers down.
      await fetch(`${session}/actions`, { method: 'DELETE' });
    },
    async close() {
      await fetch(session, { method: 'DELETE' }).finally(() => driver.kill());
      await driver;
    },
  };
}

async function post(url: string, body: object): Promise<any> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: any };
  if (!response.ok) throw new Error(`${url}: ${value.error}: ${value.message}`);
  return value;
}
