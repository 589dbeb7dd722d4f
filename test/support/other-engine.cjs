// Preload this to sort like another JavaScript engine. The standard requires a stable sort, but doesn't say which
// pairs are compared, or in what order. V8 sorts short lists by insertion, and this is a merge sort.
const { sort } = Array.prototype;

function mergeSort(items, compare) {
  if (items.length < 2) return items;
  const middle = items.length >> 1;
  const [left, right] = [items.slice(0, middle), items.slice(middle)].map((half) => mergeSort(half, compare));
  const merged = [];
  let [l, r] = [0, 0];
  while (l < left.length && r < right.length)
    merged.push(compare(left[l], right[r]) > 0 ? right[r++] : left[l++]);
  return merged.concat(left.slice(l), right.slice(r));
}

Array.prototype.sort = function (compare) {
  return compare ? Object.assign(this, mergeSort([...this], compare)) : sort.call(this);
};

Array.prototype.toSorted = function (compare) {
  return [...this].sort(compare);
};
