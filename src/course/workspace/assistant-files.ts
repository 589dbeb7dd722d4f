/** Files that keep a coding assistant from doing the exercises. They're the learner's, so dsc writes them only once. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { readText, writeTree } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';

const SETTINGS = `{
  // The comments with your tasks are wider than a laptop's editor.
  "editor.wordWrap": "on",

  // Inline AI completions are off in this folder, because they would write an exercise before you've read it.
  // Ordinary completion still works. To turn them on, delete these settings or this file. dsc won't bring it back.
  "editor.inlineSuggest.enabled": false,
  "github.copilot.enable": { "*": false },
  "github.copilot.nextEditSuggestions.enabled": false
}
`;

/**
 * Gives a new workspace its `AGENTS.md` and VS Code's settings, except for those that it already has.
 * @param outer the workspace that contains this one. An editor that opens only the inner one doesn't see its files,
 * so those are copied, as the learner has left them. What they've deleted there stays deleted.
 */
export async function writeAssistantFiles(workspace: string, outer: string | undefined): Promise<void> {
  const templates = {
    // Under its real name, this would instruct the assistants of people who work on dsc.
    'AGENTS.md': await readFile(packagePath('lessons', 'shared', 'tutor.md'), 'utf8'),
    '.vscode/settings.json': SETTINGS,
  };
  const files = new Map<string, string>();
  for (const [path, template] of Object.entries(templates)) {
    const text = outer === undefined ? template : await readText(join(outer, path));
    if (text !== undefined && !existsSync(join(workspace, path))) files.set(path, text);
  }
  await writeTree(workspace, files);
}
