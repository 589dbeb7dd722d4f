import { ExitCode, UserError } from '../../machine/user-error.ts';

// In a dev container or behind a proxy, the reader's browser reaches the book through a forwarded port.

/**
 * The port that `DSC_BOOK_PORT` asks for, if any.
 * @throws UserError `book-setting` if it isn't a port
 */
export function fixedPort(): number | undefined {
  const text = process.env.DSC_BOOK_PORT;
  if (!text) return undefined;
  const port = Number(text);
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return port;
  throw badSetting('DSC_BOOK_PORT', 'a number from 1 to 65535');
}

/**
 * Where a browser finds the book that's served on this port: at `DSC_BOOK_URL`, or at the port's name in a codespace.
 * @returns undefined if the port has no other name
 * @throws UserError `book-setting` if `DSC_BOOK_URL` is more than a scheme, a host, and a port
 */
export function forwardedUrl(port: number): URL | undefined {
  const { DSC_BOOK_URL, CODESPACE_NAME, GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: domain } = process.env;
  if (!DSC_BOOK_URL) {
    return CODESPACE_NAME && domain ? new URL(`https://${CODESPACE_NAME}-${port}.${domain}`) : undefined;
  }
  const url = URL.parse(DSC_BOOK_URL);
  if (!url?.protocol.startsWith('http') || url.href !== `${url.origin}/`) {
    throw badSetting('DSC_BOOK_URL', 'an address without a path, such as https://book.example.edu');
  }
  // If the fixed port was taken, this address leads to another program, which mustn't see the secret.
  return (fixedPort() ?? port) === port ? url : undefined;
}

function badSetting(name: string, expected: string): UserError {
  return new UserError(`The book can't be served with ${name}=${process.env[name]}.`, {
    code: 'book-setting',
    why: `It must be ${expected}.`,
    fix: 'Correct that environment variable, or remove it.',
    exitCode: ExitCode.usage,
  });
}
