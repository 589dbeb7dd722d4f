import type { CheckContext } from '../../src/verify/authoring.ts';

/** Ends the check without a verdict, because the right situation didn't arise. That's usually a busy machine. */
export function tooBusy(context: CheckContext, why: string): never {
  const isBusy = context.scaleTimeout(1_000) > 1_500;
  const otherwise =
    "Run it again. This machine isn't busy, so if it keeps happening, look at your nodes' timing.";
  return context.inconclusive(why, isBusy ? 'Run it again when the machine is less busy.' : otherwise);
}
