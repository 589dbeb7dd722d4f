/** The date and time when every world begins, epoch ms. */
export const EPOCH = Date.UTC(2026, 0, 1, 12);
