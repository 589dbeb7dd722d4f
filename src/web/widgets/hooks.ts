import { useLayoutEffect, useReducer, useRef, useState } from 'preact/hooks';

/**
 * Models change in place, so Preact doesn't notice their changes.
 * @returns a count of changes, and a function that reports one and redraws the component
 */
export function useChanges() {
  return useReducer<number, void>((count) => count + 1, 0);
}

/** @returns a ref for an element, and that element's width at the last redraw, px; 0 at first */
export function useWidth<Measured extends Element = HTMLDivElement>() {
  const ref = useRef<Measured>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => setWidth(ref.current!.clientWidth));
  return [ref, width] as const;
}
