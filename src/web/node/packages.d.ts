// Node's modules as packages for browsers. A slash tells them apart from the built-in ones.
declare module 'assert/*';
declare module 'buffer/*';
declare module 'events/*';
declare module 'util/*';
declare module 'path-browserify';
declare module 'readable-stream';

/** The names that each of Node's modules exports, from `withNode`. */
declare const NODE_EXPORTS: Record<string, string[]>;
