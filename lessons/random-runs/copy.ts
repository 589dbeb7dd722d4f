/**
 * A deep copy, as a network or a disk would make, so that a node is free to change what it has sent, received, saved,
 * or loaded. It skips the encoding, because every message is copied twice.
 */
export function copyOf<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(copyOf) as Value;
  const copy = { ...value };
  for (const name in copy) {
    if (typeof copy[name] === 'object') copy[name] = copyOf(copy[name]);
  }
  return copy;
}
