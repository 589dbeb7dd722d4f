import type { ComponentProps } from 'preact';

/** A button that doesn't submit a form. */
export function Button(props: ComponentProps<'button'>) {
  return <button type="button" {...props} />;
}
