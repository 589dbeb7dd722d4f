import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { RenderedBook } from './rendered-book.ts';

/** The most that a page's clusters can add to it, bytes with gzip. */
export const MAX_CLUSTER_BYTES = 80_000;

/** How much the clusters add to each page that has any, by its path: bytes with gzip, scripts and styles included. */
export async function clusterBytes({ folder, pages }: RenderedBook): Promise<Map<string, number>> {
  const size = (text: string) => gzipSync(text, { level: 9 }).length;
  const file = async (name: string) => size(await readFile(join(folder, 'assets/clusters', name), 'utf8'));
  const shared = (await file('figure.js')) + (await file('figure.css'));
  const bytes = new Map<string, number>();
  for (const path of pages) {
    const html = await readFile(join(folder, path), 'utf8');
    const sessions = new Set(
      [...html.matchAll(/cluster" data-session="(\d+)"/g)].map(([, session]) => session),
    );
    if (sessions.size === 0) continue;
    const without = html.replace(/<figure class="figure cluster"[\s\S]*?<\/figure>/g, '');
    const programs = await Promise.all([...sessions].map((session) => file(`session-${session}.js`)));
    const ofPrograms = programs.reduce((sum, each) => sum + each, 0);
    bytes.set(path, shared + ofPrograms + size(html) - size(without));
  }
  return bytes;
}
