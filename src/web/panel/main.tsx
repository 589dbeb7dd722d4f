/** What the book's server adds to each page. */
import { render } from 'preact';
import { LiveCluster } from './live-cluster.ts';
import { Panel } from './panel.tsx';
import { enablePredictions } from './prediction-boxes.tsx';
import { showReplayPage } from './replay-page.tsx';

/** An empty element for Preact to fill, which doesn't affect the layout. */
function newRoot(): HTMLElement {
  return Object.assign(document.createElement('div'), { className: 'ui-root' });
}

const menu = document.querySelector('#mdbook-menu-bar .right-buttons');
const query = new URLSearchParams(location.search);
const run = query.get('run');
const root = document.body.appendChild(newRoot());
if (run !== null) {
  void showReplayPage(root, run, query.get('check'));
} else if (menu) {
  const inMenu = menu.insertBefore(newRoot(), menu.firstChild);
  render(<Panel live={new LiveCluster()} menu={inMenu} />, root);
  enablePredictions();
}
