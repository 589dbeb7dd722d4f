import { backoffMs } from './backoff-ms.ts';
import { receive } from './receive.ts';
import { sendWithRetry } from './send-with-retry.ts';

/** From the function that needs nothing else to the one on the receiving side. */
export const functions = [backoffMs, sendWithRetry, receive];
