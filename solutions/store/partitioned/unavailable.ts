import { HttpError } from '../../shared/http-error.ts';

/** 503 `no_quorum`: the request can't be served right now, and had no effect. */
export function unavailable(message: string): HttpError {
  return new HttpError(503, 'no_quorum', message);
}

/** Only the node that started a change of the ring can end it, so it's the one to look at if this goes on. */
export function ringIsChanging(startedBy: string): HttpError {
  return unavailable(`This has to wait until ${startedBy} has finished changing the ring.`);
}
