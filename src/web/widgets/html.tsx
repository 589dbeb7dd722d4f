import type { ComponentProps } from 'preact';

/** Shows markup from `drawing/`, which escapes all text from nodes. Anything else belongs in JSX. */
export function Html({ html, ...props }: { html: string } & ComponentProps<'div'>) {
  return <div {...props} dangerouslySetInnerHTML={{ __html: html }} />;
}
