// A terminal that shows only what people did, and its output, has nothing to paste.
for (const block of document.querySelectorAll('pre.terminal:not(:has(.typed:not(.told)))'))
  block.querySelector('.buttons')?.remove();

// mdBook's copy button asks this function for a block's text. Its own version would include a terminal's prompts and
// output, and add a blank line after each of our lines.
window.playground_text = (block) => {
  const commands = [...block.querySelectorAll('.typed:not(.told)')];
  const text =
    commands.length > 0
      ? commands.map((line) => line.textContent.slice('$ '.length)).join('')
      : (block.querySelector('code')?.textContent ?? '');
  // With a final newline, some terminals would run a command as soon as it's pasted.
  return text.trimEnd();
};
