/**
 * Goes at the end of koffi's main module. Wine 10 reads six arguments of every system call. If a call has only one, the
 * others are beyond the end of koffi's stack, and the process hangs. Real Windows reads only what it needs.
 */
const koffi = module.exports;
const { load } = koffi;

koffi.load = (name) => {
  const library = load(name);
  return {
    func(declaration, ...types) {
      if (!/Nt(Suspend|Resume)Process/.test(declaration)) return library.func(declaration, ...types);
      const padded = library.func(declaration.replace(')', ', int, int, int, int, int)'));
      return (handle) => padded(handle, 0, 0, 0, 0, 0);
    },
  };
};
