/** One tab in any browser. Firefox and WebKit go through WebDriver, because Playwright drives only its own builds. */
import { globSync } from 'node:fs';
import { execa } from 'execa';
import { until } from '../../src/machine/wait.ts';
import { freePorts } from '../../src/stack/ports.ts';
import { launchChromium } from './chromium.ts';

export const BROWSERS = ['Firefox', 'WebKit'] as const;

export type BrowserName = (typeof BROWSERS)[number];

export interface Tab {
  goTo(url: string): Promise<unknown>;
  /** @returns the value of a JavaScript expression */
  evaluate<Value>(expression: string): Promise<Value>;
  /** Waits for the first element that matches an XPath expression, and clicks it. */
  click(xpath: string): Promise<unknown>;
  /** Presses keys, one after another: characters, or those in `KEYS`. */
  press(...keys: string[]): Promise<unknown>;
  close(): Promise<unknown>;
}

const WITHIN_MS = 120_000;

/** WebDriver's codes. */
const KEYS: Record<string, string> = {
  Enter: '\uE007',
  ArrowLeft: '\uE012',
  ArrowRight: '\uE014',
  ArrowDown: '\uE015',
};

/** Starts a new browser, with nothing stored. */
export async function openTab(browser: BrowserName | 'Chromium'): Promise<Tab> {
  if (browser === 'Chromium') return withPlaywright();
  if (browser === 'Firefox') {
    return withWebDriver(['geckodriver', '--websocket-port=0'], {
      'moz:firefoxOptions': { args: ['--headless'] },
    });
  }
  const [binary] = globSync('/usr/lib/*/webkit2gtk-*/MiniBrowser');
  const options = { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } };
  return withWebDriver(['xvfb-run', '--auto-servernum', 'WebKitWebDriver'], options);
}

async function withPlaywright(): Promise<Tab> {
  const browser = await launchChromium();
  const page = await browser.newPage();
  return {
    goTo: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    click: (xpath) => page.locator(`xpath=${xpath}`).first().click(),
    async press(...keys) {
      for (const key of keys) await page.keyboard.press(key);
    },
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
  const { sessionId } = await post<{ sessionId: string }>(`${base}/session`, {
    capabilities: { alwaysMatch: capabilities },
  });
  const session = `${base}/session/${sessionId}`;
  await post(`${session}/timeouts`, { implicit: WITHIN_MS });
  return {
    goTo: (url) => post(`${session}/url`, { url }),
    evaluate: (expression) => post(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    async click(value) {
      const found = await post<Record<string, string>>(`${session}/element`, { using: 'xpath', value });
      await post(`${session}/execute/sync`, {
        script: "arguments[0].scrollIntoView({ block: 'center' })",
        args: [found],
      });
      await post(`${session}/element/${Object.values(found)[0]}/click`, {});
    },
    press(...keys) {
      const actions = keys.flatMap((key) =>
        ['keyDown', 'keyUp'].map((type) => ({ type, value: KEYS[key] ?? key })),
      );
      return post(`${session}/actions`, { actions: [{ type: 'key', id: 'keyboard', actions }] });
    },
    async close() {
      await fetch(session, { method: 'DELETE' }).finally(() => driver.kill());
      await driver;
    },
  };
}

async function post<Value>(url: string, body: object): Promise<Value> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: Value & { error?: string; message?: string } };
  if (!response.ok) throw new Error(`${url}: ${value.error}: ${value.message}`);
  return value;
}
