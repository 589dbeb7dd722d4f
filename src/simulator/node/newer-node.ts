/** Features that only some builds of Node have, in virtual time. A program gets one only if the real Node has it. */
import crypto from 'node:crypto';

/** Reads a node's clock, epoch ms. */
type Now = () => number;

/** The parts of `Temporal` that its clock is made of. */
interface TemporalApi {
  Instant: { fromEpochMilliseconds(ms: number): { toZonedDateTimeISO(zone: unknown): ZonedDateTime } };
  Now: { timeZoneId(): string };
}

type ZonedDateTime = Record<'toPlainDateTime' | 'toPlainDate' | 'toPlainTime', () => unknown>;

/** `Temporal`, whose only clock is `Temporal.Now`. */
export function temporalOf(genuine: unknown, now: Now): object {
  const { Instant, Now } = genuine as TemporalApi;
  const { timeZoneId } = Now;
  const instant = () => Instant.fromEpochMilliseconds(now());
  const zonedDateTimeISO = (zone: unknown = timeZoneId()) => instant().toZonedDateTimeISO(zone);
  const clock = {
    timeZoneId,
    instant,
    zonedDateTimeISO,
    plainDateTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainTime(),
  };
  return Object.create(genuine as object, { Now: { value: clock } });
}

/**
 * `crypto.randomUUIDv7`: a random UUID whose first 48 bits are the time (RFC 9562, section 5.7).
 * @param simulated the node's `crypto`
 */
export function newCryptoOf(simulated: Record<string, unknown>, now: Now): object {
  if (!('randomUUIDv7' in crypto)) return {};
  const randomUUID = simulated.randomUUID as () => string;
  const randomUUIDv7 = () => {
    const time = now().toString(16).padStart(12, '0');
    const afterVersion = randomUUID().slice(15);
    return `${time.slice(0, 8)}-${time.slice(8)}-7${afterVersion}`;
  };
  return { randomUUIDv7 };
}
