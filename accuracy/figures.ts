import { readFile } from 'node:fs/promises';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { answersOf, mutantsOf, nameOf, variantsOf } from './alteration.ts';
import { CONTROLS } from './controls/index.ts';
import { finishedProjects } from './finished-projects.ts';
import { type Fates, readCatches, readFates, readProjectCatches } from './results.ts';

/** The page with the table of figures, by its path in the project. */
export const FIGURES_PAGE = 'accuracy/README.md';

const TABLE = /(?<=<!-- figures: npm run derive -->\n)[\s\S]*?(?=<!-- end -->)/;

/** Returns the text of the page, with a table of the current lists and results. */
export async function withCurrentFigures(): Promise<string> {
  const header = [
    ['solutions', 'how many', 'result', 'command'],
    ['---', '---:', '---', '---'],
  ];
  const rows = [
    ...header,
    await listedRow(),
    await generatedRow(),
    await projectsRow(),
    await extensionsRow(),
    ...(await correctRows()),
  ];
  const table = rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('');
  return (await readFile(packagePath(FIGURES_PAGE), 'utf8')).replace(TABLE, () => table);
}

async function listedRow(): Promise<string[]> {
  const mutants = (await Promise.all((await availableSessions()).map(mutantsOf))).flat();
  const catches = await readCatches();
  const caught = mutants.flatMap((mutant) => catches.get(nameOf(mutant)) ?? []);
  const live = caught.filter(({ isLive }) => isLive);
  const deep = caught.filter(({ isDeep }) => isDeep);
  const results = [
    `[${format(caught.length)} are caught](results/mutants.json)`,
    ...(live.length > 0 ? [`${format(live.length)} only on live nodes`] : []),
    `${format(deep.length)} only from scratch`,
  ];
  return [
    '[wrong](mutants), with one plausible mistake each',
    format(mutants.length),
    results.join(', '),
    '`npm run accuracy -- mutants`',
  ];
}

async function generatedRow(): Promise<string[]> {
  const fates = [...(await readFates()).values()];
  const total = (fate: keyof Fates) => fates.reduce((sum, each) => sum + each[fate], 0);
  const [caught, equivalent, survived] = [total('caught'), total('equivalent'), total('survived')];
  const results = [
    `[${format(caught)} are caught](results/generated.json)`,
    `[${format(equivalent)} make no difference](generated/equivalent.ts)`,
    `and ${format(survived)} survive`,
  ];
  return [
    '[changed by mutation testers](generated), in every line that learners write',
    format(caught + equivalent + survived),
    results.join(', '),
    '`npm run accuracy -- mutants --generate`',
  ];
}

async function projectsRow(): Promise<string[]> {
  const wrong = (await finishedProjects()).filter(({ kind }) => kind === 'wrong');
  const catches = await readProjectCatches();
  const caught = wrong.filter(({ name }) => catches.has(name));
  return [
    '[finished projects](projects), with one subtle bug each',
    format(wrong.length),
    `[${format(caught.length)} are caught](results/projects.json)`,
    '`npm run accuracy -- projects`',
  ];
}

async function extensionsRow(): Promise<string[]> {
  const answers = (await Promise.all((await availableSessions()).map(answersOf))).flat();
  const wrong = answers.filter((answer) => 'mistake' in answer).length;
  return [
    '[other answers to the extensions](extensions)',
    format(answers.length),
    `${wrong} must fail, and ${answers.length - wrong} must pass`,
    '`npm run accuracy -- extensions`',
  ];
}

async function correctRows(): Promise<string[][]> {
  const variants = (await Promise.all((await availableSessions()).map(variantsOf))).flat();
  const controls = new Set(CONTROLS.map(({ id }) => id));
  return [
    [
      '[correct](variants), in other styles',
      format(variants.length),
      'all must pass',
      '`npm run accuracy -- variants`',
    ],
    [
      '[whole systems](controls), written from the contract alone',
      format(controls.size),
      'all must pass',
      '`npm run accuracy -- controls`',
    ],
    ['[a real etcd](etcd), behind the API of session 10', '1', 'it must pass', '`npm run accuracy -- etcd`'],
  ];
}

function format(count: number): string {
  return count.toLocaleString('en-US');
}
