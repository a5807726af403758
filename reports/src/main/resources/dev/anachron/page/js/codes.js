// The numbers in the columns of dev.anachron.player.Film.

/** No row, word or party. */
export const NONE = -1;

/** The value of an object that does not exist. */
export const NIL = 'nil';

/** @enum {number} how a message ended */
export const Fate = { DELIVERED: 0, LOST: 1, UNDER_WAY: 2, COPY: 3 };

/** @enum {number} the kind of an operation */
export const Access = { READ: 0, CHANGE: 1 };

/** @enum {number} an operation's part in a violation */
export const Mark = { NONE: 0, OLD: 1, MISSED: 2, PROOF: 3 };
