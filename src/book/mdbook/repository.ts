import { git } from '../../machine/git.ts';

/** The branch that readers should edit. */
const BRANCH = 'main';

/**
 * The links to the repository and to each page's source, for the forge that this checkout was cloned from.
 * @param folder the book's folder, directly in the checkout
 * @returns environment variables that override mdBook's settings in `book.toml`; none if it was cloned from
 * elsewhere
 */
export function repositoryLinks(folder: string): Record<string, string> {
  const url = webAddress(git(folder, 'remote', 'get-url', 'origin') ?? '');
  if (!url) return {};
  return {
    MDBOOK_OUTPUT__HTML__GIT_REPOSITORY_URL: url,
    MDBOOK_OUTPUT__HTML__EDIT_URL_TEMPLATE: `${url}/edit/${BRANCH}/book/{path}`,
  };
}

/**
 * The web page of a repository.
 * @param remote its URL in git: `git@github.com:owner/name.git`, or `https://github.com/owner/name`
 * @returns undefined for a folder, and for a server that isn't a known forge
 */
export function webAddress(remote: string): string | undefined {
  const [, host, path] =
    /^(?:https:\/\/(?:[^@/]*@)?|(?:ssh:\/\/)?git@)(github\.com|gitlab\.com|codeberg\.org)[:/](\S+?)(?:\.git)?\/?$/.exec(
      remote.trim(),
    ) ?? [];
  return host && path ? `https://${host}/${path}` : undefined;
}
