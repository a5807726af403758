// The colour of words on a coloured ground.

/** Black or white, whichever stands out more against a colour such as #7b52ab. */
export function textOn(colour) {
  const light = [1, 3, 5].map(digit => {
    const share = parseInt(colour.slice(digit, digit + 2), 16) / 255;
    return share <= 0.04045 ? share / 12.92 : Math.pow((share + 0.055) / 1.055, 2.4);
  });
  // Where both contrasts of WCAG 2 are the same.
  return 0.2126 * light[0] + 0.7152 * light[1] + 0.0722 * light[2] > 0.179 ? '#000' : '#fff';
}
