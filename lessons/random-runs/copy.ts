/**
 * What a network or a disk makes of a value: an equal one that shares nothing with it. A node is free to change what it
 * has sent, received, saved, or loaded. This is several times as fast as JSON or `structuredClone`.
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
