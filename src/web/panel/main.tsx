/** What the book's server adds to each page. */
import { render } from 'preact';
import { newRoot } from '../widgets/new-root.ts';
import { LiveCluster } from './live-cluster.ts';
import { Panel } from './panel.tsx';
import { enablePredictions } from './prediction-boxes.tsx';
import { showReplayPage } from './replay-page.tsx';

const menu = document.querySelector('#mdbook-menu-bar .right-buttons');
const query = new URLSearchParams(location.search);
const run = query.get('run');
const root = document.body.appendChild(newRoot('ui-root'));
if (run !== null) {
  void showReplayPage(root, run, query.get('check'));
} else if (menu) {
  const inMenu = menu.insertBefore(newRoot('ui-root'), menu.firstChild);
  const live = new LiveCluster();
  render(<Panel live={live} menu={inMenu} />, root);
  enablePredictions(live);
}
