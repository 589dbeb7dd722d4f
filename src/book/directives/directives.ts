import { inlineHtml } from '../../web/drawing/figure.ts';
import { cluster } from '../clusters/cluster.ts';
import { incident } from '../clusters/incident.ts';
import { course } from '../figures/course.ts';
import { logs } from '../figures/logs.ts';
import { operations } from '../figures/operations.ts';
import { picture } from '../figures/picture.ts';
import { ring } from '../figures/ring.ts';
import { terms } from '../figures/terms.ts';
import { annotation } from './annotation.ts';
import { code, fence, folded, foldedCommands } from './code.ts';
import { codeBlock, terminalBlock } from './code-block.ts';
import { chapterOf, type Directive, type Use } from './directive.ts';
import { example } from './example.ts';
import { interviews, steps } from './on-call.ts';
import { quiz } from './quiz.ts';
import { plan, schedule } from './schedule.ts';
import {
  fileOf,
  generalNotes,
  howToRepeat,
  parseArgument,
  shownText,
  type Transcript,
  textWithSetup,
} from './transcript.ts';
import { write } from './write.ts';

const objectives: Directive = {
  html: (use) => {
    const { name = '', objectives = [] } = chapterOf(use) ?? {};
    const items = objectives.map(
      ({ id, text }) =>
        `<li><label><input type="checkbox" name="${name}-${id}"> <span>${inlineHtml(text)}</span></label></li>`,
    );
    return ['After this chapter you can', '', '<ul class="objectives">', ...items, '</ul>'].join('\n');
  },
  terminal: (use) => {
    const { objectives = [] } = chapterOf(use) ?? {};
    return ['After this chapter you can', '', ...objectives.map(({ text }) => `- [ ] ${text}`)].join('\n');
  },
};

/**
 * `{{#compose 01-queue}}`: the Compose file itself, folded, because the text already explains the important
 * parts.
 */
const compose: Directive = {
  html: (use) => folded(`\`${composePath(use)}\``, codeBlock('yaml', composeFile(use))),
  markdown: (use) => folded(`\`${composePath(use)}\``, fence('yaml', composeFile(use))),
  // A terminal can't fold it, and the learner has the file.
  terminal: (use) => `*The file is \`${composePath(use)}\` in your course folder.*`,
};

function composePath({ argument }: Use): string {
  return `compose/${argument}/docker-compose.yml`;
}

function composeFile(use: Use): string {
  const text = use.sources.compose.get(use.argument);
  if (text === undefined) use.report(`there is no ${composePath(use)}`);
  return text ?? '';
}

/**
 * `{{#transcript paused-node}}`: commands and their recorded output. `npm run transcripts` records them. If the text
 * already shows the result, `{{#transcript old-message folded}}` folds them.
 */
const transcript: Directive = {
  html: (use) => transcriptWith(terminalBlock, use),
  markdown: (use) => transcriptWith((text) => fence('console', text), use),
  terminal(use) {
    const recorded = recordOf(use);
    if (!recorded) return '';
    return [fence('console', textWithSetup(recorded)), ...generalNotes(recorded)].join('\n\n');
  },
};

/** @param block formats the commands and their output */
function transcriptWith(block: (text: string) => string, use: Use): string {
  const recorded = recordOf(use);
  if (!recorded) return '';
  const whole = `${block(shownText(recorded))}\n\n${folded('Repeat this yourself', howToRepeat(recorded))}`;
  return parseArgument(use.argument).isFolded ? foldedCommands(whole) : whole;
}

function recordOf({ argument, sources, report }: Use): Transcript | undefined {
  const { name } = parseArgument(argument);
  const recorded = sources.transcripts.get(name);
  if (!recorded) report(`there is no ${fileOf(name)}`);
  return recorded;
}

/** Every `{{#name}}` that a page can use. */
export const DIRECTIVES: Readonly<Record<string, Directive<string | Promise<string>>>> = {
  annotation,
  cluster,
  code,
  compose,
  course,
  example,
  incident,
  interviews,
  steps,
  logs,
  objectives,
  operations,
  picture,
  quiz,
  ring,
  plan,
  schedule,
  terms,
  transcript,
  write,
};
