import { canonical, type KeyValueInput, type KeyValueOutput } from './key-value.ts';

/** `put x=3`, `get x -> 1`; without an output, just the request. */
export function describe(input: KeyValueInput, output: KeyValueOutput | undefined): string {
  return output === undefined || output.kind === 'done'
    ? describeRequest(input)
    : `${describeRequest(input)} -> ${describeResponse(input, output)}`;
}

function describeRequest(input: KeyValueInput): string {
  switch (input.kind) {
    case 'get':
      return `get ${input.key}`;
    case 'put':
      return `put ${input.key}=${words(input.value)}`;
    case 'delete':
      return `delete ${input.key}`;
    case 'cas':
      return `cas ${input.key} ${input.expected === null ? 'nothing' : words(input.expected)} to ${words(input.value)}`;
    case 'append':
      return `append ${input.key} += ${words(input.text)}`;
  }
}

function describeResponse(input: KeyValueInput, output: KeyValueOutput): string {
  const refused = input.kind === 'cas' ? 'refused' : '';
  if (output.kind === 'value') return `${refused && "refused: it's "}${words(output.value)}`;
  if (output.kind === 'missing') return refused ? 'refused: no value' : 'nothing';
  return refused;
}

const LONGEST_WORDS = 24;

/**
 * Formats a value for people. Simple text has no quotes. Only the end of a long value is shown, because that's
 * where appends differ.
 */
export function words(value: unknown): string {
  if (typeof value !== 'string') return shortened(canonical(value));
  return /^[\p{L}\p{N}_.:-]+$/u.test(value) ? shortened(value) : JSON.stringify(shortened(value));
}

function shortened(text: string): string {
  return text.length <= LONGEST_WORDS ? text : `...${text.slice(3 - LONGEST_WORDS)}`;
}
