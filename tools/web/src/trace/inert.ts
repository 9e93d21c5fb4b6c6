// A program's text as other programs may be given it: the same as inert_text() and csv_row() of the program.

// eslint-disable-next-line no-control-regex
const CONTROLS = /[\0-\x1f\x7f-\x9f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** Without control characters, but for those in `kept`, and without the commands that services of CI obey. */
export function inert(text: string, kept = ''): string {
  return text
    .replace(CONTROLS, (control) => (kept.includes(control) ? control : ' '))
    .replace(/(?<=(?:^|\n)[ \t\x80-\uffff]*)(?=::[^\n]*::)/g, '| ')
    .replace(/#(?=#(vso)?\[)/g, '# ');
}

/** A spreadsheet reads none of these cells as a formula. */
export function csvCell(cell: string): string {
  const plain = inert(cell, '\n\t');
  const isFormula = /^[' ]*[=+\-@\t]/.test(plain) && !/^-[\d.]+$/.test(plain);
  const text = isFormula ? `'${plain}` : plain;
  return /[,;\t"\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
