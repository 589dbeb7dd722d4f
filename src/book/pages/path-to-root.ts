/**
 * The relative link from a page to the book's root. With relative links, pages don't have to contain the secret.
 * @param pathname the page's path in the book: `/fundamentals/01-what-is-ds.html` gives `../`
 */
export function pathToRoot(pathname: string): string {
  return '../'.repeat(pathname.split('/').length - 2);
}
