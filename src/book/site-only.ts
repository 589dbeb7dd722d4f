/** The folders of `src/` that only the published site needs. Neither the tarball nor the book that dsc serves has them. */
export const SITE_ONLY = ['book/site', 'web/editor', 'web/judge', 'web/node'];
