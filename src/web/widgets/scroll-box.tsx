import type { ComponentProps } from 'preact';

/** A box whose content scrolls, also with the keyboard. */
export function ScrollBox({ label, ...props }: { label: string } & ComponentProps<'div'>) {
  return <div class="ui-scroll" tabIndex={0} role="group" aria-label={label} {...props} />;
}
