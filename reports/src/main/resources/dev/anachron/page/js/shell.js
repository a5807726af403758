// Commands as the shells of other systems read them.

/** The words of a command that is written for a POSIX shell. */
export function shellWords(command) {
  return (command.match(/(?:'[^']*'|\\.|[^\s'\\])+/g) || []).map(word => word.replace(/'([^']*)'|\\(.)/g, (all, quoted, single) => quoted === undefined ? single : quoted));
}

/** A word for a POSIX shell. */
export function posixWord(word) {
  return /^[\w./=:,%+@-]+$/.test(word) ? word : "'" + word.replace(/'/g, "'\\''") + "'";
}

/**
 * A word for the command prompt of Windows, which sees quotes its own way; null if it would change
 * the word.
 */
function windows(word) {
  if (/^[\w./:+@-]+$/.test(word) || /^[\w.-]+=[\w./:+@-]+$/.test(word)) {
    return word;
  }
  const text = '"' + word.replace(/(\\*)"/g, '$1$1\\"').replace(/(\\+)$/, '$1$1') + '"';
  let inside = false;
  for (let i = 0; i < text.length; i++) {
    inside = text[i] === '"' ? !inside : inside;
    if (!inside && /[&|<>^()]/.test(text[i])) {
      return null;
    }
  }
  return /%[^%]+%|[\r\n]/.test(word) ? null : text;
}

/** The same command for Windows; empty if it cannot be typed there. */
export function forWindows(command) {
  const words = shellWords(command).map(windows);
  return words.indexOf(null) >= 0 ? '' : words.join(' ');
}
