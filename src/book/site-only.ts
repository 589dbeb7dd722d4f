/** The folders of `src/` that only builds need. The tarball doesn't have them, and dsc doesn't serve them. */
export const SITE_ONLY = ['book/site', 'web/editor', 'web/judge', 'web/node'];
