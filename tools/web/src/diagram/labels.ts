// The labels on the lanes of one drawing. One that would touch an earlier one, or be cut at an edge, is left out.
import type { Layout } from './layout';
import type { Lettering, Pen } from './pen';

const COLUMN = 4; // px of a cell of the grid; its height is one pixel
const AIR = 2; // px on either side of a label
const OVERHANG = 5; // px: the plot is visible so far to the left of its axis
const LEFT_OF_X = { left: 0, center: 0.5, right: 1 };

export class Labels {
  readonly #columns: number;
  readonly #taken: Uint8Array;

  constructor(readonly pen: Pen, readonly layout: Layout) {
    this.#columns = Math.ceil(layout.width / COLUMN) + 1;
    this.#taken = new Uint8Array(this.#columns * Math.max(0, Math.ceil(layout.height)));
  }

  /** As `Pen.text`, on a rectangle of the colour `ground`, if given. False if the label is left out. */
  write(x: number, y: number, text: string, lettering: Lettering & { size: number }, ground?: string): boolean {
    const { size, bold = false, align = 'left' } = lettering;
    const width = this.pen.width(text, size, bold);
    const left = x - width * LEFT_OF_X[align] - AIR;
    const right = left + width + 2 * AIR;
    const top = Math.round(y - size / 2);
    const { layout } = this;
    const whole = left >= layout.left - OVERHANG && right <= layout.width;
    if (!whole || top < layout.top || top + size > layout.height) return false;
    if (this.#rows(left, right, top, size).some((cells) => cells.includes(1))) return false;
    this.reserve(left, right, top, size);
    if (ground !== undefined) this.pen.rect(left, top - 1, right - left, size + 2, ground);
    this.pen.text(x, y, text, lettering);
    return true;
  }

  /** No later label covers this rectangle. */
  reserve(left: number, right: number, top: number, height: number): void {
    for (const cells of this.#rows(left, right, Math.round(top), height)) cells.fill(1);
  }

  #rows(left: number, right: number, top: number, height: number): Uint8Array[] {
    const first = Math.max(0, Math.floor(left / COLUMN));
    const end = Math.min(this.#columns, Math.ceil(right / COLUMN));
    const rows: Uint8Array[] = [];
    for (let row = Math.max(0, top); row < top + height; ++row)
      rows.push(this.#taken.subarray(row * this.#columns + first, row * this.#columns + end));
    return rows;
  }
}
