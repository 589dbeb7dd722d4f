/**
 * Keys for the members that simulated classes share with each other. A library can add any name to a server or a
 * response, as Express does with `send`, so those objects have no named members except the ones that Node has.
 */
export const SEND = Symbol('send');
export const ACCEPT = Symbol('accept');
export const SERVE = Symbol('serve');
export const TRACK = Symbol('track');
export const OPEN = Symbol('open');
export const CLOSED = Symbol('closed');
