import { offerReadersCode } from './figures.ts';
import { codeOf } from './readers-code.ts';
import { chosenLanguage, onChange } from './storage.ts';

const judgeFolder = new URL(`${path_to_root}assets/judge/`, location.href);
onChange(offerReadersCode((session) => codeOf(session, chosenLanguage()), judgeFolder).changed);

/** Gives each task of the page its editor. */
export async function open(_focused?: Element | null): Promise<void> {}
