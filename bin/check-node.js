// Ends with one sentence if this Node is too old. The file must parse on Node 12.20 and later.
if (Number.parseInt(process.version.slice(1), 10) < 26) {
  console.error(`dsc needs Node.js 26 or newer from nodejs.org, but this is ${process.version}.`);
  process.exitCode = 3;
}
