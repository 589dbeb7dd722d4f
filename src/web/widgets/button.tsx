import type { ComponentProps } from 'preact';

/** A button that doesn't submit a form. */
export function Button(props: ComponentProps<'button'>) {
  return <button type="button" {...props} />;
}

/** A button for which a double click is one click. By the second, it could mean another node, or the opposite. */
export function FaultButton({ onPress, ...props }: ComponentProps<'button'> & { onPress(): void }) {
  return <Button {...props} onClick={({ detail }) => detail <= 1 && onPress()} />;
}
