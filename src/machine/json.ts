import * as v from 'valibot';

/**
 * JSON from a learner's program: a body, a frame, a file, or what a function returned. It can have any shape. Data that
 * dsc defines itself has a real type instead.
 */
// biome-ignore lint/suspicious/noExplicitAny: a check must be able to look into whatever a wrong program sent
export type UncheckedJson = any;

/** `problem` is a sentence that names the field, or the place of a syntax error. */
export type Parsed<T> = { value: T; problem?: undefined } | { value?: undefined; problem: string };

/** Parses JSON, and checks its shape. Never throws. */
export function parseJson<T>(text: string, schema: v.GenericSchema<unknown, T>): Parsed<T> {
  let json: unknown;
  try {
    // This also removes a byte order mark.
    json = JSON.parse(text.trim());
  } catch (error) {
    return { problem: `It isn't valid JSON: ${(error as Error).message.replace(/\s+/g, ' ')}.` };
  }
  const result = v.safeParse(schema, json, { abortEarly: true, message: describeIssue });
  if (result.success) return { value: result.output };
  const [issue] = result.issues;
  const field = v.getDotPath(issue);
  return { problem: `${field ? `The field "${field}"` : 'Its content'} ${issue.message}.` };
}

const TYPE_NAMES: Record<string, string> = {
  Array: 'a list',
  Object: 'an object',
  boolean: 'true or false',
  number: 'a number',
  string: 'a string',
};

/** What follows the field's name, unless the schema has a message of its own. */
export function describeIssue({ input, expected, received }: v.BaseIssue<unknown>): string {
  if (input === undefined) return 'is missing';
  if (expected === 'never') return 'is unknown';
  if (expected === null) return `can't be ${received}`;
  return `has to be ${TYPE_NAMES[expected] ?? expected}, but it's ${TYPE_NAMES[received] ?? received}`;
}
