/** The error that an exercise throws until it's written, with the exercise's id. */
export const NOT_IMPLEMENTED = /not implemented: ([a-z-]+)/;
