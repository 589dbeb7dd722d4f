import type { Trial } from '../../src/verify/authoring.ts';

/** Expects this server to return the chat page as HTML, and everything that the page loads. */
export async function expectPage(trial: Trial, node: string): Promise<void> {
  const page = await trial.node(node).call('GET', '/');
  trial.expectStatus(page, 200, `GET / at ${node}`);
  const type = page.headers['content-type'] ?? 'nothing';
  trial.expect(type.startsWith('text/html') && /<(!doctype\s)?html/i.test(String(page.body)), {
    expected: `GET / at ${node} returns an HTML page`,
    seen: `content-type ${type}, ${String(page.body).slice(0, 80)}`,
  });
  for (const [, path] of String(page.body).matchAll(/(?:src|href)="([^"#:]+)"/g)) {
    const part = await trial.node(node).call('GET', new URL(path!, 'http://chat/').pathname);
    trial.expectStatus(part, 200, `GET ${path}, which the page loads from ${node},`);
  }
}
