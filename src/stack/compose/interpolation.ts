/** Environment variables. undefined means unset. */
export type Variables = Readonly<Record<string, string | undefined>>;

const VARIABLE = /\$(?:(\$)|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?:(:?[-?])([^{}]*))?\})/g;

/** The names of all variables in a text. */
export function variablesIn(text: string): string[] {
  return [...text.matchAll(VARIABLE)].flatMap(([, , plain, braced]) => plain ?? braced ?? []);
}

/**
 * Replaces variables in a value the way Compose does: `$V`, `${V}`, `${V:-default}` (if unset or empty),
 * `${V-default}` (if unset), `${V:?message}` and `${V?message}` (required), and `$$` (a dollar sign). An
 * unset variable without a default is empty.
 * @throws Error with a readable message if a required variable is missing or the text has any other `$`
 */
export function interpolate(text: string, variables: Variables): string {
  const hasStrayDollar = text.replace(VARIABLE, '').includes('$');
  if (hasStrayDollar) {
    throw new Error(`dsc doesn't understand the $ in "${text}" (for a dollar sign, write $$)`);
  }
  return text.replace(VARIABLE, (_, dollar, plain, braced, operator: string | undefined, operand) => {
    if (dollar) return '$';
    const name: string = plain ?? braced;
    const value = variables[name];
    const given = value !== undefined && !(operator?.startsWith(':') && value === '');
    if (given) return value;
    if (operator?.endsWith('?'))
      throw new Error(`the variable ${name} must be set${operand && `: ${operand}`}`);
    return operand ?? '';
  });
}
