/** Joins the parts of a path. They don't have any `..` in them. */
export function join(...parts: string[]): string {
  return parts.join('/').replace(/\/+/g, '/');
}
