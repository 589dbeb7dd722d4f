/* What the wire imports, but never uses in a page: names are ports there, and no check plays a node. */

export const lookup = undefined;

export class PuppetCalls {
  dropAll(): void {}
}
