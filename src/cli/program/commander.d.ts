/** Infers the types of options from their declarations. It's only types, so learners don't install it. */
declare module 'commander' {
  export * from '@commander-js/extra-typings';
}
