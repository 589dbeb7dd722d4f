import type { CheckContext } from '../../src/verify/authoring.ts';

/** Expects this server to return the chat page as HTML, and everything that the page loads. */
export async function expectPage(context: CheckContext, node: string): Promise<void> {
  const page = await context.node(node).call('GET', '/');
  context.expectStatus(page, 200, `GET / at ${node}`);
  const type = page.headers['content-type'] ?? 'nothing';
  context.expect(type.startsWith('text/html') && /<(!doctype\s)?html/i.test(String(page.body)), {
    expected: `GET / at ${node} returns an HTML page`,
    seen: `content-type ${type}, ${String(page.body).slice(0, 80)}`,
  });
  for (const [, path] of String(page.body).matchAll(/(?:src|href)="([^"#:]+)"/g)) {
    const part = await context.node(node).call('GET', new URL(path!, 'http://chat/').pathname);
    context.expectStatus(part, 200, `GET ${path}, which the page loads from ${node},`);
  }
}
